export type { DescribeContext } from './describe/context.ts';
export { describeObject } from './describe/describe-object.ts';
export { buildKustomization } from './kustomize/build.ts';
export {
  kustomizationType,
  kustomizationVersions,
  unsupportedKustomizationFields,
} from './kustomize/kustomization-type.ts';
export { objectHeadType } from './manifests/object-head.ts';
export { asAppliedChange, threeWayPatch, wasApplied, withoutNulls } from './resources/apply-patch.ts';
export { lastAppliedOf, withLastApplied } from './resources/last-applied.ts';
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
export { createKubectl, type Kubectl } from './kubectl.ts';
export { createLocalTimes } from './printers/local-times.ts';
export { TablePrinter } from './printers/table.ts';
export { patchSchemaOf } from './resources/patch-schema.ts';
export { noServerError } from './server/connect.ts';
export { callPrivateList } from './server/private-lists.ts';
export * from './server/write-objects.ts';
export { pathOf } from './server/mapping.ts';
