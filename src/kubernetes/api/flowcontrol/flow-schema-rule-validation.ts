import {
  byRule,
  type Check,
  each,
  fields,
  needed,
  optional,
  validateDnsLabel,
  validateDnsSubdomain,
  validateFields,
  wildcardAlone,
} from '../field-checks.ts';
import { type FieldError, forbidden, invalid, notSupported, required } from '../field-error.ts';
import { dns1123LabelErrors } from '../names.ts';
import type {
  FlowcontrolV1Subject,
  NonResourcePolicyRule,
  PolicyRulesWithSubjects,
  ResourcePolicyRule,
  ServiceAccountSubject,
} from '../types.ts';

const verbs = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'proxy', 'update', 'watch'];
const subjectKinds: readonly string[] = ['Group', 'ServiceAccount', 'User'];

/** Kubernetes: flowcontrol validation, ValidateFlowSchemaPolicyRulesWithSubjects. */
export function validateRulesWithSubjects(rule: PolicyRulesWithSubjects, path: string, errors: FieldError[]): void {
  validateFields(rule, path, errors, {
    subjects: needed(each(validateSubject), 'subjects must contain at least one value'),
  });
  if (!rule.resourceRules?.length && !rule.nonResourceRules?.length) {
    errors.push(required(path, 'at least one of resourceRules and nonResourceRules has to be non-empty'));
  }
  validateFields(rule, path, errors, {
    resourceRules: each(validateResourceRule),
    nonResourceRules: each(validateNonResourceRule),
  });
}

const subjectFields = [
  ['ServiceAccount', 'serviceAccount'],
  ['User', 'user'],
  ['Group', 'group'],
] as const;

/** Kubernetes: flowcontrol validation, ValidateFlowSchemaSubject. */
function validateSubject(subject: FlowcontrolV1Subject, path: string, errors: FieldError[]): void {
  const own = subjectFields.find(([kind]) => kind === subject.kind);
  if (own === undefined) {
    errors.push(notSupported(`${path}.kind`, subject.kind ?? '', subjectKinds));
    return;
  }
  const [kind, field] = own;
  if (subject[field] === undefined)
    errors.push(required(`${path}.${field}`, `${field} is required when subject kind is '${kind}'`));
  else if (subject.serviceAccount !== undefined && kind === 'ServiceAccount')
    validateServiceAccount(subject.serviceAccount, `${path}.serviceAccount`, errors);
  else if (!subject[field].name) errors.push(required(`${path}.${field}.name`));
  for (const [otherKind, other] of subjectFields) {
    if (otherKind !== kind && subject[other] !== undefined) {
      errors.push(forbidden(`${path}.${other}`, `${other} is forbidden when subject kind is not '${otherKind}'`));
    }
  }
}

function validateServiceAccount(account: ServiceAccountSubject, path: string, errors: FieldError[]): void {
  if (account.name !== '*') validateFields(account, path, errors, { name: needed(validateDnsSubdomain) });
  validateFields(account, path, errors, {
    namespace: needed(validateDnsLabel, 'must specify namespace for service account'),
  });
}

/** The list is only '*', or it passes the check. */
function wildcardOr(what: string, check: Check<readonly string[]>): Check<readonly string[]> {
  return (items, path, errors) => (items.includes('*') ? wildcardAlone(what) : check)(items, path, errors);
}

const validateVerbs = needed(
  wildcardOr('verbs', (named, path, errors) => {
    if (!named.every((verb) => verbs.includes(verb))) errors.push(notSupported(path, named, verbs));
  }),
  'verbs must contain at least one value',
);

/** Kubernetes: flowcontrol validation, ValidateFlowSchemaResourcePolicyRule. */
function validateResourceRule(rule: ResourcePolicyRule, path: string, errors: FieldError[]): void {
  const validateNamespaces = wildcardOr('namespaces', each(byRule(namespaceErrors, '')));
  validateFields(rule, path, errors, {
    verbs: validateVerbs,
    apiGroups: needed(wildcardAlone('api groups'), 'resource rules must supply at least one api group'),
    resources: needed(wildcardAlone('resources'), 'resource rules must supply at least one resource'),
    namespaces:
      rule.clusterScope === true
        ? optional(validateNamespaces)
        : needed(validateNamespaces, 'resource rules that are not cluster scoped must supply at least one namespace'),
  });
}

function namespaceErrors(name: string): readonly string[] {
  return dns1123LabelErrors(name).map((text) => `each member of this list must be '*' or a DNS-1123 label; ${text}`);
}

/** Kubernetes: flowcontrol validation, ValidateFlowSchemaNonResourcePolicyRule. */
const validateNonResourceRule = fields<NonResourcePolicyRule>({
  verbs: validateVerbs,
  nonResourceURLs: needed(
    wildcardOr('non-resource URLs', each(validateUrl)),
    'nonResourceURLs must contain at least one value',
  ),
});

function validateUrl(url: string, path: string, errors: FieldError[]): void {
  const problem = urlProblem(url);
  if (problem !== undefined) errors.push(invalid(path, url, problem));
}

/** Kubernetes: flowcontrol validation, ValidateNonResourceURLPath. */
function urlProblem(path: string): string | undefined {
  if (path === '') return 'must not be empty';
  if (path === '/') return undefined;
  if (!path.startsWith('/')) return 'must start with slash';
  if (path.includes(' ')) return 'must not contain white-space';
  if (path.includes('//')) return 'must not contain double slash';
  const wildcards = path.split('*').length - 1;
  return wildcards > 1 || (wildcards === 1 && !path.endsWith('/*'))
    ? 'wildcard can only do suffix matching'
    : undefined;
}
