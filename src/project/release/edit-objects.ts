/** Edits the objects of a rendered revision, as a post-renderer of Helm does. */
import { jsonEqual, objectsOf } from '../../base/index.ts';
import { keepDigits, readManifestDocuments, toYaml } from '../../formats/index.ts';
import { isJsonObject, type JsonObject } from '../../kubernetes/api/index.ts';
import { type Release, splitManifests } from '../../tools/helm/index.ts';
import { keepBuiltImages } from '../apply/send/index.ts';

/** Only such documents can be edited, so the others are not parsed. */
const workloadWords = /containers|replicas/;

const writeEvents: readonly string[] = ['pre-install', 'post-install', 'pre-upgrade', 'post-upgrade'];

/** Undefined leaves the object out. */
type Edit = (object: JsonObject) => JsonObject | undefined;

/** Edits the workloads of a revision, also those of its hooks. Other documents keep their text. */
export const editWorkloads = (release: Release, edit: Edit): Release =>
  editDocuments(release, (text) => (workloadWords.test(text) ? editDocument(text, edit) : text));

/** Edits all objects of a revision, also those of its hooks. */
export const editObjects = (release: Release, edit: Edit): Release =>
  editDocuments(release, (text) => editDocument(text, edit));

function editDocuments(release: Release, edit: (text: string) => string): Release {
  const rendered = asRendered(release);
  const { manifest: text = '', hooks: renderedHooks = [] } = rendered;
  const documents = splitManifests(text).map((document) => document.text);
  const edited = documents.map(edit);
  const hooks = rendered.hooks?.map((hook) => ({ ...hook, manifest: edit(hook.manifest) }));
  if (jsonEqual(documents, edited) && jsonEqual(hooks, rendered.hooks)) return rendered;

  const manifest = edited.map((document) => `---\n${document.trimEnd()}\n`).join('');
  const as_rendered = { manifest: text, hooks: renderedHooks.map((hook) => hook.manifest) };
  return { ...rendered, manifest, hooks, as_rendered };
}

/** A revision without its edits. */
export function asRendered({ as_rendered, ...release }: Release): Release {
  if (as_rendered === undefined) return release;
  const hooks = release.hooks?.map((hook, at) => ({ ...hook, manifest: as_rendered.hooks[at] ?? hook.manifest }));
  return { ...release, manifest: as_rendered.manifest, hooks };
}

/** Gives a new revision the builds that the deployed one runs. The lab has those images under no other name. */
export function keepBuildsOf(base: Release | undefined, release: Release): Release {
  if (base === undefined) return release;
  const running = workloadsOf(base);
  return editWorkloads(release, (workload) => running.reduce(keepBuiltImages, workload));
}

/** The objects and hooks of a revision that have containers or replicas. Autoscalers are among them. */
export function workloadsOf({ manifest = '', hooks = [] }: Release): readonly JsonObject[] {
  const documents = [...splitManifests(manifest).map(({ text }) => text), ...hooks.map((hook) => hook.manifest)];
  return documents
    .filter((text) => workloadWords.test(text) || text.includes('scaleTargetRef'))
    .map(parse)
    .filter((object) => object !== undefined)
    .flatMap((object) => (isList(object) ? objectsOf(object['items']) : [object]));
}

/** All objects of a revision, without its hooks. */
export const manifestObjectsOf = ({ manifest = '' }: Release): readonly JsonObject[] =>
  splitManifests(manifest)
    .map(({ text }) => parse(text))
    .filter((object) => object !== undefined);

/** The objects of a revision, and the hooks that an install or an upgrade runs. */
export function sentObjectsOf(release: Release): readonly JsonObject[] {
  const hooks = (release.hooks ?? []).filter(({ events = [] }) => events.some((event) => writeEvents.includes(event)));
  const ofHooks = hooks.map(({ manifest }) => parse(manifest)).filter((object) => object !== undefined);
  return [...manifestObjectsOf(release), ...ofHooks].flatMap((object) =>
    isList(object) ? objectsOf(object['items']) : [object],
  );
}

function editDocument(text: string, edit: Edit): string {
  const object = parse(text);
  if (object === undefined) return text;
  const edited = isList(object)
    ? { ...object, items: objectsOf(object['items']).flatMap((item) => edit(item) ?? []) }
    : edit(object);
  if (jsonEqual(object, edited)) return text;
  const [source = ''] = /^# Source: .*\n/.exec(text) ?? [];
  return source + (edited === undefined ? '' : toYaml(edited));
}

function parse(text: string): JsonObject | undefined {
  const [document] = readManifestDocuments(text, { onLargeNumber: keepDigits, allowsDamage: true });
  return isJsonObject(document) ? document : undefined;
}

const isList = (object: JsonObject): boolean => Array.isArray(object['items']);
