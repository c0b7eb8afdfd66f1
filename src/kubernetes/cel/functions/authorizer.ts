import { dns1123LabelErrors, dns1123SubdomainErrors } from '../../api/index.ts';
import { authorizerType, resourceCheckType } from '../policy-types.ts';
import { type CelType, objectType } from '../types.ts';
import { CelError, CelOpaque, noSuchOverload, type Value, type CelFunction } from '../values/value.ts';

const pathCheckType = objectType('kubernetes.authorization.PathCheck');
const groupCheckType = objectType('kubernetes.authorization.GroupCheck');
const decisionType = objectType('kubernetes.authorization.Decision');

/** The question that an expression asks an authorizer. Kubernetes: authorizer.AttributesRecord. */
export interface AuthorizationQuestion {
  /** undefined means the user of the request. */
  readonly serviceAccount: { readonly namespace: string; readonly name: string } | undefined;
  readonly verb: string;
  /** For URLs that are not resources. The fields below are '' then. */
  readonly path: string | undefined;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  readonly fieldSelector: string;
  readonly labelSelector: string;
}

/** An authorizer's answer. */
export interface AuthorizationAnswer {
  readonly allowed: boolean;
  readonly reason: string;
  /** '' if no error occurred. */
  readonly error: string;
}

/** Answers a question synchronously. */
export type Authorize = (question: AuthorizationQuestion) => AuthorizationAnswer;

/** The resource of a request. */
export type RequestResource = Pick<AuthorizationQuestion, 'group' | 'resource' | 'subresource' | 'namespace' | 'name'>;

class CelAuthorizer extends CelOpaque {
  readonly authorize: Authorize;
  readonly question: AuthorizationQuestion;
  override readonly type: CelType;

  constructor(type: CelType, authorize: Authorize, question: AuthorizationQuestion) {
    super();
    this.type = type;
    this.authorize = authorize;
    this.question = question;
  }

  override equals(other: Value): Value {
    return other instanceof CelAuthorizer && other.type === this.type ? other === this : noSuchOverload;
  }

  with(type: CelType, change: Partial<AuthorizationQuestion>): CelAuthorizer {
    return new CelAuthorizer(type, this.authorize, { ...this.question, ...change });
  }
}

class CelDecision extends CelOpaque {
  override readonly type = decisionType;
  readonly answer: AuthorizationAnswer;

  constructor(answer: AuthorizationAnswer) {
    super();
    this.answer = answer;
  }

  override equals(other: Value): Value {
    return other instanceof CelDecision ? other.answer === this.answer : noSuchOverload;
  }
}

const nothing: AuthorizationQuestion = {
  serviceAccount: undefined,
  verb: '',
  path: undefined,
  group: '',
  resource: '',
  subresource: '',
  namespace: '',
  name: '',
  fieldSelector: '',
  labelSelector: '',
};

/** Creates the value of the variable `authorizer`. */
export function authorizerValue(authorize: Authorize): Value {
  return new CelAuthorizer(authorizerType, authorize, nothing);
}

/** Creates the value of authorizer.requestResource. */
export function requestResourceValue(authorize: Authorize, resource: RequestResource): Value {
  return new CelAuthorizer(resourceCheckType, authorize, { ...nothing, ...resource });
}

/** The authorizer's functions. Kubernetes: apiserver/pkg/cel/library/authz.go. */
export const authorizerFunctions: Readonly<Record<string, CelFunction>> = {
  path: step(authorizerType, pathCheckType, (path) =>
    path.trim() === '' ? new CelError('path must not be empty') : { path },
  ),
  group: step(authorizerType, groupCheckType, (group) => ({ group })),
  resource: step(groupCheckType, resourceCheckType, (resource) =>
    resource.trim() === '' ? new CelError('resource must not be empty') : { resource },
  ),
  subresource: step(resourceCheckType, resourceCheckType, (subresource) => ({ subresource })),
  namespace: step(resourceCheckType, resourceCheckType, (namespace) => ({ namespace })),
  name: step(resourceCheckType, resourceCheckType, (name) => ({ name })),
  fieldSelector: step(resourceCheckType, resourceCheckType, (fieldSelector) => ({ fieldSelector })),
  labelSelector: step(resourceCheckType, resourceCheckType, (labelSelector) => ({ labelSelector })),
  serviceAccount: ([authorizer, namespace, name]) => {
    if (
      !(authorizer instanceof CelAuthorizer) ||
      authorizer.type !== authorizerType ||
      typeof namespace !== 'string' ||
      typeof name !== 'string'
    )
      return undefined;
    if (dns1123SubdomainErrors(name).length > 0) return new CelError('Invalid service account name');
    if (dns1123LabelErrors(namespace).length > 0) return new CelError('Invalid service account namespace');
    return authorizer.with(authorizerType, { serviceAccount: { namespace, name } });
  },
  check: ([check, verb]) => {
    if (
      !(check instanceof CelAuthorizer) ||
      (check.type !== pathCheckType && check.type !== resourceCheckType) ||
      typeof verb !== 'string'
    )
      return undefined;
    return new CelDecision(check.authorize({ ...check.question, verb }));
  },
  allowed: ([decision]) => (decision instanceof CelDecision ? decision.answer.allowed : undefined),
  reason: ([decision]) => (decision instanceof CelDecision ? decision.answer.reason : undefined),
  errored: ([decision]) => (decision instanceof CelDecision ? decision.answer.error !== '' : undefined),
  error: ([decision]) => (decision instanceof CelDecision ? decision.answer.error : undefined),
};

function step(
  from: CelType,
  to: CelType,
  change: (text: string) => Partial<AuthorizationQuestion> | CelError,
): CelFunction {
  return ([check, text]) => {
    if (!(check instanceof CelAuthorizer) || check.type !== from || typeof text !== 'string') return undefined;
    const changed = change(text);
    return changed instanceof CelError ? changed : check.with(to, changed);
  };
}
