import { defineResource, statusSubresource } from '../define-resource.ts';
import { immutableFieldText, must, needed, validateFields } from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { compareQuantities, isQuantity, parseQuantity } from '../quantity.ts';
import { withoutStatus, withSpecOf, withStatusOf } from '../strategy-parts.ts';
import type {
  ResourceQuota,
  ResourceQuotaSpec,
  ResourceQuotaStatus,
  ScopedResourceSelectorRequirement,
} from '../types.ts';
import { withFields } from '../with-fields.ts';
import { validateResourceQuantity } from './pod-spec/resource-validation.ts';
import { defaultResourceList, type ResourceList } from './pod-spec/resource-defaults.ts';
import { isStandardQuotaResource, validateQuotaResourceName } from './resource-names.ts';

/** Kubernetes: pkg/registry/core/resourcequota. */
export const resourceQuotas = defineResource<ResourceQuota>({
  group: '',
  resource: 'resourcequotas',
  kind: 'ResourceQuota',
  namespaced: true,
  shortNames: ['quota'],
  subresources: [statusSubresource('ResourceQuota')],
  columns: [
    nameColumn,
    column('Request', 'string', 'Used and allowed amounts, except for limits.', (quota) =>
      usedText(quota.status, false),
    ),
    column('Limit', 'string', 'Used and allowed amounts for limits.', (quota) => usedText(quota.status, true)),
    ageColumn,
  ],
  strategy: {
    defaults: defaultQuota,
    prepareForCreate: (quota) => ({ ...withoutStatus(quota), status: {} }),
    prepareForUpdate: withStatusOf,
    validateCreate(quota) {
      const errors = validateObjectMeta(quota.metadata, true, nameIsDnsSubdomain);
      validateSpec(quota.spec ?? {}, errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.spec === old.spec) return errors;
      validateSpec(next.spec ?? {}, errors);
      const before = new Set(old.spec?.scopes);
      const after = new Set(next.spec?.scopes);
      if (before.size !== after.size || [...before].some((scope) => !after.has(scope))) {
        errors.push(invalid('spec.scopes', next.spec.scopes ?? null, immutableFieldText));
      }
      return errors;
    },
    prepareForStatusUpdate: withSpecOf,
    validateStatusUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (!next.metadata.resourceVersion) errors.push(required('resourceVersion'));
      for (const list of ['hard', 'used'] as const) validateAmounts(next.status?.[list], `status.${list}`, errors);
      return errors;
    },
    warnings: quotaWarnings,
  },
});

function defaultQuota(quota: ResourceQuota): ResourceQuota {
  const { spec = {}, status } = quota;
  const canonical = (list: ResourceList | undefined) => list && defaultResourceList(list);
  return withFields(quota, {
    spec: withFields(spec, { hard: canonical(spec.hard) }),
    status: status && withFields(status, { hard: canonical(status.hard), used: canonical(status.used) }),
  });
}

/** Kubernetes: core validation, ValidateResourceQuotaSpec. */
function validateSpec(spec: ResourceQuotaSpec, errors: FieldError[]): void {
  validateAmounts(spec.hard, 'spec.hard', errors);
  const hard = Object.keys(spec.hard ?? {}).sort();
  const { scopes = [] } = spec;
  for (const scope of scopes) {
    if (!allScopes.has(scope)) errors.push(invalid('spec.scopes', scopes, 'unsupported scope'));
    for (const name of hard) {
      if (isStandardQuotaResource(name) && !fitsScope(scope, name))
        errors.push(invalid('spec.scopes', scopes, 'unsupported scope applied to resource'));
    }
  }
  validatePairs(scopes, 'spec.scopes', scopes, errors);
  if (spec.scopeSelector) validateScopeSelector(spec, hard, errors);
}

function validateAmounts(list: ResourceList | undefined, path: string, errors: FieldError[]): void {
  for (const [name, text] of Object.entries(list ?? {})) {
    validateQuotaResourceName(name, `${path}[${name}]`, errors);
    validateResourceQuantity(name, text, `${path}[${name}]`, errors);
  }
}

const podResources = new Set([
  'pods',
  'cpu',
  'memory',
  'limits.cpu',
  'limits.memory',
  'requests.cpu',
  'requests.memory',
]);
const bestEffortResources = new Set(['pods']);
const claimResources = new Set(['persistentvolumeclaims', 'requests.storage']);

/** The resources that each scope can limit. Kubernetes: core helper, IsResourceQuotaScopeValidForResource. */
const allScopes: ReadonlyMap<string, ReadonlySet<string>> = new Map([
  ['Terminating', podResources],
  ['NotTerminating', podResources],
  ['NotBestEffort', podResources],
  ['PriorityClass', podResources],
  ['CrossNamespacePodAffinity', podResources],
  ['BestEffort', bestEffortResources],
  ['VolumeAttributesClass', claimResources],
]);

function fitsScope(scope: string, name: string): boolean {
  return allScopes.get(scope)?.has(name) ?? true;
}

/** Kubernetes: core validation, validateScopedResourceSelectorRequirement. */
function validateScopeSelector(spec: ResourceQuotaSpec, hard: readonly string[], errors: FieldError[]): void {
  const path = 'spec.scopeSelector.matchExpressions';
  const expressions = spec.scopeSelector?.matchExpressions ?? [];
  for (const expression of expressions) {
    const scope = expression.scopeName ?? '';
    if (!allScopes.has(scope)) errors.push(invalid(`${path}.scopeName`, scope, 'unsupported scope'));
    for (const name of hard) {
      if (isStandardQuotaResource(name) && !fitsScope(scope, name))
        errors.push(invalid(path, spec.scopeSelector, 'unsupported scope applied to resource'));
    }
    validateOperator(expression, path, errors);
  }
  validatePairs(
    expressions.map((expression) => expression.scopeName),
    path,
    spec.scopes ?? null,
    errors,
  );
}

const existsOnly = new Set([
  'BestEffort',
  'NotBestEffort',
  'Terminating',
  'NotTerminating',
  'CrossNamespacePodAffinity',
]);
const existsOnlyText =
  "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";

function validateOperator(requirement: ScopedResourceSelectorRequirement, path: string, errors: FieldError[]): void {
  const { scopeName, operator = '' } = requirement;
  if (existsOnly.has(scopeName) && operator !== 'Exists')
    errors.push(invalid(`${path}.operator`, operator, existsOnlyText));
  if (operator === 'In' || operator === 'NotIn') {
    const text = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector";
    validateFields(requirement, path, errors, { values: needed(undefined, text) });
  } else if (operator === 'Exists' || operator === 'DoesNotExist') {
    const text = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector";
    validateFields(requirement, path, errors, { values: must((values) => values.length === 0, text) });
  } else errors.push(invalid(`${path}.operator`, operator, 'not a valid selector operator'));
}

function validatePairs(scopes: readonly string[], path: string, value: unknown, errors: FieldError[]): void {
  for (const [one, other] of [
    ['BestEffort', 'NotBestEffort'],
    ['Terminating', 'NotTerminating'],
  ] as const) {
    if (scopes.includes(one) && scopes.includes(other)) errors.push(invalid(path, value, 'conflicting scopes'));
  }
}

/** Kubernetes: resourcequotaStrategy.WarningsOnCreate. */
function quotaWarnings(quota: ResourceQuota): readonly string[] {
  const hard = quota.spec?.hard ?? {};
  const warnings: string[] = [];
  for (const name of ['cpu', 'memory', 'storage', 'ephemeral-storage']) {
    const hasPlainName = name === 'cpu' || name === 'memory';
    const requestName = hard[`requests.${name}`] === undefined && hasPlainName ? name : `requests.${name}`;
    const request = hard[requestName];
    const limit = hard[`limits.${name}`];
    if (request === undefined || limit === undefined || !isQuantity(request) || !isQuantity(limit)) continue;
    if (compareQuantities(parseQuantity(request), parseQuantity(limit)) > 0) {
      warnings.push(`ResourceQuota ${requestName} (${request}) should be less than limits.${name} (${limit})`);
    }
  }
  return warnings;
}

/** Kubernetes: printers, printResourceQuota. */
function usedText(status: ResourceQuotaStatus | undefined, ofLimits: boolean): string {
  const names = Object.keys(status?.hard ?? {})
    .sort()
    .filter((name) => name.startsWith('limits.') === ofLimits);
  return names.map((name) => `${name}: ${status?.used?.[name] ?? '0'}/${status?.hard?.[name] ?? '0'}`).join(', ');
}
