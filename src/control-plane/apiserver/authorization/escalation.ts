import { quotedList } from '../../../base/index.ts';
import { newStatusError, type PolicyRule, type StatusError } from '../../../kubernetes/api/index.ts';
import type { UserInfo } from '../attributes.ts';
import { qualifiedResource, type NamedResource } from '../errors.ts';

/** The 403 error if a user tries to give away rights that they don't have. Kubernetes: ConfirmNoEscalation. */
export function newEscalationError(
  resource: NamedResource,
  name: string,
  user: UserInfo,
  missing: readonly PolicyRule[],
  error: string | undefined,
): StatusError {
  const texts = [...new Set(compact(missing).map(ruleText))].sort();
  return newStatusError(
    403,
    'Forbidden',
    `${qualifiedResource(resource)} "${name}" is forbidden: user ${JSON.stringify(user.name)} (groups=${quotedList(user.groups)}) is attempting to grant RBAC permissions not currently held:\n${texts.join('\n')}${error === undefined ? '' : `; resolution errors: [${error}]`}`,
    { name, group: resource.group, kind: resource.resource },
  );
}

/** Joins rules that differ only in their verbs. Kubernetes: CompactRules. */
function compact(singles: readonly PolicyRule[]): readonly PolicyRule[] {
  const byTarget = new Map<string, PolicyRule>();
  for (const single of singles) {
    const key = JSON.stringify([single.apiGroups, single.resources, single.resourceNames, single.nonResourceURLs]);
    const known = byTarget.get(key);
    byTarget.set(key, known === undefined ? single : { ...known, verbs: [...known.verbs, ...single.verbs] });
  }
  return [...byTarget.values()];
}

function ruleText({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: PolicyRule): string {
  const part = (name: string, list: readonly string[] | undefined) =>
    list === undefined || list.length === 0 ? [] : [`${name}:${quotedList(list)}`];
  return `{${[...part('APIGroups', apiGroups), ...part('Resources', resources), ...part('NonResourceURLs', nonResourceURLs), ...part('ResourceNames', resourceNames), ...part('Verbs', verbs)].join(', ')}}`;
}
