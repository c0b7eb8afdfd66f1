import type { PolicyRule, Role, RoleRef } from '../../../kubernetes/api/index.ts';
import type { AuthorizationAttributes, AuthorizationDecision, Authorize, UserInfo } from '../attributes.ts';
import { systemMasters } from '../well-known-users.ts';
import type { NodeAuthorizer } from './node-authorizer.ts';
import { type Grant, isInScope, type RbacAuthorizer, type RbacSources } from './rbac.ts';
import { ruleAllows } from './rule-allows.ts';

/** Codes for the reason of a decision, for translation. */
export type ExplanationReason =
  'SuperUser' | 'NodeAuthorizer' | 'RuleAllows' | 'NodeRefuses' | 'NoBinding' | 'NoRule' | 'Near' | 'RoleMissing';

/** The one difference between a user's rule and the rule that they need. */
export type NearReason =
  'OtherVerb' | 'OtherNamespace' | 'OtherGroup' | 'OtherResource' | 'OtherSubresource' | 'OtherName' | 'RoleMissing';

/** A binding of the user, with the rule in its role that matters. */
export interface ExplainedGrant {
  readonly binding: { readonly kind: string; readonly name: string; readonly namespace?: string };
  readonly role: { readonly kind: string; readonly name: string; readonly namespace?: string };
  readonly subject: { readonly kind: string; readonly name: string; readonly namespace?: string };
  /** The index in the role's rules. Missing if the role does not exist. */
  readonly ruleIndex?: number;
  readonly rule?: PolicyRule;
  readonly differs?: NearReason;
}

/** A role that allows the request. The user has no binding for it. */
export interface HelpfulRole {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
  readonly rule: PolicyRule;
}

/** The full explanation of a decision. */
export interface AccessExplanation {
  readonly decision: AuthorizationDecision;
  /** Missing if nobody allowed the request. */
  readonly decidedBy?: 'superuser' | 'Node' | 'RBAC';
  readonly reasonCode: ExplanationReason;
  readonly allowedBy: readonly ExplainedGrant[];
  readonly near: readonly ExplainedGrant[];
  readonly helpfulRoles: readonly HelpfulRole[];
}

/** Each list in an answer has at most this many items. */
const shownMax = 10;
/** '*' counts as much as this many single items. */
const everything = 1000;

/** Where the explanation finds its facts. */
export interface ExplanationSources {
  readonly rbac: RbacAuthorizer;
  readonly node: NodeAuthorizer;
  readonly roles: RbacSources['roles'];
  readonly clusterRoles: RbacSources['clusterRoles'];
  readonly authorize: Authorize;
}

/** Explains why a user may or may not do something. It reads every role, so don't call it for every request. */
export function explainAccess(
  sources: ExplanationSources,
  user: UserInfo,
  attributes: AuthorizationAttributes,
): AccessExplanation {
  const decision = sources.authorize(user, attributes);
  const grants = sources.rbac.grantsOf(user);
  const allowedBy = grants
    .flatMap((grant) => (isInScope(grant, attributes) ? allowingRules(grant, attributes) : []))
    .slice(0, shownMax);
  if (decision.allowed) {
    if (user.groups.includes(systemMasters))
      return { decision, decidedBy: 'superuser', reasonCode: 'SuperUser', allowedBy, near: [], helpfulRoles: [] };
    const byNode = sources.node.authorize(user, attributes)?.allowed === true;
    return {
      decision,
      decidedBy: byNode ? 'Node' : 'RBAC',
      reasonCode: byNode ? 'NodeAuthorizer' : 'RuleAllows',
      allowedBy,
      near: [],
      helpfulRoles: [],
    };
  }
  const near = grants
    .flatMap((grant) => nearRules(grant, attributes))
    .sort((a, b) => closeness(a) - closeness(b))
    .slice(0, shownMax);
  const refusedByNode = (sources.node.authorize(user, attributes)?.reason ?? '') !== '';
  return {
    decision,
    reasonCode: refusedByNode ? 'NodeRefuses' : refusalCode(grants, near, attributes),
    allowedBy: [],
    near,
    helpfulRoles: helpfulRoles(sources, attributes),
  };
}

function refusalCode(
  grants: readonly Grant[],
  near: readonly ExplainedGrant[],
  attributes: AuthorizationAttributes,
): ExplanationReason {
  if (near.some(({ differs }) => differs === 'RoleMissing')) return 'RoleMissing';
  if (near.length > 0) return 'Near';
  return grants.some((grant) => isInScope(grant, attributes) && !grant.binding.metadata.name.startsWith('system:'))
    ? 'NoRule'
    : 'NoBinding';
}

function allowingRules(grant: Grant, attributes: AuthorizationAttributes): readonly ExplainedGrant[] {
  return grant.rules.flatMap((rule, ruleIndex) =>
    ruleAllows(rule, attributes) ? [{ ...namesOf(grant), ruleIndex, rule }] : [],
  );
}

/** The rules of a grant that would allow the request with one change. */
function nearRules(grant: Grant, attributes: AuthorizationAttributes): readonly ExplainedGrant[] {
  if (grant.error !== undefined)
    return isInScope(grant, attributes) ? [{ ...namesOf(grant), differs: 'RoleMissing' }] : [];
  return grant.rules.flatMap((rule, ruleIndex) => {
    const differs = isInScope(grant, attributes)
      ? difference(rule, attributes)
      : attributes.path === undefined && ruleAllows(rule, attributes)
        ? 'OtherNamespace'
        : undefined;
    return differs === undefined ? [] : [{ ...namesOf(grant), ruleIndex, rule, differs }];
  });
}

/** What must change in the rule so that it allows the request. Undefined if more than one thing must. */
function difference(rule: PolicyRule, attributes: AuthorizationAttributes): NearReason | undefined {
  if (ruleAllows({ ...rule, verbs: [attributes.verb] }, attributes)) return 'OtherVerb';
  if (attributes.path !== undefined) return undefined;
  const { group = '', resource = '', subresource = '' } = attributes;
  if (
    rule.resourceNames !== undefined &&
    rule.resourceNames.length > 0 &&
    ruleAllows({ ...rule, resourceNames: [] }, attributes)
  )
    return 'OtherName';
  if ((rule.resources ?? []).length === 0) return undefined;
  if (ruleAllows({ ...rule, apiGroups: [group] }, attributes)) return 'OtherGroup';
  const whole = subresource === '' ? resource : `${resource}/${subresource}`;
  if (!ruleAllows({ ...rule, resources: [whole] }, attributes)) return undefined;
  return (rule.resources ?? []).some((each) => each.split('/')[0] === resource) ? 'OtherSubresource' : 'OtherResource';
}

const reasonsByCloseness: readonly NearReason[] = [
  'RoleMissing',
  'OtherNamespace',
  'OtherName',
  'OtherVerb',
  'OtherSubresource',
  'OtherGroup',
  'OtherResource',
];

function closeness({ differs }: ExplainedGrant): number {
  return differs === undefined ? reasonsByCloseness.length : reasonsByCloseness.indexOf(differs);
}

function namesOf({ namespace, binding, subject }: Grant): Pick<ExplainedGrant, 'binding' | 'role' | 'subject'> {
  const where = namespace === undefined ? {} : { namespace };
  const { kind, name, namespace: own } = subject;
  return {
    binding: {
      kind: namespace === undefined ? 'ClusterRoleBinding' : 'RoleBinding',
      name: binding.metadata.name,
      ...where,
    },
    role: roleName(binding.roleRef, namespace),
    subject: { kind, name, ...(kind !== 'ServiceAccount' ? {} : { namespace: own || namespace || '' }) },
  };
}

function roleName({ kind, name }: RoleRef, namespace: string | undefined): ExplainedGrant['role'] {
  return { kind, name, ...(kind === 'Role' && namespace !== undefined ? { namespace } : {}) };
}

/** Roles with few rights come first, roles of components last. */
function helpfulRoles(
  { roles, clusterRoles }: ExplanationSources,
  attributes: AuthorizationAttributes,
): readonly HelpfulRole[] {
  const { namespace = '', path } = attributes;
  const candidates: { readonly role: HelpfulRole; readonly size: number }[] = [];
  const consider = ({ metadata, rules = [] }: Role, kind: 'Role' | 'ClusterRole') => {
    const rule = rules.find((each) => ruleAllows(each, attributes));
    if (rule === undefined) return;
    const role = {
      kind,
      name: metadata.name,
      ...(metadata.namespace === undefined ? {} : { namespace: metadata.namespace }),
      rule,
    };
    candidates.push({ role, size: rules.reduce((sum, each) => sum + sizeOf(each), 0) });
  };
  if (path === undefined && namespace !== '')
    for (const role of roles.objects.list({ namespace })) consider(role as Role, 'Role');
  for (const role of clusterRoles.objects.list({})) consider(role as Role, 'ClusterRole');
  // Roles of components come last: people should not get them, and there are so many that edit and admin would not be
  // shown.
  const isSystem = (name: string) => Number(name.startsWith('system:'));
  return candidates
    .sort(
      (a, b) =>
        isSystem(a.role.name) - isSystem(b.role.name) || a.size - b.size || (a.role.name < b.role.name ? -1 : 1),
    )
    .slice(0, shownMax)
    .map(({ role }) => role);
}

/** A rough estimate of how much a rule allows. */
function sizeOf({
  verbs,
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
}: PolicyRule): number {
  const count = (items: readonly string[]) => (items.includes('*') ? everything : items.length);
  return (
    (count(verbs) * (count(nonResourceURLs) + count(apiGroups) * count(resources))) / (resourceNames.length > 0 ? 2 : 1)
  );
}
