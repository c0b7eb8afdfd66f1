// Who asks, and for what: all that authorization, flow control and audit know of a request.

/** The user that makes a request. Kubernetes: authentication/user.Info. */
export interface UserInfo {
  readonly name: string;
  readonly uid?: string;
  readonly groups: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

/** A question to the authorizers. A request is one, and reviews ask about requests that nobody has made. */
export interface AuthorizationAttributes {
  /** For paths that are not resources, this is the HTTP method in lower case. */
  readonly verb: string;
  readonly group?: string;
  readonly resource?: string;
  readonly subresource?: string | undefined;
  readonly namespace?: string;
  readonly name?: string;
  /** Only for requests that are not for resources, for example /healthz. */
  readonly path?: string | undefined;
  /** Only for list, watch and deletecollection. */
  readonly fieldSelector?: string | undefined;
}

export interface AuthorizationDecision {
  readonly allowed: boolean;
  readonly reason: string;
}

/** Asks the authorizers. */
export type Authorize = (user: UserInfo, attributes: AuthorizationAttributes) => AuthorizationDecision;

/** The part of a request that its URL says. What it does not say is ''. Kubernetes: request.RequestInfo. */
export interface RequestInfo extends AuthorizationAttributes {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
  /** The whole path, if the request came over HTTP. */
  readonly urlPath?: string;
}
