import type { Application, Difference, KubernetesObject, ResourceKey } from '../../../kubernetes/api/index.ts';
import { jsonEqual, ownValue } from '../../../base/index.ts';

const differencesMax = 10;
const valueLettersMax = 200;

type Path = readonly string[];

/** The fields of an object that may differ, by spec.ignoreDifferences. */
export function ignoredPaths({ spec }: Application, key: ResourceKey): readonly Path[] {
  return (spec.ignoreDifferences ?? [])
    .filter(({ group = '', kind }) => [key.group ?? '', '*'].includes(group) && [key.kind, '*'].includes(kind ?? ''))
    .filter(({ name = key.name, namespace = key.namespace }) => name === key.name && namespace === key.namespace)
    .flatMap(({ jsonPointers = [] }) => jsonPointers)
    .map((pointer) => pointer.split('/').slice(1))
    .map((steps) => steps.map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~')));
}

/** Gives a field of `desired` the value that it has in `live`, if both have it. */
export function withLiveValue(desired: unknown, live: unknown, [step, ...rest]: Path): unknown {
  if (step === undefined) return live;
  const [own, other] = [childOf(desired, step), childOf(live, step)];
  if (own === undefined || other === undefined) return desired;
  const value = withLiveValue(own, other, rest);
  return Array.isArray(desired) ? desired.with(Number(step), value) : { ...(desired as object), [step]: value };
}

/** What a sync can change of an object: all but the status and the server's own bookkeeping. */
export function contentOf(object: KubernetesObject): object {
  const { labels, annotations, finalizers, ownerReferences } = object.metadata;
  return { ...object, status: undefined, metadata: { labels, annotations, finalizers, ownerReferences } };
}

/** The first fields in which two contents differ. The values of a Secret are hidden, as Argo CD hides them. */
export function differencesOf(live: object, desired: object, ignored: readonly Path[]): readonly Difference[] {
  const found: Difference[] = [];
  const isSecret = childOf(live, 'kind') === 'Secret';
  const shown = (side: string, value: unknown, hidden: string) => {
    const text = value === undefined ? '' : JSON.stringify(isSecret ? hidden : value);
    return text ? { [side]: text.length > valueLettersMax ? `${text.slice(0, valueLettersMax)}…` : text } : {};
  };
  const visit = (a: unknown, b: unknown, steps: Path, path: string): void => {
    if (found.length >= differencesMax || jsonEqual(a, b) || ignored.some((each) => jsonEqual(each, steps))) return;
    const areMaps = [a, b].every((each) => each === undefined || (isParent(each) && !Array.isArray(each)));
    const areLists = Array.isArray(a) && Array.isArray(b);
    const keys = areMaps || areLists ? new Set([a, b].flatMap((each) => Object.keys(each ?? {}))) : [];
    for (const step of keys)
      visit(childOf(a, step), childOf(b, step), [...steps, step], areLists ? `${path}[${step}]` : `${path}.${step}`);
    if (!areMaps && !areLists)
      found.push({ path: path.slice(1), ...shown('live', a, '++++++++'), ...shown('desired', b, '++++++++++++') });
  };
  visit(live, desired, [], '');
  return found;
}

const isParent = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

const childOf = (value: unknown, step: string): unknown => (isParent(value) ? ownValue(value, step) : undefined);
