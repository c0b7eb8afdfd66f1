import { jsonEqual, valueAtField } from '../../../base/index.ts';
import { decodeTextFile, type Origin, toYaml, type TracedObject } from '../../../formats/index.ts';
import type { AppliedObject } from '../../../formats/messages/index.ts';
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { AddedObject, FieldPath } from '../../../why/index.ts';
import { createRender } from '../../origins/prove-fix.ts';
import { renderManifests } from '../../sources/render-manifests.ts';
import type { FileTexts } from '../../origins/source-edits.ts';
import type { TriedProject } from './tried-project.ts';

/** A file with one more document. */
export interface Addition {
  readonly file: string;
  readonly text: string;
  readonly object: AppliedObject;
}

type Workload = KubernetesObject & { readonly spec?: { readonly selector?: object } };

/**
 * Appends an object to the file that has its workload, so that each overlay and release gets its own. `texts` are the
 * edits so far. Undefined unless the source then renders just that object more, in the workload's namespace.
 */
export async function addObject(
  project: TriedProject,
  texts: FileTexts,
  added: AddedObject,
): Promise<Addition | undefined> {
  const found = await project.trace(added.beside);
  const origin = found?.traced.originOf([]);
  if (found === undefined || origin === undefined || origin.isCall) return undefined;
  const { traced, written } = found;
  const { file } = origin;
  const original = decodeTextFile(await project.machine.files.read(file));
  const before = texts.get(file) ?? original;
  const rendered = traced.object as unknown as Workload;
  const documents =
    written.source.type === 'chart'
      ? [templateOf(added, traced, origin, original), documentOf(added, rendered)]
      : [documentOf(added, (await readAsWritten(project, origin)) ?? rendered)];

  const render = createRender(project.renderHost);
  const { objects: old = [] } = (await render(written.source, texts)) ?? {};
  for (const document of documents.filter((each) => each !== undefined)) {
    const appended = `${before.endsWith('\n') ? '' : '\n'}${/^---\s*$(?![^])/m.test(before) ? '' : '---\n'}${document}`;
    const text = before + (before.includes('\r\n') ? appended.replace(/\r?\n/g, '\r\n') : appended);
    const { objects = [] } = (await render(written.source, new Map([...texts, [file, text]]))) ?? {};
    const [fresh, ...more] = objects.filter(
      (each) => !old.some((other) => jsonEqual(each, other)),
    ) as unknown as Workload[];
    if (fresh === undefined || more.length > 0 || !isBeside(fresh, rendered, added)) continue;
    return {
      file,
      text,
      object: { kind: added.kind, name: fresh.metadata.name, namespace: written.ref.namespace ?? '' },
    };
  }
  return undefined;
}

/** A budget must select the workload's pods. Any other object is found by its name. */
function isBeside(fresh: Workload, workload: Workload, { kind, hasSelector, nameSuffix }: AddedObject): boolean {
  if (fresh.kind !== kind || fresh.metadata.namespace !== workload.metadata.namespace) return false;
  return hasSelector
    ? jsonEqual(fresh.spec?.selector, workload.spec?.selector)
    : fresh.metadata.name === workload.metadata.name + nameSuffix;
}

/** The workload before an overlay has changed its name, namespace and labels. */
async function readAsWritten({ renderHost }: TriedProject, { file, line }: Origin): Promise<Workload | undefined> {
  const rendering = await renderManifests(renderHost, { type: 'manifests', folder: file, files: [file] });
  const { objects = [] } = 'failure' in rendering ? {} : await rendering.trace();
  return objects.findLast((each) => (each.originOf([])?.line ?? Infinity) <= line)?.object as Workload | undefined;
}

function documentOf({ apiVersion, kind, nameSuffix, spec, hasSelector }: AddedObject, workload: Workload): string {
  const { name, namespace } = workload.metadata;
  const metadata = { name: name + nameSuffix, ...(namespace && { namespace }) };
  const selector = hasSelector ? { selector: workload.spec?.selector } : {};
  return toYaml({ apiVersion, kind, metadata, spec: { ...spec, ...selector } }, 2, { keepsOrder: true });
}

/** The same with the lines of the workload's template, which may depend on the release. */
function templateOf(added: AddedObject, traced: TracedObject, { file }: Origin, template: string): string | undefined {
  const lines = template.split(/\r?\n/);
  const blockOf = (path: FieldPath): readonly string[] => {
    const origin = valueAtField(traced.object, path) === undefined ? undefined : traced.originOf(path);
    const { line = 0 } = [origin, ...(origin?.steps ?? [])].find((step) => step?.file === file) ?? {};
    const [first = '', ...below] = line === 0 ? [] : lines.slice(line - 1);
    const end = below.findIndex((each) => each.search(/\S/) <= first.search(/\S/));
    return first.trimStart().startsWith(`${path.at(-1)}:`) ? [first, ...below.slice(0, end < 0 ? undefined : end)] : [];
  };
  const [name] = blockOf(['metadata', 'name']);
  const selector = blockOf(['spec', 'selector']);
  if (name === undefined || selector.length === 0 || !added.hasSelector) return undefined;

  const indent = ' '.repeat(selector[0]?.search(/\S/) ?? 0);
  const spec = Object.entries(added.spec).map(([key, value]) => `${indent}${key}: ${value}`);
  const head = [`apiVersion: ${added.apiVersion}`, `kind: ${added.kind}`, 'metadata:', name + added.nameSuffix];
  return [...head, ...blockOf(['metadata', 'namespace']), 'spec:', ...spec, ...selector, ''].join('\n');
}
