import { aggregateText } from '../../../base/index.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors, type StatusError } from '../../../kubernetes/api/index.ts';
import type { AuthorizationAttributes, Authorize, UserInfo } from '../attributes.ts';
import { newUnauthorizedRequest } from '../authorization/index.ts';
import {
  anonymousName,
  authenticatedGroup,
  nodePrefix,
  nodesGroup,
  serviceAccountUser,
  systemMasters,
  unauthenticatedGroup,
} from '../well-known-users.ts';

/** The user that a request acts as, and the right that allowed it. */
export interface Impersonated {
  readonly user: UserInfo;
  /** The verb of the constrained mode that allowed it, e.g. impersonate:user-info. Undefined for impersonate. */
  readonly constraint: string | undefined;
}

type Outcome = Impersonated | StatusError | undefined;

const authentication = 'authentication.k8s.io';
const nodeName = 'authentication.kubernetes.io/node-name';
/** For this many items, the right to all (*) is checked first. Kubernetes: manyAuthorizationChecksInLoop. */
const many = 4;
/** The last mode is remembered for at most this many users. Kubernetes: newModeIndexCache. */
const usersMax = 10_000;

interface Mode {
  /** '' is the old mode: the requestor may then do everything that the other user may. */
  readonly name: string;
  applies(wanted: UserInfo, requestor: UserInfo): boolean;
}

/** The most constrained mode comes first. Kubernetes: allImpersonationModes. */
const modes: readonly Mode[] = [
  {
    name: 'associated-node',
    applies: (wanted, requestor) => onlyName(wanted) && isAssociatedNode(requestor, wanted.name),
  },
  { name: 'arbitrary-node', applies: (wanted) => onlyName(wanted) && nodeOf(wanted.name) !== undefined },
  { name: 'serviceaccount', applies: (wanted) => onlyName(wanted) && accountOf(wanted.name) !== undefined },
  { name: 'user-info', applies: (wanted) => nodeOf(wanted.name) === undefined && accountOf(wanted.name) === undefined },
  { name: '', applies: () => true },
];

/** Decides which user may act as which other. Kubernetes: filters/impersonation, WithConstrainedImpersonation. */
export class Impersonator {
  private readonly authorize: Authorize;
  /** The last successful mode of each user. It is tried first, and if all fail, its error is reported. */
  private readonly lastMode = new Map<string, Mode>();

  constructor(authorize: Authorize) {
    this.authorize = authorize;
  }

  /** wanted is the user that the request names. attributes describe the request itself. Throws Forbidden. */
  impersonate(requestor: UserInfo, wanted: UserInfo, attributes: AuthorizationAttributes): Impersonated {
    const last = this.lastMode.get(requestor.name);
    let refusal: StatusError | undefined;
    for (const mode of last === undefined ? modes : [last, ...modes.filter((each) => each !== last)]) {
      const outcome = mode.applies(wanted, requestor) ? this.tryMode(mode, requestor, wanted, attributes) : undefined;
      if (outcome === undefined) continue;
      if (outcome instanceof Error) {
        refusal ??= outcome;
        continue;
      }
      if (mode !== last) {
        if (this.lastMode.size >= usersMax) this.lastMode.clear();
        this.lastMode.set(requestor.name, mode);
      }
      return outcome;
    }
    throw refusal as StatusError; // there is always a refusal, because the last mode applies to everybody
  }

  private tryMode(mode: Mode, requestor: UserInfo, wanted: UserInfo, attributes: AuthorizationAttributes): Outcome {
    const constrained = mode.name !== '';
    const verb = constrained ? `impersonate:${mode.name}` : 'impersonate';
    // This mode checks a right for all nodes. Of the token's details, only the keys matter.
    const asker: UserInfo =
      mode.name === 'associated-node'
        ? {
            ...requestor,
            extra: { 'authentication.kubernetes.io/associated-node-keys': Object.keys(requestor.extra ?? {}).sort() },
          }
        : requestor;
    const refuse = (asked: AuthorizationAttributes, why: string) => newUnauthorizedRequest(asker, asked, why);
    const check = (asked: AuthorizationAttributes): StatusError | undefined => {
      const decision = this.authorize(asker, asked);
      return decision.allowed ? undefined : refuse(asked, decision.reason);
    };
    const attempt: Attempt = { verb, constrained, check, refuse };
    const { asked, groups } = subjectOf(wanted, verb, mode.name);
    const { name, uid } = wanted;
    const refusal =
      (constrained ? check({ ...attributes, verb: `impersonate-on:${mode.name}:${attributes.verb}` }) : undefined) ??
      check(asked) ??
      (uid === undefined ? undefined : check({ verb, group: authentication, resource: 'uids', name: uid })) ??
      checkGroups(attempt, wanted) ??
      checkExtra(attempt, wanted);
    if (refusal !== undefined) return refusal;
    return {
      user: { ...wanted, groups: withBasicGroup(name, groups) },
      constraint: constrained ? verb : undefined,
    };
  }
}

/** The try of one mode. */
interface Attempt {
  readonly verb: string;
  readonly constrained: boolean;
  /** Returns the 403 error if the requestor may not do this. */
  readonly check: (asked: AuthorizationAttributes) => StatusError | undefined;
  readonly refuse: (asked: AuthorizationAttributes, why: string) => StatusError;
}

/** The right that is needed to act as this user, and the groups that the user gets. */
function subjectOf(
  wanted: UserInfo,
  verb: string,
  mode: string,
): { readonly asked: AuthorizationAttributes; readonly groups: readonly string[] } {
  const { name, groups } = wanted;
  const group = mode === '' ? '' : authentication;
  const account = accountOf(name);
  if (account !== undefined) {
    const [namespace, accountName] = account;
    return {
      asked: { verb, group, resource: 'serviceaccounts', namespace, name: accountName },
      groups: groups.length > 0 ? groups : serviceAccountUser(namespace, accountName).groups,
    };
  }
  const node = mode === '' ? undefined : nodeOf(name);
  if (node !== undefined)
    return {
      asked: { verb, group, resource: 'nodes', name: mode === 'associated-node' ? '*' : node },
      groups: [nodesGroup],
    };
  return { asked: { verb, group, resource: 'users', name }, groups };
}

function checkGroups({ verb, constrained, check, refuse }: Attempt, { groups }: UserInfo): StatusError | undefined {
  const asked = { verb, group: constrained ? authentication : '', resource: 'groups' };
  if (constrained && groups.includes('')) return refuse(asked, 'impersonating the empty string group is not allowed');
  if (constrained && groups.includes(systemMasters))
    return refuse({ ...asked, name: systemMasters }, 'impersonating the system:masters group is not allowed');
  if (constrained && groups.length >= many && check({ ...asked, name: '*' }) === undefined) return undefined;
  for (const name of groups) {
    const refusal = check({ ...asked, name });
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

function checkExtra({ verb, constrained, check, refuse }: Attempt, { extra = {} }: UserInfo): StatusError | undefined {
  const asked = { verb, group: authentication, resource: 'userextras' };
  const entries = Object.entries(extra);
  if (constrained) {
    const problem = entries.map(([key, values]) => extraProblem(key, values)).find((each) => each !== undefined);
    if (problem !== undefined) return refuse(asked, problem);
    const isLarge = entries.length >= many || entries.reduce((sum, [, values]) => sum + values.length, 0) >= many;
    if (isLarge && check({ ...asked, subresource: '*', name: '*' }) === undefined) return undefined;
  }
  for (const [subresource, values] of entries) {
    for (const name of values) {
      const refusal = check({ ...asked, subresource, name });
      if (refusal !== undefined) return refusal;
    }
  }
  return undefined;
}

/** Kubernetes: validateExtra. */
function extraProblem(key: string, values: readonly string[]): string | undefined {
  if (key === '') return 'impersonating the empty string key in extra is not allowed';
  const invalid = (value: string, why: string) => `extra.key: Invalid value: ${JSON.stringify(value)}: ${why}`;
  const wrongKey = (problems: readonly string[]) =>
    `impersonating an invalid key in extra is not allowed: ${aggregateText(problems)}`;
  const [host = '', ...rest] = key.split('/');
  const path = rest.join('/');
  if (host === '' || path === '')
    return wrongKey([invalid(key, 'must be a domain-prefixed path (such as "acme.io/foo")')]);
  const problems = dns1123SubdomainErrors(host).map((why) => invalid(host, why));
  if (!/^[A-Za-z0-9/\-._~%!$&'()*+,;=:]+$/.test(path))
    problems.push(invalid(path, `Invalid path (regex used for validation is '[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+')`));
  if (problems.length > 0) return wrongKey(problems);
  if (key !== key.toLowerCase())
    return `impersonating a non-lowercase key in extra is not allowed: ${JSON.stringify(key)}`;
  if (values.length === 0) return 'impersonating empty values in extra is not allowed';
  return values.includes('') ? 'impersonating the empty string value in extra is not allowed' : undefined;
}

function withBasicGroup(name: string, groups: readonly string[]): readonly string[] {
  const basic = name === anonymousName ? unauthenticatedGroup : authenticatedGroup;
  return groups.includes(basic) || groups.includes(unauthenticatedGroup) ? groups : [...groups, basic];
}

function onlyName({ uid, groups, extra = {} }: UserInfo): boolean {
  return uid === undefined && groups.length === 0 && Object.keys(extra).length === 0;
}

function nodeOf(userName: string): string | undefined {
  const name = userName.startsWith(nodePrefix) ? userName.slice(nodePrefix.length) : '';
  return dns1123SubdomainErrors(name).length === 0 ? name : undefined;
}

function isAssociatedNode({ name, extra }: UserInfo, wanted: string): boolean {
  const node = nodeOf(wanted);
  const known = extra?.[nodeName];
  return node !== undefined && accountOf(name) !== undefined && known?.length === 1 && known[0] === node;
}

/** The namespace and name of a service account, from its user name. Kubernetes: serviceaccount.SplitUsername. */
function accountOf(userName: string): readonly [namespace: string, name: string] | undefined {
  const [system, kind, namespace, name, ...more] = userName.split(':');
  if (
    system !== 'system' ||
    kind !== 'serviceaccount' ||
    more.length > 0 ||
    namespace === undefined ||
    name === undefined
  )
    return undefined;
  return dns1123LabelErrors(namespace).length === 0 && dns1123SubdomainErrors(name).length === 0
    ? [namespace, name]
    : undefined;
}
