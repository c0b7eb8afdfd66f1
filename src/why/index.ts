// Reasons leave through find-reasons.ts and questions.ts only, which pass them through the last step.
export { accessKinds } from './access-objects.ts';
export type { CauseClass } from './causes/cause.ts';
export { isNeededName, isPermanent, isPlaceholderNote, lessonOf, mayComeFrom } from './causes/properties.ts';
export { type CauseId, causeOf } from './causes/table.ts';
export { type DifferenceNote, differenceNotes } from './difference-notes.ts';
export { withExplainingNotes } from './explaining-notes.ts';
export * from './find-reasons.ts';
export * from './input-notes.ts';
export * from './questions.ts';
export { inLog, inManifest } from './proofs.ts';
export * from './reason.ts';
export * from './reason-index.ts';
export { stateOf } from './state.ts';
export { stillCollecting } from './still-collecting.ts';
export * from './log-facts.ts';
export { waitsForTrust } from './rules/trust.ts';
export {
  type HealthView,
  type PodGroup,
  refOf,
  type ReleaseOutcome,
  type ViewedKinds,
  viewedResources,
} from './viewed-objects.ts';
export * from './manifest-field.ts';
export * from './manifest-order.ts';
export * from './with-changes.ts';
export * from './with-dockerfile.ts';
export { portNumberIn } from './mistakes/addresses.ts';
export { placeholderDiagnosis } from './placeholders/diagnosis.ts';
export { placeholdersOf } from './placeholders/pod-placeholder.ts';
export { usualPortOf } from './listening-port.ts';
export { awaitsInit, brokenComponents, isFixedOnNode, nodeRefOf, stopsApi } from './node-parts.ts';
export { repairTitle } from './node-repairs.ts';
export { mayServePages, outsideAddresses, servicesAtExternalIp } from './outside-address.ts';
export * from './new-object.ts';
export { findLabelMisses } from './near-miss/labels.ts';
export { misspellsGroup, misspellsResource } from './near-miss/policy-rules.ts';
export { describeNearReference, hashSuffix, kindsLike, meantName, nearReference } from './near-miss/references.ts';
export { failedBuildMsMax } from './docker/failed-build.ts';
export * from './etcd-members.ts';
export {
  hasIngressAddress,
  hasServicePort,
  ingressHostsOf,
  ingressRulesOf,
  neededIngressClass,
  matchesIngressPath,
  matchIngressRule,
} from './ingress-rule.ts';
export type { RequestHop, RequestPath } from './paths/hop.ts';
export { causeChain, causesFirst } from './causes-first.ts';
export { recordedCalls } from './paths/inherited-call.ts';
export { objectsOnPath } from './paths/objects-on-path.ts';
export { alternativeRequestOf } from './paths/request-path.ts';
export { recentLogSeconds } from './rules/repeated-error.ts';
export { sourceOf, specPath } from './pod-source.ts';
export { foreseeMistakes, keysOf } from './mistakes/find-mistakes.ts';
export { foreseeingRules } from './manifest-rules.ts';
export type { Surroundings } from './container/surroundings.ts';
export type { Mistake } from './mistakes/mistake.ts';
export { monitorKinds } from './rules/unselected-monitor.ts';
export { unsharedFolderOf } from './rules/application.ts';
export { waitsForImage } from './rules/image.ts';
export { describeSeconds, describeWeakness, lengthMsOf, outageGapMsMax } from './trial/measurement.ts';
export { describeSharedData } from './trial/shared-data.ts';
export { titleOfScenario } from './trial/titles.ts';
export { databaseOf, serverOf, stopsAsOriginal } from './mistakes/known-images.ts';
export { crashOf, eventAfter, type FailedLog, holdsAt } from './trial/evidence.ts';
export type { ExplainedWeakness } from './trial/explain-weakness.ts';
export type { StartInstruction } from './trial/trial-cause.ts';
export type { AddedObject, RemedyEdit } from './trial/remedies.ts';

/** Loads the rules that explain what a trial has measured. */
export const loadTrialRules = (): Promise<typeof import('./trial/explain-weakness.ts')> =>
  import('./trial/explain-weakness.ts');
