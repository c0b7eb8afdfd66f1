import type { Lesson } from '../../lessons/index.ts';

/** The namespaces that a lesson works in. One that starts in `default` and creates its own is about those. */
export function lessonNamespaces({
  namespace,
  resources,
}: Pick<Lesson, 'namespace' | 'resources'>): readonly [string, ...string[]] {
  const created = resources.flatMap(({ resource, name }) => (resource === 'namespaces' ? (name ?? []) : []));
  const [first = namespace, ...others] = namespace === 'default' ? created : [namespace, ...created];
  return [first, ...others];
}
