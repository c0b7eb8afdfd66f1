// Differences from the original, beyond those in the manual:
// - Deleting a pod without a grace period is one write, so a watch sees no MODIFIED event before DELETED.
// - OpenID Connect has no distributed claims. Only its tokens are cached for ten seconds; upstream caches all valid
//   tokens.
// - The extra role `system:lab.drydock.dev:basic-user` lets anyone ask why access is denied.
// - Calls to webhooks don't follow redirects. A webhook's patch to the options of exec, attach or port-forward is
//   ignored.
// - Lists at an exact revision, and their continue tokens, survive compaction.
// - OpenAPI v2 has shorter descriptions.
// - `nodes/NAME/proxy` serves `/healthz`, `/pods` and the kubelet's metrics. Other paths of a kubelet, such as
//   `/stats/summary`, return 404.
// - Impersonating a group without a user returns 400 (upstream: 500). An impersonated group whose name has a comma and
//   a space is read as two groups.
// - RSA-PSS signatures are rejected.
// - There are no histograms for admission, requests to etcd, work queues and REST clients.
// - The `log`, `etcd-readiness`, certificate and lease health checks are missing.
// - Errors print values as API JSON, not as Go's internal types. Where Go writes null, an unset list is `[]` and an
//   unset time is omitted.
// - The fields of a pod's unsupported volume sources, such as cloud disks and iscsi, are not validated.
// - In resource.k8s.io, device selectors are checked only for length. The namespace label for adminAccess and per-field
//   status authorization are not enforced.
// - A LimitRange without a name is refused; upstream generates a name.
// - Server-side apply ignores the API version of entries in `managedFields`.
export { mayWriteApplications } from './admission/index.ts';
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
  toKeyText,
  reviveStoredValue,
} from './watchcache/index.ts';
