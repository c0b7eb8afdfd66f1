import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import { evaluateExpression } from './checks/shared/cel-expression.ts';
import { type ClusterView, objectsOf, valueAt } from './checks/shared/cluster-view.ts';
import type { LessonObject } from './lesson.ts';

/** A live object that the lesson's texts name. Plain JSON, because it is kept with the progress. */
export interface FoundObject {
  readonly group: string;
  readonly resource: string;
  /** Missing if the kind has no namespaces. */
  readonly namespace?: string;
  readonly name: string;
  readonly uid: string;
  /** What the texts tell about it, by path. */
  readonly values: Readonly<Record<string, string>>;
}

/** The key of an object in a step's baseline. No check has an id like this. */
export const objectKey = ({ id }: LessonObject): string => `#${id}`;

/** The objects that exist when a step begins, as `uid/name`. */
export function namesBefore(wanted: LessonObject, view: ClusterView): readonly string[] {
  return living(wanted, view).map(({ metadata }) => `${metadata.uid}/${metadata.name}`);
}

/** Finds an object that a text names. before: see namesBefore. known: what was found the last time. */
export function findObject(
  wanted: LessonObject,
  view: ClusterView,
  before: readonly string[],
  known: FoundObject | undefined,
): FoundObject | undefined {
  const objects = living(wanted, view);
  const { group, resource } = wanted.resource;
  if (wanted.which === 'gone') {
    const isThere = new Set(objects.map(({ metadata }) => metadata.uid));
    const [uid, name] = before.find((key) => !isThere.has(key.split('/')[0] ?? ''))?.split('/') ?? [];
    return known !== undefined || uid === undefined || name === undefined
      ? known
      : { group, resource, namespace: wanted.namespace, name, uid, values: {} };
  }
  const isNew = ({ metadata }: KubernetesObject) => !before.includes(`${metadata.uid}/${metadata.name}`);
  const candidates = wanted.which === 'new' ? objects.filter(isNew) : objects;
  const { prefer } = wanted;
  const isPreferred = (one: KubernetesObject): boolean =>
    prefer !== undefined && evaluateExpression(prefer, [one], objects) === true;
  // The learner may have made the new object before its step began.
  const pool = candidates.some(isPreferred) ? candidates : objects;
  const preferred = prefer === undefined ? candidates : pool.filter(isPreferred);
  if (preferred.length === 0 && candidates.some(({ metadata }) => metadata.uid === known?.uid)) return known;
  const fitting = preferred.length > 0 ? preferred : candidates;
  const object = followsLatest(wanted) ? latestOf(fitting) : knownOrFirstOf(fitting, known);
  if (object === undefined) return known;
  const { name, namespace, uid } = object.metadata;
  const values = wanted.paths.flatMap((path) => {
    const word = plainWord(valueAt(object, path));
    return word === undefined ? [] : [[path, word]];
  });
  const place = namespace === undefined ? {} : { namespace };
  return { group, resource, ...place, name, uid, values: Object.fromEntries(values) };
}

/** True for a packet. Each request is a new object, and the learner means the last one, also when the step is done. */
export const followsLatest = ({ resource, which }: LessonObject): boolean =>
  resource.resource === 'packettraces' && which !== 'gone';

function latestOf(objects: readonly KubernetesObject[]): KubernetesObject | undefined {
  return objects.toSorted((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion)).at(-1);
}

function knownOrFirstOf(
  objects: readonly KubernetesObject[],
  known: FoundObject | undefined,
): KubernetesObject | undefined {
  // By name, because the caches of two windows have their objects in different orders.
  const [first] = objects.toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
  return objects.find(({ metadata }) => metadata.uid === known?.uid) ?? first;
}

/** The compiler's error for the first `prefer` that is not valid CEL. */
export function findPreferenceError(objects: readonly LessonObject[]): string | undefined {
  return objects
    .map(({ prefer }) => prefer !== undefined && evaluateExpression(prefer, []))
    .find((outcome) => typeof outcome === 'string');
}

/** What stands for `{{id}}` and `{{id.path}}` in texts and commands. */
export function wordsOfFound(found: Readonly<Record<string, FoundObject>>): Readonly<Record<string, string>> {
  const words = Object.entries(found).flatMap(([id, { name, values }]) => [
    [id, plainWord(name) ?? '…'],
    ...Object.entries(values).map(([path, value]) => [`${id}.${path}`, plainWord(value) ?? '…']),
  ]);
  return Object.fromEntries(words);
}

/** Checks the form of a stored object. */
export function isFoundObject(value: unknown): value is FoundObject {
  if (typeof value !== 'object' || value === null) return false;
  const { group, resource, name, uid, values } = value as Partial<Record<keyof FoundObject, unknown>>;
  return (
    [group, resource, name, uid].every((field) => typeof field === 'string') &&
    typeof values === 'object' &&
    values !== null &&
    Object.values(values).every((field) => typeof field === 'string')
  );
}

function living({ resource, namespace }: LessonObject, view: ClusterView): readonly KubernetesObject[] {
  return objectsOf(view, resource, namespace).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
}

/**
 * A value that can stand in a text or a command without being read as Markdown or as part of a shell's language.
 * Undefined for all others. A time becomes the time of day where the learner is.
 */
function plainWord(value: unknown): string | undefined {
  const text = String(value ?? '');
  if (/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/.test(text)) {
    const time = new Date(text);
    return [time.getHours(), time.getMinutes(), time.getSeconds()]
      .map((part) => String(part).padStart(2, '0'))
      .join(':');
  }
  return /^[A-Za-z0-9][A-Za-z0-9.:/@+=-]{0,199}$/.test(text) && !/\/\/|\.\./.test(text) ? text : undefined;
}
