import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { compileJsonPath } from '../../../../formats/template/index.ts';
import { fail } from '../../errors.ts';
import { relaxedJsonPath } from '../../printers/relaxed-json-path.ts';

/** What --for waits for: the object's creation, its deletion, or a test that returns true. */
export type Condition = 'create' | 'delete' | ((object: KubernetesObject) => boolean);

/** Reads --for. Throws with upstream's text. Kubernetes: kubectl/pkg/cmd/wait, conditionFuncFor. */
export function readCondition(text: string): Condition {
  const lower = text.toLowerCase();
  if (lower === 'create' || lower === 'delete') return lower;
  if (text.startsWith('condition=')) {
    const [, name = '', status = 'true'] = /^([^=]*)(?:=([\s\S]*))?$/.exec(text.slice('condition='.length)) ?? [];
    return (object) => hasCondition(object as WithConditions, name.toLowerCase(), status.toLowerCase());
  }
  if (text.startsWith('jsonpath=')) return readJsonPath(text.slice('jsonpath='.length));
  return fail(`unrecognized condition: ${JSON.stringify(text)}`);
}

type WithConditions = KubernetesObject & {
  readonly status?: {
    readonly observedGeneration?: number;
    readonly conditions?: readonly {
      readonly type?: string;
      readonly status?: string;
      readonly observedGeneration?: number;
    }[];
  };
};

/** True if the object has the condition. A condition for an older generation of the object does not count. */
function hasCondition({ metadata, status }: WithConditions, name: string, wanted: string): boolean {
  const condition = status?.conditions?.find((item) => item.type?.toLowerCase() === name && item.status !== undefined);
  if (condition === undefined) return false;
  const observed = condition.observedGeneration ?? status?.observedGeneration;
  if (metadata.generation !== undefined && observed !== undefined && observed < metadata.generation) return false;
  return condition.status?.toLowerCase() === wanted;
}

function readJsonPath(text: string): Condition {
  // A single = separates the path from the value. A double == belongs to the path.
  const parts = text
    .replaceAll('==', '\0')
    .split('=')
    .map((part) => part.replaceAll('\0', '=='));
  if (parts.length > 2)
    fail(
      "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'",
    );
  const path = relaxedJsonPath(parts[0] ?? '');
  const wanted = parts[1]?.replace(/^['"]+|['"]+$/g, '');
  if (wanted === '')
    fail("jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3");
  if (path === '') fail('jsonpath expression cannot be empty');
  const compiled = compileJsonPath(path, { allowMissingKeys: true });
  return (object) => {
    const [values = [], ...more] = compiled.find(object);
    if (values.length === 0) return false;
    if (more.length > 0) fail('given jsonpath expression matches more than one list');
    if (values.length > 1) fail('given jsonpath expression matches more than one value');
    if (wanted === undefined) return true;
    const [value] = values;
    if (typeof value === 'object' && value !== null)
      fail('jsonpath leads to a nested object or list which is not supported');
    return String(value ?? '<nil>').trim() === wanted.trim();
  };
}
