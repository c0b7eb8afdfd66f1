import type { UserInfo } from '../attributes.ts';

/** The user of a valid token. */
export interface Authenticated {
  readonly done: true;
  readonly user: UserInfo;
  /** The requested audiences for which the token is valid. */
  readonly audiences: readonly string[];
  /** A warning for the client. */
  readonly warning?: string;
  /** Annotations for the request's audit event. */
  readonly annotations?: Readonly<Record<string, string>>;
}

/** Why a token is refused, although the authenticator recognizes its kind. */
export interface NotAuthenticated {
  readonly done: false;
  readonly message: string;
  readonly annotations?: Readonly<Record<string, string>>;
}

/** An authenticator's answer. Undefined if the token is of another kind. */
export type TokenVerdict = Authenticated | NotAuthenticated | undefined;

/** Checks one kind of bearer tokens. Kubernetes: authenticator.Token. */
export interface TokenAuthenticator {
  /** The token must be valid for at least one of the audiences. Never rejects. */
  authenticate(token: string, audiences: readonly string[]): TokenVerdict | Promise<TokenVerdict>;
}

/** Tokens without audiences are valid only for the API server. Kubernetes: authenticator.WrapAudienceAgnosticToken. */
export function forServerOnly(
  serverAudiences: readonly string[],
  userOf: (token: string) => UserInfo | undefined,
): TokenAuthenticator {
  return {
    authenticate(token, audiences) {
      const shared = serverAudiences.filter((audience) => audiences.includes(audience));
      if (shared.length === 0) return undefined;
      const user = userOf(token);
      return user === undefined ? undefined : { done: true, user, audiences: shared };
    },
  };
}
