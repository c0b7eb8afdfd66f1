import { apiVersionOf, hasReason, type KubernetesObject, parseLabelSelector } from '../../../kubernetes/api/index.ts';
import { messageOf, unknownKindHint } from '../../../base/index.ts';
import { CommandError, fail, isAboutLab, throwErrors, unmarked } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { findSources, type ManifestObject, type ManifestSources, readObjects } from '../manifests/read-manifests.ts';
import { type Place, placePath } from '../server/write-objects.ts';
import { type ListOptions, listPages } from '../server/list-pages.ts';
import { type Mapping, mappingOfKind } from '../server/mapping.ts';
import { getPast } from '../server/at-revision.ts';
import { readResourceArguments } from './arguments.ts';

/** An object that the user has named, on the command line or in a file. */
export interface NamedTarget extends Place {
  /** The file that the object came from, as the user wrote it. */
  readonly source?: string;
}

/** One object that a command works on, from its file or from the server. */
export interface LoadedTarget extends NamedTarget {
  readonly object: KubernetesObject;
}

/** Which objects a command works on. Kubernetes: cli-runtime's resource.Builder. */
export interface Selection extends ManifestSources, ListOptions {
  readonly args: readonly string[];
  readonly allNamespaces?: boolean;
  /** True: all objects of the types. */
  readonly all?: boolean;
  /** True: a type without names means all its objects, as for `get`. */
  readonly typeMeansAll?: boolean;
  /** True: files only name the objects, which are read from the server. */
  readonly latest?: boolean;
  readonly subresource?: string;
  /** Checks the objects in files. False with --validate=false. */
  readonly isValidated?: boolean;
  /** The command works with the fields of objects from files, so they must have the types of their kinds. */
  readonly isTyped?: boolean;
  /** Sends no request to the server at all. */
  readonly local?: boolean;
  /** Each page of a list is one target. Otherwise each item is one. */
  readonly wholeLists?: boolean;
  /** Continues after an error, and throws all errors at the end. */
  readonly continueOnError?: boolean;
}

/** For --local: the objects as they are in the files, whatever the selectors say. */
export const onlyFiles = { local: true, labelSelector: '', fieldSelector: '', all: false } as const;

/** The selected objects. Each one is read when it is visited. */
export interface Targets {
  /** True if the user named exactly one object. It is then printed alone, not in a List. */
  readonly isSingle: boolean;
  /**
   * Calls run for each target in turn, and resolves with their number. Throws the first error; with continueOnError,
   * all errors at the end.
   */
  visit(run: (target: LoadedTarget) => Promise<unknown>): Promise<number>;
  /** Like visit, but does not read the objects. */
  visitNames(run: (target: NamedTarget) => Promise<unknown>): Promise<number>;
  /** Reads all targets. Throws like visit. */
  load(): Promise<readonly LoadedTarget[]>;
  /** Reads all targets. Resolves with those that could be read, and the error for the others. */
  collect(): Promise<{ readonly found: readonly LoadedTarget[]; readonly error: unknown }>;
}

/** The flags that choose objects. Each command has some of them. */
interface SelectionFlags {
  readonly filename: readonly string[];
  readonly kustomize?: string;
  readonly recursive?: boolean;
  readonly selector?: string;
  readonly 'field-selector'?: string;
  readonly all?: boolean;
  readonly 'all-namespaces'?: boolean;
}

/**
 * Finds the objects that a command's arguments and flags name, and continues after errors. changes: options that
 * replace these defaults. Throws like selectTargets.
 */
export function selectByFlags(
  {
    filename,
    kustomize,
    recursive,
    selector,
    'field-selector': fieldSelector,
    all,
    'all-namespaces': allNamespaces,
  }: SelectionFlags,
  call: { readonly kubectl: Kubectl; readonly args: readonly string[] },
  changes: Partial<Selection> = {},
): Promise<Targets> {
  return selectTargets(call.kubectl, {
    args: call.args,
    filenames: filename,
    kustomize: kustomize ?? '',
    recursive: recursive ?? false,
    labelSelector: selector ?? '',
    fieldSelector: fieldSelector ?? '',
    all: all ?? false,
    allNamespaces: allNamespaces ?? false,
    continueOnError: true,
    ...changes,
  });
}

/** Finds the objects that the user means. Throws with upstream's texts if arguments and flags don't fit together. */
export async function selectTargets(kubectl: Kubectl, selection: Selection): Promise<Targets> {
  const { args, filenames = [], kustomize = '', labelSelector = '', fieldSelector = '' } = selection;
  if (selection.all === true && (labelSelector !== '' || fieldSelector !== ''))
    fail("setting 'all' parameter but found a non empty selector. ");
  if (filenames.length > 0 || kustomize !== '') {
    if (args.length > 0)
      fail(
        args.some((arg) => arg.includes('/'))
          ? 'resource/name arguments cannot be provided when a path is specified'
          : 'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
      );
    return fromFiles(kubectl, selection);
  }
  const { types, objects } = await readResourceArguments(kubectl.mapper, args);
  const hasSelector = labelSelector !== '' || fieldSelector !== '' || selection.all === true;
  if (objects.length > 0) {
    if (hasSelector)
      fail(
        args[0]?.includes('/')
          ? 'selectors and the all flag cannot be used when passing resource/name arguments'
          : 'name cannot be provided when a selector is specified',
      );
    return fromNames(kubectl, selection, objects);
  }
  if (types.length === 0)
    fail(
      hasSelector
        ? 'at least one resource must be specified to use a selector'
        : `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`,
    );
  if (!hasSelector && selection.typeMeansAll !== true) fail('resource(s) were provided, but no name was specified');
  if ((selection.subresource ?? '') !== '') fail('subresource cannot be used when bulk resources are specified');
  return fromTypes(kubectl, selection, types);
}

function fromNames(
  kubectl: Kubectl,
  selection: Selection,
  objects: readonly { readonly mapping: Mapping; readonly name: string }[],
): Targets {
  const namespaced = objects.some(({ mapping }) => mapping.namespaced);
  if (selection.allNamespaces === true && namespaced)
    fail('a resource cannot be retrieved by name across all namespaces');
  return targets(kubectl, selection, objects.length === 1, async function* () {
    for (const { mapping, name } of objects)
      yield { mapping, name, namespace: mapping.namespaced ? kubectl.namespace : '' };
  });
}

function fromTypes(kubectl: Kubectl, selection: Selection, types: readonly Mapping[]): Targets {
  return targets(kubectl, selection, false, async function* () {
    for (const mapping of types) {
      const namespace = selection.allNamespaces === true || !mapping.namespaced ? '' : kubectl.namespace;
      for await (const page of listPages(kubectl, mapping, namespace, selection)) {
        if (selection.wholeLists === true)
          yield { mapping, name: '', namespace, object: page as unknown as KubernetesObject };
        else for (const item of page.items) yield listedTarget(mapping, item);
      }
    }
  });
}

/** An item of a list as a target. In lists of built-in kinds, the items have no apiVersion and kind. */
export function listedTarget(mapping: Mapping, item: KubernetesObject): LoadedTarget {
  const { name, namespace = '' } = item.metadata;
  return { mapping, namespace, name, object: { ...item, apiVersion: apiVersionOf(mapping), kind: mapping.kind } };
}

/** If an object is missing because its namespace is, returns the namespace's error. Kubernetes: resource.Info.Get. */
async function missingNamespace(kubectl: Kubectl, error: unknown, namespace: string): Promise<unknown> {
  if (!hasReason(error, 'NotFound') || namespace === '' || namespace === 'default') return error;
  try {
    await kubectl.api.get(`/api/v1/namespaces/${encodeURIComponent(namespace)}`);
    return error;
  } catch (other) {
    return hasReason(other, 'NotFound') ? other : error;
  }
}

async function fromFiles(kubectl: Kubectl, selection: Selection): Promise<Targets> {
  const sources = await findSources(kubectl, selection);
  const isSingle = sources.length === 1 && sources[0]?.inFolder === undefined && sources[0]?.name !== 'STDIN';
  const matches = selection.labelSelector ? parseLabelSelector(selection.labelSelector) : undefined;
  const { appliedFiles } = kubectl;
  async function* readEntries(): AsyncIterable<FileEntry> {
    // As upstream: an unknown kind costs only its object, and a syntax error only the rest of its file.
    for (const source of sources) {
      try {
        for await (const entry of readObjects(kubectl, appliedFiles?.watch(source) ?? source, selection.isValidated)) {
          const { object } = entry;
          if (matches !== undefined && !matches.matches(object.metadata.labels ?? {})) continue;
          yield selection.isTyped ? { ...entry, object: await typed(object, source.name) } : entry;
        }
      } catch (error) {
        appliedFiles?.addError(source.name, error);
        yield { error };
      }
    }
  }
  return targets(kubectl, selection, isSingle, async function* () {
    for await (const entry of readEntries()) {
      if ('error' in entry) yield entry;
      else {
        const { object, source } = entry;
        const found = await targetOf(kubectl, entry, selection).catch((error) => ({ error }));
        const namespace = 'error' in found ? object.metadata.namespace || kubectl.namespace : found.namespace;
        const { apiVersion, kind, metadata } = object;
        appliedFiles?.addObject(source, { apiVersion, kind: kind ?? '', name: metadata.name ?? '', namespace });
        if ('error' in found) appliedFiles?.addError(source, found.error);
        yield found;
      }
    }
  });
}

/** An object of a file, or the error that has ended the file. */
type FileEntry = ManifestObject | { readonly error: unknown };

async function typed(object: KubernetesObject, source: string): Promise<KubernetesObject> {
  const { decodeTyped } = await import('./decode-typed.ts');
  try {
    return decodeTyped(object);
  } catch (error) {
    return fail(`unable to decode ${JSON.stringify(source)}: ${messageOf(error)}`);
  }
}

/** Throws if the namespace is not the command's. Kubernetes: cli-runtime/pkg/resource, RequireNamespace. */
export function requireNamespace(kubectl: Kubectl, namespace: string): void {
  if (namespace !== kubectl.namespace)
    fail(
      `the namespace from the provided object "${namespace}" does not match the namespace "${kubectl.namespace}". You must pass '--namespace=${namespace}' to perform this operation.`,
    );
}

/** Finds the resource and namespace of an object from a file. Throws if the user named another namespace. */
async function targetOf(
  kubectl: Kubectl,
  { object, source, isItem }: ManifestObject,
  { local: isLocal = false, continueOnError }: Selection,
): Promise<LoadedTarget> {
  const { metadata, apiVersion = '', kind = '' } = object;
  const mapping = isLocal
    ? mappingOfKind(apiVersion, kind, false)
    : await kubectl.mapper.ofKind(apiVersion, kind).catch((error: unknown) => {
        if (!(error instanceof CommandError)) throw error; // the server has not said that it lacks the kind
        const name = metadata.name ?? '';
        const hint = unknownKindHint(apiVersion, kind, kubectl.machine.errors.t);
        if (isItem) {
          const text = `unable to recognize ${messageOf(error)}${hint}`;
          throw continueOnError ? unmarked(text) : new CommandError(text);
        }
        fail(
          `resource mapping not found for name: "${name}" namespace: "${metadata.namespace ?? ''}" from "${source}": ${messageOf(error)}\nensure CRDs are installed first${hint}`,
        );
      });
  if (!mapping.namespaced) {
    const { namespace: _, ...kept } = metadata; // Kubernetes: cli-runtime/pkg/resource, FilterNamespace
    const own = metadata.namespace === undefined || isLocal ? object : { ...object, metadata: kept };
    return { mapping, namespace: '', name: metadata.name ?? '', object: own, source };
  }
  const namespace = metadata.namespace || kubectl.namespace;
  if (kubectl.isNamespaceGiven) requireNamespace(kubectl, namespace);
  const placed = metadata.namespace ? object : { ...object, metadata: { ...metadata, namespace } };
  return { mapping, namespace, name: metadata.name ?? '', object: placed, source };
}

/** A target as it is found: those from files and lists come with their objects. */
type Found = NamedTarget & { readonly object?: KubernetesObject };

function targets(
  kubectl: Kubectl,
  selection: Selection,
  isSingle: boolean,
  find: () => AsyncIterable<Found | { readonly error: unknown }>,
): Targets {
  const visitNames = async (run: (target: Found) => Promise<unknown>) => {
    const errors: unknown[] = [];
    const keep = (error: unknown) => {
      if (selection.continueOnError !== true) throw error;
      errors.push(error);
    };
    let count = 0;
    try {
      for await (const target of find()) {
        count++;
        if ('error' in target) keep(target.error);
        else
          await run(target).catch((error: unknown) => {
            kubectl.appliedFiles?.addRefusal(target, error);
            keep(error);
          });
        if (isAboutLab(errors.at(-1))) break;
      }
    } catch (error) {
      keep(error);
    }
    throwErrors(errors);
    return count;
  };
  const visit: Targets['visit'] = (run) =>
    visitNames(async (target) => run({ ...target, object: await objectOf(kubectl, target, selection) }));
  const collect = async () => {
    const found: LoadedTarget[] = [];
    try {
      await visit(async (target) => found.push(target));
      return { found, error: undefined };
    } catch (error) {
      return { found, error };
    }
  };
  const load = async () => {
    const { found, error } = await collect();
    if (error !== undefined) throw error;
    return found;
  };
  return { isSingle, visit, visitNames, load, collect };
}

async function objectOf(kubectl: Kubectl, target: Found, selection: Selection): Promise<KubernetesObject> {
  const { latest = false, subresource, accept, atRevision = 0, includeObject = false } = selection;
  if (target.object !== undefined && (!latest || target.source === undefined)) return target.object;
  if (target.name === '') fail('resource name may not be empty');
  const options = { accept, query: { includeObject: includeObject ? 'Object' : undefined } };
  try {
    if (atRevision > 0) return await getPast(kubectl, target, atRevision, options);
    return await kubectl.api.get(placePath(target, subresource), options);
  } catch (error) {
    throw await missingNamespace(kubectl, error, target.namespace);
  }
}
