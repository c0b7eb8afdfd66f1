/** Where a user's name or groups come from: a claim with a prefix, or an expression. */
export interface PrefixedClaimOrExpression {
  readonly claim?: string;
  readonly prefix?: string;
  readonly expression?: string;
}

/** A token issuer. Kubernetes: apiserver.config.k8s.io/v1, JWTAuthenticator. */
export interface JwtAuthenticatorConfiguration {
  readonly issuer: {
    readonly url: string;
    /** The URL of the issuer's discovery document, if it is not below the issuer's URL. */
    readonly discoveryURL?: string;
    /** The authorities (PEM) that may sign the issuer's certificate. */
    readonly certificateAuthority?: string;
    readonly audiences: readonly string[];
    readonly audienceMatchPolicy?: string;
    readonly egressSelectorType?: string;
  };
  readonly claimValidationRules?: readonly {
    readonly claim?: string;
    readonly requiredValue?: string;
    readonly expression?: string;
    readonly message?: string;
  }[];
  readonly claimMappings: {
    readonly username: PrefixedClaimOrExpression;
    readonly groups?: PrefixedClaimOrExpression;
    readonly uid?: { readonly claim?: string; readonly expression?: string };
    readonly extra?: readonly { readonly key: string; readonly valueExpression: string }[];
  };
  readonly userValidationRules?: readonly { readonly expression: string; readonly message?: string }[];
}

/** The content of the file for --authentication-config. */
export interface AuthenticationConfiguration {
  readonly jwt: readonly JwtAuthenticatorConfiguration[];
}

/** The expected fields and their types: 'text' is a string, [x] is a list of x. */
type Shape = 'text' | readonly [Shape] | { readonly [field: string]: Shape };

const mapping: Shape = { claim: 'text', prefix: 'text', expression: 'text' };
const shape: Shape = {
  apiVersion: 'text',
  kind: 'text',
  jwt: [
    {
      issuer: {
        url: 'text',
        discoveryURL: 'text',
        certificateAuthority: 'text',
        audiences: ['text'],
        audienceMatchPolicy: 'text',
        egressSelectorType: 'text',
      },
      claimValidationRules: [{ claim: 'text', requiredValue: 'text', expression: 'text', message: 'text' }],
      claimMappings: {
        username: mapping,
        groups: mapping,
        uid: { claim: 'text', expression: 'text' },
        extra: [{ key: 'text', valueExpression: 'text' }],
      },
      userValidationRules: [{ expression: 'text', message: 'text' }],
    },
  ],
};

/** Checks the fields of a parsed configuration file, but not their values. Throws an Error. */
export function readAuthenticationConfiguration(parsed: unknown): AuthenticationConfiguration {
  const { apiVersion, kind } = (typeof parsed === 'object' && parsed !== null ? parsed : {}) as Readonly<
    Record<string, unknown>
  >;
  if (
    kind !== 'AuthenticationConfiguration' ||
    !/^apiserver\.config\.k8s\.io\/v1(?:beta1|alpha1)?$/.test(String(apiVersion))
  ) {
    throw new Error(
      `expected AuthenticationConfiguration of apiserver.config.k8s.io/v1, got ${JSON.stringify(kind ?? '')} of ${JSON.stringify(apiVersion ?? '')}`,
    );
  }
  const problems: string[] = [];
  check(parsed, shape, '', problems);
  if (problems.length > 0) throw new Error(`strict decoding error: ${problems.join(', ')}`);
  const { jwt } = parsed as { readonly jwt?: readonly JwtAuthenticatorConfiguration[] | null };
  // Missing fields become empty values, as in Go.
  return {
    jwt: (jwt ?? []).map(({ issuer, claimMappings, ...rest }) => ({
      ...rest,
      issuer: { ...issuer, url: issuer?.url ?? '', audiences: issuer?.audiences ?? [] },
      claimMappings: { ...claimMappings, username: claimMappings?.username ?? {} },
    })),
  };
}

function check(value: unknown, shape: Shape, path: string, problems: string[]): void {
  if (value === null || value === undefined) return;
  if (shape === 'text') {
    if (typeof value !== 'string') problems.push(`${path} is no string`);
  } else if (Array.isArray(shape)) {
    if (Array.isArray(value))
      value.forEach((item, index) => check(item, shape[0] as Shape, `${path}[${index}]`, problems));
    else problems.push(`${path} is not a list`);
  } else if (typeof value !== 'object' || Array.isArray(value)) {
    problems.push(`${path} is not an object`);
  } else {
    for (const [field, item] of Object.entries(value)) {
      const at = path === '' ? field : `${path}.${field}`;
      if (Object.hasOwn(shape, field))
        check(item, (shape as Readonly<Record<string, Shape>>)[field] as Shape, at, problems);
      else problems.push(`unknown field ${JSON.stringify(at)}`);
    }
  }
}
