import type { PolicyRule } from '../../../../kubernetes/api/index.ts';

export const read: readonly string[] = ['get', 'list', 'watch'];
export const write: readonly string[] = ['create', 'delete', 'deletecollection', 'patch', 'update'];
export const readWrite: readonly string[] = [...read, ...write];
export const readUpdate: readonly string[] = [...read, 'update', 'patch'];

/** A rule for resources. Groups and resources are separated by spaces. core means the group without a name. */
export function rule(
  verbs: readonly string[] | string,
  groups: string,
  resources: string,
  resourceNames?: readonly string[],
): PolicyRule {
  return {
    verbs: [...(typeof verbs === 'string' ? verbs.split(' ') : verbs)].sort(),
    apiGroups: groups
      .split(' ')
      .map((group) => (group === 'core' ? '' : group))
      .sort(),
    resources: resources.split(' ').sort(),
    ...(resourceNames === undefined ? {} : { resourceNames }),
  };
}

/** A rule for URL paths, which are separated by spaces. */
export function paths(verb: string, urls: string): PolicyRule {
  return { verbs: [verb], nonResourceURLs: urls.split(' ') };
}

/** Everybody who records events needs this rule. */
export const eventsRule: PolicyRule = rule('create update patch', 'core events.k8s.io', 'events');
