import type { ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding } from '../../../kubernetes/api/index.ts';
import type { Description } from './description-writer.ts';
import { goValue } from './go-values.ts';
import { writeNameAndLabels } from './metadata.ts';

/** Kubernetes: RoleDescriber, ClusterRoleDescriber. */
export function describeRole(out: Description, { metadata, rules }: Role | ClusterRole): void {
  writeNameAndLabels(out, metadata);
  out.line(0, 'PolicyRule:');
  out.table(1, ruleColumns, ruleRows(rules ?? []));
}

export const ruleColumns = ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs'];

/** The rows of the table of rules, one for each resource. */
export const ruleRows = (rules: readonly PolicyRule[]): readonly (readonly string[])[] =>
  compactRules(rules).map((rule) => [
    resourceText(rule),
    ...[rule.nonResourceURLs, rule.resourceNames, rule.verbs].map((list) => goValue(list ?? [])),
  ]);

/** Kubernetes: RoleBindingDescriber, ClusterRoleBindingDescriber. */
export function describeRoleBinding(
  out: Description,
  { metadata, roleRef, subjects }: RoleBinding | ClusterRoleBinding,
): void {
  writeNameAndLabels(out, metadata);
  out.line(0, 'Role:');
  out.field(1, 'Kind', roleRef.kind);
  out.field(1, 'Name', roleRef.name);
  out.line(0, 'Subjects:');
  const rows = (subjects ?? []).map(({ kind, name, namespace }) => [kind, name, namespace]);
  out.table(1, ['Kind', 'Name', 'Namespace'], rows);
}

/**
 * Splits rules by resource and name, and joins the verbs of equal ones. Each URL with a verb gets its own rule.
 * Kubernetes: BreakdownRule, CompactRules.
 */
function compactRules(rules: readonly PolicyRule[]): readonly PolicyRule[] {
  const compact = new Map<string, PolicyRule>();
  const add = (part: Omit<PolicyRule, 'verbs'>, verb: string) => {
    const key = JSON.stringify(part);
    const verbs = compact.get(key)?.verbs ?? [];
    if (!verbs.includes(verb)) compact.set(key, { ...part, verbs: [...verbs, verb] });
  };
  const single: PolicyRule[] = [];
  for (const { verbs, apiGroups = [], resources = [], resourceNames, nonResourceURLs = [] } of rules) {
    const names = resourceNames?.length ? resourceNames.map((name) => ({ resourceNames: [name] })) : [{}];
    for (const group of apiGroups)
      for (const resource of resources)
        for (const verb of verbs)
          for (const name of names) add({ apiGroups: [group], resources: [resource], ...name }, verb);
    for (const url of nonResourceURLs) for (const verb of verbs) single.push({ nonResourceURLs: [url], verbs: [verb] });
  }
  return [...single, ...compact.values()]
    .map((rule) => [sortText(rule), rule] as const)
    .sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))
    .map(([, rule]) => rule);
}

/** The text that rules are sorted by: a rule as Go prints it. */
function sortText({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: PolicyRule): string {
  return [verbs, apiGroups, resources, resourceNames, nonResourceURLs].map((list) => goValue(list ?? [])).join(',');
}

/** resource.group/subresource. Kubernetes: CombineResourceGroup. */
function resourceText({ apiGroups, resources }: PolicyRule): string {
  if (!resources?.length) return '';
  const [resource = '', ...subresource] = (resources[0] ?? '').split('/');
  return [apiGroups?.[0] ? `${resource}.${apiGroups[0]}` : resource, ...subresource].join('/');
}
