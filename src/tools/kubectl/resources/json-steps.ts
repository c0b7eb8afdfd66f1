import { applyJsonPatch, isJsonObject, type KubernetesObject } from '../../../kubernetes/api/index.ts';
import { jsonKind } from '../../../base/index.ts';
import { fail } from '../errors.ts';

/** Applies a JSON patch without a server. The error names the step that fails; the server's error doesn't. */
export function applyJsonSteps(object: KubernetesObject, steps: unknown): KubernetesObject {
  if (!Array.isArray(steps)) fail(`json: cannot unmarshal ${jsonKind(steps)} into Go value of type jsonpatch.Patch`);
  return steps.reduce(applyStep, object);
}

function applyStep(object: KubernetesObject, step: unknown): KubernetesObject {
  if (step !== null && !isJsonObject(step))
    fail(`json: cannot unmarshal ${jsonKind(step)} into Go value of type jsonpatch.Operation`);
  const { op, path = null } = step ?? {};
  if (typeof op !== 'string' || !/^(add|remove|replace|move|copy|test)$/.test(op))
    fail(`Unexpected kind: ${typeof op === 'string' ? op : 'unknown'}`);
  if (typeof path !== 'string')
    fail(
      `${op} operation failed to decode path: json: cannot unmarshal ${jsonKind(path)} into Go value of type string`,
    );
  try {
    return applyJsonPatch(object, [step]);
  } catch {
    const key = path.slice(path.lastIndexOf('/') + 1);
    if (op === 'remove')
      fail(`error in remove for path: '${path}': Unable to remove nonexistent key: ${key}: missing value`);
    if (op === 'test') fail(`testing value ${path} failed: test failed`);
    const shown = op === 'add' ? JSON.stringify(path) : path;
    return fail(`${op} operation does not apply: doc is missing path: ${shown}: missing value`);
  }
}
