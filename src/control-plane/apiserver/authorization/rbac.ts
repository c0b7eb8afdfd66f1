import { addTo, aggregateText, compareText } from '../../../base/index.ts';
import type {
  ClusterRole,
  ClusterRoleBinding,
  PolicyRule,
  Role,
  RoleBinding,
  RoleRef,
  Subject,
} from '../../../kubernetes/api/index.ts';
import type { AuthorizationAttributes, AuthorizationDecision, UserInfo } from '../attributes.ts';
import type { ResourceCache } from '../watchcache/index.ts';
import { systemMasters } from '../well-known-users.ts';
import { decisionKey, mayRemember } from './decision-key.ts';
import { ruleAllows } from './rule-allows.ts';

/** The caches that RBAC reads. */
export interface RbacSources {
  readonly roles: ResourceCache;
  readonly roleBindings: ResourceCache;
  readonly clusterRoles: ResourceCache;
  readonly clusterRoleBindings: ResourceCache;
}

/** The rules that a user gets from one binding. */
export interface Grant {
  /** Undefined for the whole cluster. */
  readonly namespace: string | undefined;
  readonly rules: readonly PolicyRule[];
  /** The text for the decision's reason. */
  readonly reason: string;
  readonly binding: ClusterRoleBinding | RoleBinding;
  /** The binding's first subject that matches the user. */
  readonly subject: Subject;
  /** Set if the role does not exist. Then there are no rules. */
  readonly error?: string;
}

const allowed: AuthorizationDecision = Object.freeze({ allowed: true, reason: '' });
const denied: AuthorizationDecision = Object.freeze({ allowed: false, reason: '' });
/** The limit for remembered decisions of all users together. */
const decisionsMax = 20_000;
/** The rules of at most this many users are remembered. */
const usersMax = 1000;
const userLengthMax = 10_000;

/** What is known about a user, until a role or binding changes. */
interface UserRules {
  readonly generation: number;
  readonly grants: readonly Grant[];
  readonly hasErrors: boolean;
  readonly decisions: Map<string, AuthorizationDecision>;
}

/** Role-based access control. Remembers decisions until a role or binding changes. Kubernetes: auth/authorizer/rbac. */
export class RbacAuthorizer {
  private readonly sources: RbacSources;
  private generation = 0;
  private decisionCount = 0;
  private bindings: BindingIndex | undefined;
  private readonly users = new WeakMap<UserInfo, UserRules>();
  /** The keys are name and groups, because each request over HTTPS has its own user object. */
  private readonly usersByName = new Map<string, UserRules>();

  constructor(sources: RbacSources) {
    this.sources = sources;
    const changed = () => {
      this.generation++;
    };
    for (const cache of [sources.roles, sources.roleBindings, sources.clusterRoles, sources.clusterRoleBindings])
      cache.onChange(changed);
  }

  authorize(user: UserInfo, attributes: AuthorizationAttributes): AuthorizationDecision {
    if (user.groups.includes(systemMasters)) return allowed;
    const { decisions } = this.rulesOf(user);
    // Few rules depend on an object's name. So the decision without the name is looked up first.
    const key = decisionKey(attributes);
    let decision = decisions.get(key);
    if (decision === undefined) {
      const { name: _name, ...withoutName } = attributes;
      decision = this.decide(user, withoutName);
      if (mayRemember(key)) {
        decisions.set(key, decision);
        if (++this.decisionCount > decisionsMax) this.forget();
      }
    }
    if (decision.allowed || attributes.name === undefined || attributes.name === '') return decision;
    return this.decide(user, attributes);
  }

  /** All grants of a user. Those for the whole cluster come first. */
  grantsOf(user: UserInfo): readonly Grant[] {
    return this.rulesOf(user).grants;
  }

  private decide(user: UserInfo, attributes: AuthorizationAttributes): AuthorizationDecision {
    for (const grant of this.rulesOf(user).grants) {
      if (isInScope(grant, attributes) && grant.rules.some((rule) => ruleAllows(rule, attributes)))
        return { allowed: true, reason: grant.reason };
    }
    return this.denied(user, attributes.namespace);
  }

  /** If a role does not exist, the reason says so. Kubernetes: authorizingVisitor, which collects errors. */
  private denied(user: UserInfo, namespace: string | undefined): AuthorizationDecision {
    const error = this.errorFor(user, namespace);
    return error === undefined ? denied : { allowed: false, reason: `RBAC: ${error}` };
  }

  /** Names the roles in the user's bindings that don't exist. Returns undefined if all exist. */
  errorFor(user: UserInfo, namespace: string | undefined): string | undefined {
    const { grants, hasErrors } = this.rulesOf(user);
    if (!hasErrors) return undefined;
    const errors = grants.flatMap((grant) =>
      grant.namespace === undefined || grant.namespace === namespace ? (grant.error ?? []) : [],
    );
    return errors.length === 0 ? undefined : aggregateText(errors);
  }

  /** Forgets everything about all users. It is computed again when needed. */
  private forget(): void {
    this.generation++;
    this.decisionCount = 0;
    this.usersByName.clear();
  }

  private rulesOf(user: UserInfo): UserRules {
    const known = this.users.get(user);
    if (known !== undefined && known.generation === this.generation) return known;
    const key = JSON.stringify([user.name, user.groups]);
    let rules = this.usersByName.get(key);
    if (rules === undefined || rules.generation !== this.generation) {
      if (this.usersByName.size >= usersMax) this.usersByName.clear();
      const grants = this.findGrants(user);
      rules = {
        generation: this.generation,
        grants,
        hasErrors: grants.some(({ error }) => error !== undefined),
        decisions: new Map(),
      };
      if (key.length <= userLengthMax) this.usersByName.set(key, rules);
    }
    this.users.set(user, rules);
    return rules;
  }

  /** Grants for the whole cluster come first. Within a scope, they are sorted by name. */
  private findGrants(user: UserInfo): readonly Grant[] {
    const { bySubject } = this.bindingIndex();
    const bindings = new Set<ClusterRoleBinding | RoleBinding>();
    for (const key of [`User ${user.name}`, ...user.groups.map((group) => `Group ${group}`)])
      for (const binding of bySubject.get(key) ?? []) bindings.add(binding);
    const grants: Grant[] = [];
    for (const binding of bindings) {
      const subject = (binding.subjects ?? []).find((each) => isUser(each, binding.metadata.namespace, user));
      if (subject !== undefined) grants.push(this.grantOf(binding, subject));
    }
    const placeOf = ({ namespace = '', binding }: Grant) => `${namespace}/${binding.metadata.name}`;
    return grants.sort((a, b) => compareText(placeOf(a), placeOf(b)));
  }

  private grantOf(binding: ClusterRoleBinding | RoleBinding, subject: Subject): Grant {
    const { roleRef } = binding;
    const { name, namespace } = binding.metadata;
    const role = this.roleOf(roleRef, namespace);
    const reason = `RBAC: allowed by ${namespace === undefined ? `ClusterRoleBinding "${name}"` : `RoleBinding "${name}/${namespace}"`} of ${roleRef.kind} "${roleRef.name}" to ${describeSubject(subject, namespace)}`;
    const error =
      role === undefined
        ? { error: `${roleRef.kind.toLowerCase()}.rbac.authorization.k8s.io "${roleRef.name}" not found` }
        : {};
    return { namespace, rules: role?.rules ?? [], reason, binding, subject, ...error };
  }

  private roleOf({ kind, name }: RoleRef, namespace: string | undefined): Role | ClusterRole | undefined {
    if (kind === 'ClusterRole')
      return this.sources.clusterRoles.objects.get('', name)?.object as ClusterRole | undefined;
    return namespace === undefined
      ? undefined
      : (this.sources.roles.objects.get(namespace, name)?.object as Role | undefined);
  }

  private bindingIndex(): BindingIndex {
    if (this.bindings !== undefined && this.bindings.generation === this.generation) return this.bindings;
    const bySubject = new Map<string, (ClusterRoleBinding | RoleBinding)[]>();
    const add = (binding: ClusterRoleBinding | RoleBinding) => {
      for (const subject of binding.subjects ?? [])
        addTo(bySubject, keyOfSubject(subject, binding.metadata.namespace), binding);
    };
    for (const binding of this.sources.clusterRoleBindings.objects.list({})) add(binding as ClusterRoleBinding);
    for (const binding of this.sources.roleBindings.objects.list({})) add(binding as RoleBinding);
    this.bindings = { generation: this.generation, bySubject };
    return this.bindings;
  }
}

/** A RoleBinding counts only for resources in its namespace. */
export function isInScope({ namespace }: Grant, attributes: AuthorizationAttributes): boolean {
  return namespace === undefined || (attributes.path === undefined && namespace === attributes.namespace);
}

/** The bindings, by subject. */
interface BindingIndex {
  readonly generation: number;
  readonly bySubject: ReadonlyMap<string, readonly (ClusterRoleBinding | RoleBinding)[]>;
}

function keyOfSubject(subject: Subject, bindingNamespace: string | undefined): string {
  return subject.kind === 'ServiceAccount'
    ? `User ${accountUserName(subject, bindingNamespace)}`
    : `${subject.kind} ${subject.name}`;
}

function accountUserName({ name, namespace }: Subject, bindingNamespace: string | undefined): string {
  return `system:serviceaccount:${namespace || bindingNamespace || ''}:${name}`;
}

/** Kubernetes: appliesToUser. */
function isUser(subject: Subject, bindingNamespace: string | undefined, user: UserInfo): boolean {
  if (subject.kind === 'User') return subject.name === user.name;
  if (subject.kind === 'Group') return user.groups.includes(subject.name);
  return (
    subject.kind === 'ServiceAccount' &&
    Boolean(subject.namespace || bindingNamespace) &&
    accountUserName(subject, bindingNamespace) === user.name
  );
}

/** Kubernetes: describeSubject. */
function describeSubject({ kind, name, namespace }: Subject, bindingNamespace: string | undefined): string {
  return `${kind} ${JSON.stringify(kind === 'ServiceAccount' ? `${name}/${namespace || bindingNamespace || ''}` : name)}`;
}
