import { isJsonObject, type KubernetesObject, type ObjectRef, refKey } from '../kubernetes/api/index.ts';
import { fieldPatterns } from './causes/fields.ts';
import { causeOf } from './causes/table.ts';
import { containersOf } from './containers-of.ts';
import { manifestFieldOf } from './manifest-field.ts';
import { podSpecKinds, specPath } from './pod-source.ts';
import type { FieldPath, Fix, Reason } from './reason.ts';
import { type HealthView, type ViewedKinds, viewedResources } from './viewed-objects.ts';

/**
 * Gives a field to each button that opens a manifest and has none: the one that a fix changes, or else the one that the
 * reason is about, or else the failing container. A reason without such a button gets the field itself.
 */
export function withBlamedField(reason: Reason, view: HealthView): Reason {
  const withField = (fix: Fix): Fix => {
    if (fix.kind !== 'open' || fix.what !== 'manifest' || fix.field !== undefined) return fix;
    const field = changedField(reason, fix.object) ?? declaredField(reason, fix.object, view);
    return field ? { ...fix, field } : { ...fix, field: fallbackField(reason, fix.object, view), isFallback: true };
  };
  const fixes = reason.fixes.map(withField);
  if (fixes.some((fix, index) => fix !== reason.fixes[index])) return { ...reason, fixes };
  if (manifestFieldOf(reason) !== undefined) return reason;

  const object = reason.writtenAs ?? reason.object;
  const field = declaredField(reason, object, view);
  return field === undefined ? reason : { ...reason, blamed: { object, field } };
}

function changedField({ fixes }: Reason, object: ObjectRef): FieldPath | undefined {
  return fixes.flatMap((fix) => (fix.kind === 'change' && refKey(fix.object) === refKey(object) ? fix.changes : []))[0]
    ?.path;
}

function fallbackField(reason: Reason, ref: ObjectRef, view: HealthView): FieldPath {
  const object = objectAt(ref, view);
  if (object === undefined) return [];
  if (hasPodSpec(ref)) return [...specPath(ref.kind), ...(failingContainer(reason, view) ?? ['containers'])];
  return 'spec' in object ? ['spec'] : [];
}

/** Never a Secret, whose file may have data or stringData. */
const objectAt = ({ kind, namespace, name }: ObjectRef, view: HealthView): KubernetesObject | undefined =>
  kind !== 'Secret' && kind in viewedResources ? view.get(kind as keyof ViewedKinds, namespace, name) : undefined;

const hasPodSpec = ({ kind }: ObjectRef): boolean => (podSpecKinds as readonly string[]).includes(kind);

/** The field of an object that the reason's cause declares. */
function declaredField(reason: Reason, ref: ObjectRef, view: HealthView): FieldPath | undefined {
  const { blames } = causeOf(reason);
  const object = blames && objectAt(ref, view);
  if (blames === undefined || object === undefined) return undefined;
  const container = hasPodSpec(ref) ? failingContainer(reason, view) : undefined;
  const words = [reason.sentence, reason.more].flatMap((said) => said?.values ?? []).map(String);
  const isNamed = ({ value }: Field): boolean => typeof value === 'string' && words.includes(value);
  const hasWord = ({ value }: Field): boolean =>
    typeof value === 'string' && words.some((word) => value.includes(word));
  const isInProof = ({ path }: Field): boolean => reason.proof?.parts[0]?.text.startsWith(`${path.at(-1)}:`) === true;
  const isOfContainer = ({ dotted }: Field): boolean =>
    container === undefined || !/ontainers\.\d/.test(dotted) || dotted.includes(`.${container.join('.')}.`);
  for (const blamed of blames) {
    const fields = fieldsOf(object).filter(({ dotted }) => fieldPatterns[blamed].test(dotted));
    const near = fields.filter(isOfContainer);
    const found = near.find(isInProof) ?? near.find(isNamed) ?? fields.find(isNamed) ?? near.find(hasWord) ?? near[0];
    if (found !== undefined) return found.path;
  }
  return undefined;
}

function failingContainer({ object }: Reason, view: HealthView): FieldPath | undefined {
  const pod = object.kind === 'Pod' ? view.get('Pod', object.namespace, object.name) : undefined;
  return pod && containersOf(pod).find(({ status }) => !status.ready)?.path;
}

interface Field {
  readonly path: FieldPath;
  readonly dotted: string;
  readonly value: unknown;
}

const depthMax = 14;
/** The pods of a workload all ask for the same object. */
const knownFields = new WeakMap<KubernetesObject, readonly Field[]>();

function fieldsOf(object: KubernetesObject): readonly Field[] {
  const fields = knownFields.get(object) ?? fieldsBelow(object, []);
  knownFields.set(object, fields);
  return fields;
}

/** True for the volume with the ServiceAccount's token, or its mount. The API server adds both, so no file has them. */
const isTokenVolume = (value: unknown): boolean =>
  isJsonObject(value) && typeof value['name'] === 'string' && value['name'].startsWith('kube-api-access-');

function fieldsBelow(parent: unknown, above: FieldPath): readonly Field[] {
  const entries = Array.isArray(parent) ? [...parent.entries()] : isJsonObject(parent) ? Object.entries(parent) : [];
  return entries.flatMap(([key, value]) => {
    if (key === 'status' || key === 'managedFields' || isTokenVolume(value) || above.length === depthMax) return [];
    const path = [...above, key];
    return [{ path, dotted: path.join('.'), value }, ...fieldsBelow(value, path)];
  });
}
