import { jsonEqual } from '../../../../base/index.ts';
import {
  missingRules,
  type ClusterRole,
  type KubernetesObject,
  type NewObject,
  type RoleBinding,
  type Subject,
} from '../../../../kubernetes/api/index.ts';

const autoUpdate = 'rbac.authorization.kubernetes.io/autoupdate';

/** Adds what a role lacks, unless its autoupdate is "false". Removes nothing. Kubernetes: computeReconciledRole. */
export function reconcileRole(current: KubernetesObject, wanted: NewObject<KubernetesObject>): KubernetesObject {
  if (isProtected(current)) return current;
  const [existing, expected] = [current as ClusterRole, wanted as NewObject<ClusterRole>];
  let next: ClusterRole = withMetadata(existing, expected);
  // If the role aggregates others, a controller writes its rules.
  const isSettled = expected.aggregationRule !== undefined || jsonEqual(existing.rules, expected.rules);
  const missing = isSettled ? [] : missingRules(existing.rules ?? [], expected.rules ?? []);
  if (missing.length > 0) next = { ...next, rules: [...(next.rules ?? []), ...missing] };
  const held = existing.aggregationRule?.clusterRoleSelectors ?? [];
  const selectors = (expected.aggregationRule?.clusterRoleSelectors ?? []).filter(
    (selector) => !held.some((each) => jsonEqual(each, selector)),
  );
  if (selectors.length > 0) next = { ...next, aggregationRule: { clusterRoleSelectors: [...held, ...selectors] } };
  if (expected.aggregationRule === undefined && existing.aggregationRule !== undefined) {
    const { aggregationRule: _aggregationRule, ...rest } = next;
    next = rest as ClusterRole;
  }
  return next;
}

/** Adds missing subjects. Returns 'recreate' if the role differs. Kubernetes: computeReconciledRoleBinding. */
export function reconcileBinding(
  current: KubernetesObject,
  wanted: NewObject<KubernetesObject>,
): KubernetesObject | 'recreate' {
  const [existing, expected] = [current as RoleBinding, wanted as NewObject<RoleBinding>];
  if (isProtected(current)) return current;
  if (!jsonEqual(existing.roleRef, expected.roleRef)) return 'recreate';
  const next = withMetadata(existing, expected);
  const subjects: readonly Subject[] = existing.subjects ?? [];
  const missing = (expected.subjects ?? []).filter((subject) => !subjects.some((each) => jsonEqual(each, subject)));
  return missing.length === 0 ? next : ({ ...next, subjects: [...subjects, ...missing] } as KubernetesObject);
}

function isProtected({ metadata }: KubernetesObject): boolean {
  return metadata.annotations?.[autoUpdate] === 'false';
}

/** Adds missing labels and annotations. Existing ones stay as they are. */
function withMetadata<T extends KubernetesObject>(current: T, { metadata: { labels, annotations } }: NewObject<T>): T {
  const { metadata } = current;
  const lacks = (own: Readonly<Record<string, string>> = {}, wanted: Readonly<Record<string, string>> = {}) =>
    Object.keys(wanted).some((key) => !Object.hasOwn(own, key));
  if (!lacks(metadata.labels, labels) && !lacks(metadata.annotations, annotations)) return current;
  return {
    ...current,
    metadata: {
      ...metadata,
      labels: { ...labels, ...metadata.labels },
      annotations: { ...annotations, ...metadata.annotations },
    },
  };
}
