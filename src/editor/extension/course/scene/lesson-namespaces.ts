import type { Lesson, LessonCheck } from '../../../lessons/index.ts';

/** The namespaces that a lesson works in. `default` is left out if the lesson checks only namespaces that it creates. */
export function lessonNamespaces({
  namespace,
  resources,
  steps,
}: Pick<Lesson, 'namespace' | 'resources' | 'steps'>): readonly [string, ...string[]] {
  const created = resources.flatMap(({ resource, name }) => (resource === 'namespaces' ? (name ?? []) : []));
  const usesOwn = namespace !== 'default' || steps.some(({ checks }) => checks.some(looksIntoDefault));
  const [first = namespace, ...others] = usesOwn ? [namespace, ...created] : created;
  return [first, ...others];
}

/** The names of a lesson's objects in `default`. Undefined if it works there, and does not list them by name. */
export function namesInDefault({
  namespace,
  resources,
}: Pick<Lesson, 'namespace' | 'resources'>): readonly string[] | undefined {
  const names = resources.flatMap(({ name }) => name ?? []);
  return namespace === 'default' && (names.length === 0 || names.length < resources.length) ? undefined : names;
}

function looksIntoDefault(check: LessonCheck): boolean {
  const isAboutNamespace = check.kind === 'object' && check.resource.resource === 'namespaces';
  return check.namespace === 'default' && check.kind !== 'request' && !isAboutNamespace;
}
