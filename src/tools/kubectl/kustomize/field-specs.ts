import { messageOf } from '../../../base/index.ts';
import { isJsonObject, type KubernetesObject } from '../../../kubernetes/api/index.ts';
import { formatObjectId, type Gvk, matchesGvk, type Resource, resourceIdOf } from './resource.ts';

/** A field in the objects of some kinds. */
export interface FieldSpec extends Gvk {
  /** Such as `spec/containers/image`. It passes through lists. `[]` marks a list, which is never created. */
  readonly path?: string;
  /** Creates the field if it is missing. */
  readonly create?: boolean;
}

/** Gets undefined for a field that is being created. */
type Change = (value: unknown) => unknown;

/** Changes the fields that the specs name, each once. Throws with upstream's text. Kubernetes: kustomize's fieldspec. */
export function updateFields(
  resource: Resource,
  specs: readonly FieldSpec[],
  change: Change,
  doing?: string,
): Resource {
  const id = resourceIdOf(resource.object);
  const paths = new Map<string, boolean>();
  for (const spec of specs)
    if (spec.path && matchesGvk(id, spec)) paths.set(spec.path, paths.get(spec.path) || spec.create === true);
  let { object } = resource;
  for (const [path, creates] of paths) {
    try {
      object = updateBelow(object, splitEscaped(path, '/'), creates, change) as KubernetesObject;
    } catch (error) {
      const shown = formatObjectId(object);
      const context = doing ? `${doing} in '${path}' field of '${shown}': ` : '';
      throw new Error(`${context}considering field '${path}' of object ${shown}: ${messageOf(error)}`);
    }
  }
  return { ...resource, object };
}

/** Splits a path at each separator that has no backslash before it. The path may begin with a separator. */
export function splitEscaped(path: string, separator: '/' | '.'): readonly string[] {
  const steps = path.split(separator === '/' ? /(?<!\\)\// : /(?<!\\)\./);
  return steps.slice(path.startsWith(separator) ? 1 : 0).map((step) => step.replaceAll(`\\${separator}`, separator));
}

/** A field of a map. Undefined for other values, and for inherited names such as `constructor`. */
export const ownField = (map: unknown, key: string): unknown =>
  isJsonObject(map) && Object.hasOwn(map, key) ? map[key] : undefined;

function updateBelow(value: unknown, steps: readonly string[], creates: boolean, change: Change): unknown {
  const [step, ...rest] = steps;
  if (step === undefined) return change(value);
  if (value === null) return value;
  if (Array.isArray(value)) return value.map((item) => updateBelow(item, steps, creates, change));
  if (value !== undefined && !isJsonObject(value)) throw new Error('expected sequence or mapping node');
  const key = step.replace(/\[\]$/, '');
  if (key !== step && ownField(value, key) === null) return { ...value, [key]: [] };
  const field = ownField(value, key) ?? undefined;
  if (field === undefined && (!creates || key !== step)) return value ?? {};
  return { ...value, [key]: updateBelow(field, rest, creates, change) };
}
