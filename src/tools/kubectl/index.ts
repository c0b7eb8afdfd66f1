// Differences from the original, beyond those in the manual:
// - `run --rm` waits up to 5 s until the pod is gone, so that its name is free again. The real one does not wait.
// - After 16 new objects in a row, `apply` creates the next ones of a kind side by side, without reading them first.
// - `cluster-info dump` prints only JSON or YAML. `kustomize -o` takes a file, not a folder. `explain` has no
//   `plaintext-openapiv2`.
// - `port-forward` needs a server from 1.31 on, because it sends SPDY in a WebSocket.
// - Several errors are printed in the order of the files, each by itself. An `apiVersion` without a version (`apps/`),
//   or a list's kind without `items`, gets `no matches for kind`, also with `--dry-run=client`.
// - `describe` follows kubectl 1.33. As in 1.34, it also names containers' ports, and counts pod-level resources on a
//   node.
// - A remote base's `ref` is read as by `git fetch`: `v1`, `tags/v1` and `refs/tags/v1` all work, and a tag wins over a
//   branch of the same name.
// - Links and submodules of a remote base are not followed, and a file there may have 5 MiB.
export type { DescribeContext } from './describe/context.ts';
export { describeObject } from './describe/describe-object.ts';
export { buildKustomization } from './kustomize/build.ts';
export {
  kustomizationType,
  kustomizationVersions,
  unsupportedKustomizationFields,
} from './kustomize/kustomization-type.ts';
export { isInSolutions } from './manifests/applied-file-recorder.ts';
export { findUnmatchedPatch, traceKustomization } from './kustomize/trace/trace-kustomization.ts';
export { openRemoteFiles, withDownloads } from './kustomize/with-downloads.ts';
export { objectHeadType } from './manifests/object-head.ts';
export { appliedStampOf, isAsRecorded, recordOf, wasApplied } from './resources/applied-record.ts';
export { asAppliedChange, threeWayPatch, withoutNulls } from './resources/apply-patch.ts';
export { lastAppliedOf, withLastApplied } from './resources/last-applied.ts';
export { manualJobOf } from './resources/manual-job.ts';
export {
  type Controller,
  formerNumbersOf,
  hasTemplateOf,
  planRestart,
  planRollback,
  restartedAt,
  type Revision,
  revisionListOf,
  revisionsIn,
  type RolloutChange,
  withoutHash,
} from './resources/rollouts.ts';
export { type ClientConfig, readContextConfig } from './config/client-config.ts';
export { discover } from './server/discovery.ts';

// The lab's terminal runs these itself.
export { runRepairNodes } from './repair-nodes.ts';
export { runRestore } from './restore.ts';
export { runKubectl } from './run-kubectl.ts';
export { runSsh } from './ssh.ts';

// Helm is made of the same parts, and talks to the cluster as kubectl does.
export { type GlobalValues, globalFlags } from './command-line/global-flags.ts';
export { groupListHint } from './command-line/group-hint.ts';
export { takeOverFields } from './commands/apply/server-side.ts';
export { acceptTable, toTable } from './commands/get/print-tables.ts';
export { CommandError, describeError, isAboutLab, textInside } from './errors.ts';
export { createKubectl, type Kubectl, kubectlWith } from './kubectl.ts';
export { createLocalTimes } from './printers/local-times.ts';
export { TablePrinter } from './printers/table.ts';
export { patchSchemaOf } from './resources/patch-schema.ts';
export { noServerError } from './server/connect.ts';
export { callPrivateList, readAppliedSources } from './server/private-lists.ts';
export * from './server/write-objects.ts';
export { type Mapping, mappingOfKind, pathOf, preferredVersions } from './server/mapping.ts';
export { otherVersionAdvice } from './server/other-version.ts';
export { joinProcess, RemoteExitError } from './server/process-streams.ts';
