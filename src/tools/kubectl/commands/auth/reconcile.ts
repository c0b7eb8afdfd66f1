import {
  type ClusterRole,
  type ClusterRoleBinding,
  hasReason,
  type KubernetesObject,
  missingRules,
  type PolicyRule,
  type Subject,
} from '../../../../kubernetes/api/index.ts';
import { command } from '../../command-line/command.ts';
import { boolean } from '../../../shared/index.ts';
import { fileFlags, requireFiles } from '../../command-line/object-flags.ts';
import { dryRunFlag, printFlags } from '../../command-line/print-flags.ts';
import { goValue } from '../../describe/go-values.ts';
import { allowNotFound, fail } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import type { LoadedTarget } from '../../resources/select.ts';
import { createObject } from '../../server/write-objects.ts';
import { pathOf } from '../../server/mapping.ts';

const reconcileFlags = {
  ...fileFlags,
  ...printFlags,
  ...dryRunFlag,
  'remove-extra-permissions': boolean('Remove rules that are not in the file'),
  'remove-extra-subjects': boolean('Remove subjects that are not in the file'),
};

/** The changes that give an object at least the rules or subjects of the file. */
interface Plan {
  readonly operation: 'create' | 'update' | 'recreate' | undefined;
  readonly object: KubernetesObject;
  /** What the user is shown: headings, each with the items below it. */
  readonly changes: readonly (readonly [heading: string, items: readonly string[]])[];
}

export const reconcile = command({
  name: 'reconcile',
  summary: 'Add the rules and subjects of a file to roles and bindings',
  usage: '-f FILENAME',
  examples: [['Roles and bindings of a file', 'kubectl auth reconcile -f roles.yaml']],
  flags: reconcileFlags,
  async run(
    call,
    {
      'remove-extra-permissions': removeExtraPermissions,
      'remove-extra-subjects': removeExtraSubjects,
      readDryRun,
      selectByFlags,
      resultPrinter,
    },
  ) {
    const { kubectl, args } = call;
    requireFiles(call.flags);
    if (args.length > 0) fail('no arguments are allowed');
    const dryRun = readDryRun(kubectl);
    if (dryRun === 'server') fail('--dry-run=server for command reconcile is not supported yet');
    const targets = await selectByFlags(call, { isTyped: true });
    const print = await resultPrinter(kubectl, { dryRun });
    await targets.visit(async (wanted) => {
      if (wanted.mapping.group !== 'rbac.authorization.k8s.io') return;
      if (wanted.name === '') fail('resource name may not be empty');
      const path = pathOf(wanted.mapping, wanted.namespace, wanted.name);
      const existing = await kubectl.api.get(path).catch(allowNotFound);
      const isRole = wanted.mapping.kind.endsWith('Role');
      const plan = isRole
        ? planRole(wanted.object, existing, removeExtraPermissions)
        : planBinding(
            wanted.object as ClusterRoleBinding,
            existing as ClusterRoleBinding | undefined,
            removeExtraSubjects,
          );
      const isProtected = existing?.metadata.annotations?.['rbac.authorization.kubernetes.io/autoupdate'] === 'false';
      const result = dryRun === 'client' || isProtected ? plan.object : await carryOut(kubectl, wanted, path, plan);
      await print(result, 'reconciled');
      if (plan.operation === undefined) return;
      const caveat = isProtected ? ', but object opted out (rbac.authorization.kubernetes.io/autoupdate: false)' : '';
      await kubectl.tell(`\treconciliation required ${plan.operation}${caveat}`);
      for (const [heading, items] of plan.changes)
        if (items.length > 0) await kubectl.tell([`\t${heading}:`, ...items.map((item) => `\t\t${item}`)].join('\n'));
    });
  },
});

async function carryOut(
  kubectl: Kubectl,
  { mapping, namespace }: LoadedTarget,
  path: string,
  { operation, object }: Plan,
): Promise<KubernetesObject> {
  if (operation === undefined) return object;
  if (operation === 'update') return kubectl.api.request('PUT', path, { body: object });
  if (operation === 'recreate') await kubectl.api.request('DELETE', path);
  else if (namespace !== '')
    await kubectl.api.get(`/api/v1/namespaces/${encodeURIComponent(namespace)}`).catch(async (error: unknown) => {
      if (!hasReason(error, 'NotFound')) return;
      const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } };
      await kubectl.api.request('POST', '/api/v1/namespaces', { body });
    });
  return createObject(kubectl, { mapping, namespace }, object);
}

/** Kubernetes: component-helpers auth/rbac/reconciliation, computeReconciledRole. */
function planRole(wanted: ClusterRole, existing: ClusterRole | undefined, removesExtra: boolean): Plan {
  const rules = wanted.rules ?? [];
  const changes = (missing: readonly PolicyRule[], extra: readonly PolicyRule[]): Plan['changes'] => [
    ['missing rules added', missing.map(ruleText)],
    ['extra rules removed', removesExtra ? extra.map(ruleText) : []],
  ];
  if (existing === undefined)
    return { operation: 'create', object: wanted as KubernetesObject, changes: changes(rules, []) };
  const before = existing.rules ?? [];
  const isAggregated = wanted.aggregationRule !== undefined;
  const missing = isAggregated ? [] : missingRules(before, rules);
  const extra = isAggregated ? [] : missingRules(rules, before);
  const isChanged = missing.length > 0 || (removesExtra && extra.length > 0);
  const { metadata, isSame } = mergedMetadata(wanted, existing);
  const hasNewAggregation =
    isAggregated && JSON.stringify(wanted.aggregationRule) !== JSON.stringify(existing.aggregationRule);
  const object = {
    ...existing,
    metadata,
    ...(isChanged ? { rules: removesExtra ? rules : [...before, ...missing] } : {}),
    ...(hasNewAggregation ? { aggregationRule: wanted.aggregationRule } : {}),
  } as KubernetesObject;
  const operation = isChanged || !isSame || hasNewAggregation ? 'update' : undefined;
  return { operation, object, changes: changes(missing, extra) };
}

/** Kubernetes: component-helpers auth/rbac/reconciliation, computeReconciledRoleBinding. */
function planBinding(
  wanted: ClusterRoleBinding,
  existing: ClusterRoleBinding | undefined,
  removesExtra: boolean,
): Plan {
  const subjects = wanted.subjects ?? [];
  const before = existing?.subjects ?? [];
  const without = (items: readonly Subject[], others: readonly Subject[]) => {
    const known = new Set(others.map(subjectText));
    return items.map(subjectText).filter((item) => !known.has(item));
  };
  const isOther =
    existing !== undefined &&
    (['apiGroup', 'kind', 'name'] as const).some((key) => existing.roleRef[key] !== wanted.roleRef[key]);
  const missing = isOther ? [] : without(subjects, before);
  const extra = isOther ? [] : without(before, subjects);
  const changes: Plan['changes'] = [
    ['missing subjects added', missing],
    ['extra subjects removed', removesExtra ? extra : []],
  ];
  if (existing === undefined || isOther)
    return { operation: isOther ? 'recreate' : 'create', object: wanted as KubernetesObject, changes };
  const isChanged = missing.length > 0 || (removesExtra && extra.length > 0);
  const { metadata, isSame } = mergedMetadata(wanted, existing);
  const added = subjects.filter((subject) => missing.includes(subjectText(subject)));
  const object = {
    ...existing,
    metadata,
    ...(isChanged ? { subjects: removesExtra ? subjects : [...before, ...added] } : {}),
  } as KubernetesObject;
  return { operation: isChanged || !isSame ? 'update' : undefined, object, changes };
}

/** The labels and annotations of both objects. If both have a key, the existing object's value counts. */
function mergedMetadata(wanted: Pick<ClusterRole, 'metadata'>, existing: Pick<ClusterRole, 'metadata'>) {
  const fields = ['labels', 'annotations'] as const;
  const added = fields.filter((field) =>
    Object.keys(wanted.metadata[field] ?? {}).some((key) => !Object.hasOwn(existing.metadata[field] ?? {}, key)),
  );
  const merged = added.map((field) => [field, { ...wanted.metadata[field], ...existing.metadata[field] }]);
  return { metadata: { ...existing.metadata, ...Object.fromEntries(merged) }, isSame: added.length === 0 };
}

const ruleText = ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: PolicyRule): string =>
  `{Verbs:${goValue(verbs)} APIGroups:${goValue(apiGroups ?? [])} Resources:${goValue(resources ?? [])} ResourceNames:${goValue(resourceNames ?? [])} NonResourceURLs:${goValue(nonResourceURLs ?? [])}}`;

const subjectText = ({ kind, apiGroup = '', name, namespace = '' }: Subject): string =>
  `{Kind:${kind} APIGroup:${apiGroup} Name:${name} Namespace:${namespace}}`;
