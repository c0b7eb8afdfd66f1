export {
  mayWriteApplications,
  type PortabilityRule,
  type PortabilityRules,
} from './admission/index.ts';
export type { Aggregator, BuiltInServer } from './aggregator/index.ts';
export { Auditor, type AuditPolicy, parseAuditPolicy } from './audit/index.ts';
export {
  type Authenticated,
  type AuthenticationConfiguration,
  type JsonWebKey,
  type JsonWebSignatures,
  type NotAuthenticated,
  parseTokenFile,
  readAuthenticationConfiguration,
  type TokenClaims,
  type TokenSigner,
} from './authentication/index.ts';
export { newUnauthorizedRequest } from './authorization/index.ts';
export type { AdvertisedAddress } from './bootstrap/index.ts';
export type { ApiServerOptions, ServerFlags } from './api-server-options.ts';
export { createApiServer } from './create-api-server.ts';
export { type Encryption, noEncryption, readEncryptionConfiguration } from './encryption/index.ts';
export { isLabDoor } from './entrance.ts';
export { createRecords, type Records } from './traces-and-moments.ts';
export type { ClusterAddress, Outbound, OutboundRequest, OutboundResult } from './outbound-types.ts';
export type { SignatureVerifier } from './registry/hooks/certificate-hook.ts';
export type { ComputedResource } from './registry/computed/computed.ts';
export type * from './attributes.ts';
export type { IncomingCall } from './call.ts';
export type { ResourceTable } from './served-resources.ts';
export type * from './server.ts';
export {
  fromKeyText,
  isProtobuf,
  keysWithoutPast,
  prefixOf,
  registryPrefix,
  reviveStoredValue,
} from './watchcache/index.ts';
