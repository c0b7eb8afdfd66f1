export { type Authenticated, forServerOnly, type NotAuthenticated, type TokenAuthenticator } from './authenticator.ts';
export { bootstrapTokenUser } from './bootstrap-token.ts';
export { type Impersonated, Impersonator } from './impersonation.ts';
export { labelLastUse } from './token-last-use.ts';
export {
  legacyIssuer,
  type ObjectClaim,
  type PrivateClaims,
  ServiceAccountAuthenticator,
} from './service-account-token.ts';
export {
  type AuthenticationConfiguration,
  JwtAuthenticator,
  readAuthenticationConfiguration,
  validateAuthenticationConfiguration,
} from './oidc/index.ts';
export { parseTokenFile } from './static-token.ts';
export { TokenChain } from './token-chain.ts';
export { type CompactToken, parseCompactToken } from './parse-jwt.ts';
export type {
  JsonWebKey,
  JsonWebSignatures,
  SignatureVerdict,
  TokenClaims,
  TokenSigner,
} from './token-signer-types.ts';
