export * from './api-version.ts';
export * from './argo-cd.ts';
export * from './resource-definition.ts';
export { isRequestKind } from './define-resource.ts';
export * from './field-error.ts';
export * from './gateway.ts';
export * from './meta.ts';
export type * from './types.ts';
export * from './encoding/index.ts';
export * from './int-or-string.ts';
export {
  type Cidr,
  cidrContains,
  formatIp,
  type IpAddress,
  isMappedIpv4,
  networkOf,
  parseCidr,
  parseIp,
} from './ip.ts';
export { exceedsDepth, isJsonObject, type JsonObject } from './json-object.ts';
export * from './well-known-labels.ts';
export * from './names.ts';
export {
  annotationBytesMax,
  controllerOf,
  oldestFirst,
  validateAnnotations,
  validateLabels,
} from './object-meta-validation.ts';
export * from './object-ref.ts';
export * from './pod-template.ts';
export * from './quantity.ts';
export { sameValue } from './same-value.ts';
export * from './selectors/index.ts';
export * from './time.ts';
export { ageText } from './printers/age.ts';
export { defaultColumns } from './printers/columns.ts';
export * from './schema/index.ts';
export * from './patch/index.ts';
export * from './core/index.ts';
export * from './admissionregistration/index.ts';
export * from './apiregistration/index.ts';
export * from './apiextensions/index.ts';
export * from './apps/index.ts';
export * from './authentication/index.ts';
export * from './authorization/index.ts';
export * from './autoscaling/index.ts';
export * from './batch/index.ts';
export * from './certificates/index.ts';
export * from './coordination/index.ts';
export * from './discovery/index.ts';
export * from './events/index.ts';
export * from './flowcontrol/index.ts';
export * from './lab/index.ts';
export * from './metrics/index.ts';
export * from './networking/index.ts';
export * from './node/index.ts';
export * from './policy/index.ts';
export * from './quota/index.ts';
export * from './rbac/index.ts';
export * from './resource/index.ts';
export * from './scheduling/index.ts';
export * from './storage/index.ts';
export * from './resource-refs.ts';
export * from './builtin-resources.ts';
