/** The claims of a JSON Web Token. */
export type TokenClaims = Readonly<Record<string, unknown>>;

/** The result of a signature check. The message has the words of go-jose. */
export type SignatureVerdict =
  { readonly done: true; readonly claims: TokenClaims } | { readonly done: false; readonly message: string };

/** Signs and checks service account tokens. This is a port, because keys need the platform's cryptography. */
export interface TokenSigner {
  /** The claim iss, for example https://kubernetes.default.svc.cluster.local. */
  readonly issuer: string;
  /** Returns a signed JWT with exactly these claims. The signature may be computed later, when somebody reads it. */
  sign(claims: TokenClaims): string;
  /** Returns the claims if the signature is ours. Returns undefined if the token is not a JWT or has another issuer. */
  verify(token: string): SignatureVerdict | undefined;
}

/** A key for signatures, as in JSON Web Key Sets. RFC 7517. */
export interface JsonWebKey {
  readonly kty?: string;
  readonly kid?: string;
  readonly use?: string;
  readonly alg?: string;
  readonly [field: string]: unknown;
}

/** A port that checks the signatures of other issuers' JSON Web Tokens. RFC 7518. */
export interface JsonWebSignatures {
  /** True only if this key has signed exactly these bytes. False for algorithms without a public key (none, HS256). */
  verify(algorithm: string, key: JsonWebKey, signed: string, signature: Uint8Array): boolean;
}
