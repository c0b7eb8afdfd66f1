import { messageOf, unknownKindHint } from '../../base/index.ts';
import {
  apiVersionOf,
  type KubernetesList,
  type KubernetesObject,
  newStatusError,
  parseLabelSelector,
  StatusError,
} from '../../api/index.ts';
import { CommandError, fail, throwErrors } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { placePath } from '../server/changes.ts';
import { type Mapping, mappingOfKind, pathOf } from '../server/mapping.ts';
import { exactly, getPast } from '../server/past.ts';
import { readResourceArguments } from './arguments.ts';
import { findSources, type ManifestSources, readObjects } from './manifests.ts';

/** One object that a command works on. */
export interface Target {
  readonly mapping: Mapping;
  /** '' if the kind has no namespaces. */
  readonly namespace: string;
  readonly name: string;
  /** The object from the file or the server; undefined if the command did not need to read it. */
  readonly object: KubernetesObject | undefined;
  /** The file that the object came from, as the user wrote it. */
  readonly source: string | undefined;
}

/** A target with its object. */
export type LoadedTarget = Target & { readonly object: KubernetesObject };

/** Which objects a command works on, by its arguments and flags. Kubernetes: cli-runtime's resource.Builder. */
export interface Selection extends Partial<ManifestSources> {
  readonly args: readonly string[];
  readonly allNamespaces?: boolean;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  /** True: all objects of the types. */
  readonly all?: boolean;
  /** True: a type without names means all its objects, as for `get`. */
  readonly typeMeansAll?: boolean;
  /**
   * Which objects to read from the server: 'missing' (default): those named in arguments; 'latest': also those in
   * files; 'never': none.
   */
  readonly fetch?: 'missing' | 'latest' | 'never';
  readonly subresource?: string;
  /** Checks the objects in files. False with --validate=false. */
  readonly isValidated?: boolean;
  /** Sends no request to the server at all. */
  readonly local?: boolean;
  readonly chunkSize?: number;
  /** Reads all objects as they were at this revision. 0 (default): as they are now. */
  readonly atRevision?: number;
  /** The Accept header for objects and lists; by default JSON. */
  readonly accept?: string;
  /** Asks for Tables whose rows contain the whole objects. */
  readonly includeObject?: boolean;
  /** Each page of a list is one target. Otherwise each item is one. */
  readonly wholeLists?: boolean;
  /** Continues after an error, and throws all errors at the end. */
  readonly continueOnError?: boolean;
}

/** The selected objects. Each one is read when it is visited. */
export interface Targets {
  /** True if the user named exactly one object. It is then printed alone, not in a List. */
  readonly isSingle: boolean;
  /** True for objects from files. */
  readonly isFromFiles: boolean;
  /** Calls run for each target in turn. Throws the first error; with continueOnError, all errors at the end. */
  visit(run: (target: Target) => Promise<void>): Promise<void>;
  /** Reads all targets. Throws like visit. */
  load(): Promise<readonly LoadedTarget[]>;
  /** Reads all targets. Resolves with those that could be read, and the error for the others. */
  collect(): Promise<{ readonly found: readonly LoadedTarget[]; readonly error: unknown }>;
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
  return targets(kubectl, selection, objects.length === 1, false, async function* () {
    for (const { mapping, name } of objects)
      yield {
        mapping,
        name,
        namespace: mapping.namespaced ? kubectl.namespace : '',
        object: undefined,
        source: undefined,
      };
  });
}

function fromTypes(kubectl: Kubectl, selection: Selection, types: readonly Mapping[]): Targets {
  return targets(kubectl, selection, false, false, async function* () {
    for (const mapping of types) {
      const namespace = selection.allNamespaces === true || !mapping.namespaced ? '' : kubectl.namespace;
      for await (const page of listPages(kubectl, mapping, namespace, selection)) {
        if (selection.wholeLists === true)
          yield { mapping, name: '', namespace, object: page as unknown as KubernetesObject, source: undefined };
        else
          for (const item of page.items)
            yield {
              mapping,
              name: item.metadata.name,
              namespace: item.metadata.namespace ?? '',
              // In lists of built-in kinds, the items have no apiVersion and kind.
              object: { ...item, apiVersion: apiVersionOf(mapping), kind: mapping.kind },
              source: undefined,
            };
      }
    }
  });
}

/** Reads a list page by page. Kubernetes: client-go/tools/pager. */
export async function* listPages(
  kubectl: Kubectl,
  mapping: Mapping,
  namespace: string,
  {
    labelSelector = '',
    fieldSelector = '',
    chunkSize = 500,
    atRevision = 0,
    accept,
    includeObject,
  }: Omit<Selection, 'args'>,
): AsyncIterable<KubernetesList> {
  let token: string | undefined;
  do {
    const page: KubernetesList = await kubectl.api
      .get<KubernetesList>(pathOf(mapping, namespace), {
        ...(accept === undefined ? {} : { accept }),
        query: {
          includeObject: includeObject === true ? 'Object' : undefined,
          labelSelector: labelSelector || undefined,
          fieldSelector: fieldSelector || undefined,
          limit: chunkSize > 0 ? chunkSize : undefined,
          continue: token,
          ...(atRevision > 0 && token === undefined ? exactly(atRevision) : {}),
        },
      })
      .catch((error: unknown) => {
        throw listError(error, mapping, labelSelector, fieldSelector);
      });
    yield page;
    token = page.metadata.continue || undefined;
  } while (token !== undefined);
}

/** Adds to the server's error which list was asked for. Kubernetes: resource.EnhanceListError. */
function listError(error: unknown, mapping: Mapping, labelSelector: string, fieldSelector: string): unknown {
  if (!(error instanceof StatusError) || (error.reason !== 'BadRequest' && error.reason !== 'NotFound')) return error;
  const subject = JSON.stringify(`${mapping.group}/${mapping.version}, Resource=${mapping.resource}`);
  const what =
    labelSelector === '' && fieldSelector === ''
      ? `Unable to list ${subject}`
      : `Unable to find ${subject} that match label selector ${JSON.stringify(labelSelector)}, field selector ${JSON.stringify(fieldSelector)}`;
  return newStatusError(error.code, error.reason, `${what}: ${error.message}`);
}

/** If an object is missing because its namespace is, returns the namespace's error. Kubernetes: resource.Info.Get. */
async function missingNamespace(kubectl: Kubectl, error: unknown, namespace: string): Promise<unknown> {
  if (!(error instanceof StatusError) || error.reason !== 'NotFound' || namespace === '' || namespace === 'default')
    return error;
  try {
    await kubectl.api.get(`/api/v1/namespaces/${encodeURIComponent(namespace)}`);
    return error;
  } catch (other) {
    return other instanceof StatusError && other.reason === 'NotFound' ? other : error;
  }
}

async function fromFiles(kubectl: Kubectl, selection: Selection): Promise<Targets> {
  const sources = await findSources(kubectl, {
    filenames: selection.filenames ?? [],
    ...(selection.kustomize === undefined ? {} : { kustomize: selection.kustomize }),
    recursive: selection.recursive === true,
  });
  const isSingle = sources.length === 1 && sources[0]?.inFolder === undefined && sources[0]?.name !== 'STDIN';
  const matches = selection.labelSelector ? parseLabelSelector(selection.labelSelector) : undefined;
  return targets(kubectl, selection, isSingle, true, async function* () {
    // As upstream: an unknown kind costs only its object, and a syntax error only the rest of its file.
    for (const source of sources) {
      try {
        for await (const { object } of readObjects(source, selection.isValidated)) {
          if (matches !== undefined && !matches.matches(object.metadata.labels ?? {})) continue;
          yield await targetOf(kubectl, object, source.name, selection.local === true).catch((error) => ({ error }));
        }
      } catch (error) {
        yield { error };
      }
    }
  });
}

/** Throws if the namespace is not the command's. Kubernetes: cli-runtime/pkg/resource, RequireNamespace. */
export function requireNamespace(kubectl: Kubectl, namespace: string): void {
  if (namespace !== kubectl.namespace)
    fail(
      `the namespace from the provided object "${namespace}" does not match the namespace "${kubectl.namespace}". You must pass '--namespace=${namespace}' to perform this operation.`,
    );
}

/** Finds the resource and namespace of an object from a file. Throws if the user named another namespace. */
export async function targetOf(
  kubectl: Kubectl,
  object: KubernetesObject,
  source: string | undefined,
  isLocal = false,
): Promise<LoadedTarget> {
  const { metadata, apiVersion = '', kind = '' } = object;
  const mapping = isLocal
    ? mappingOfKind(apiVersion, kind, false)
    : await kubectl.mapper.ofKind(apiVersion, kind).catch((error: unknown) => {
        const name = metadata.name ?? '';
        throw new CommandError(
          `resource mapping not found for name: "${name}" namespace: "${metadata.namespace ?? ''}" from "${source ?? ''}": ${messageOf(error)}\nensure CRDs are installed first${unknownKindHint(apiVersion)}`,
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

function targets(
  kubectl: Kubectl,
  selection: Selection,
  isSingle: boolean,
  isFromFiles: boolean,
  find: () => AsyncIterable<Target | { readonly error: unknown }>,
): Targets {
  const { fetch = 'missing', continueOnError = false } = selection;
  const loaded = async (target: Target): Promise<Target> => {
    if (fetch === 'never' || (fetch === 'missing' && target.object !== undefined)) return target;
    if (fetch === 'latest' && target.source === undefined && target.object !== undefined) return target;
    if (target.name === '') fail('resource name may not be empty');
    const path = placePath(target, selection.subresource);
    const { accept, atRevision = 0 } = selection;
    const includeObject = selection.includeObject === true ? 'Object' : undefined;
    const options = { ...(accept === undefined ? {} : { accept }), query: { includeObject } };
    const object = await (atRevision > 0
      ? getPast(kubectl, target, atRevision, options)
      : kubectl.api.get(path, options)
    ).catch(async (error: unknown) => {
      throw await missingNamespace(kubectl, error, target.namespace);
    });
    return { ...target, object };
  };
  const visit = async (run: (target: Target) => Promise<void>) => {
    const errors: unknown[] = [];
    try {
      for await (const target of find()) {
        try {
          if ('error' in target) throw target.error;
          await run(await loaded(target));
        } catch (error) {
          if (!continueOnError) throw error;
          errors.push(error);
        }
      }
    } catch (error) {
      if (!continueOnError) throw error;
      errors.push(error);
    }
    throwErrors(errors);
  };
  return {
    isSingle,
    isFromFiles,
    visit,
    async load() {
      const { found, error } = await this.collect();
      if (error !== undefined) throw error;
      return found;
    },
    async collect() {
      const found: LoadedTarget[] = [];
      try {
        await visit(async (target) => void found.push(target as LoadedTarget));
        return { found, error: undefined };
      } catch (error) {
        return { found, error };
      }
    },
  };
}
