// Differences from the original, beyond those in the manual:
// - A new release uses server-side apply. An upgrade keeps the method of the last revision, so a release of Helm 3 gets
//   three-way patches.
// - Ctrl-C marks the revision as failed. A second Ctrl-C leaves it pending, and the next command explains how to
//   recover.
// - The warning about missing images needs administrator credentials, so pods and workflows don't get it. It does not
//   name placeholders such as `mysql`, or images that only an operator would start.
// - Below some errors it adds a `Hint:`. It prints no log lines, and `--debug` adds only values and manifests. `helm
//   create` writes different comments and notes.
// - A link that leads out of the chart is refused. The real one follows it.
// - A rollback whose hook fails is marked as failed. The real one leaves it pending.
// - Files in `crds/` are created if they are missing, and never changed, as in Helm 3.
// - `lint` knows the deprecated API versions of the usual kinds only.
// - `registry login` and `repo add` do not prompt for a password. Give it with a flag.
// - In a chart's files, CRLF is read as LF.
// - An index can be up to 64 MiB, and charts are not cached. A download ends after 30 s of silence.
// - If a registry is busy or answers with a 5xx status, a pull tries up to five more times.
// - A schema's `$ref` may point only into its own file. `$anchor`, `$dynamicRef` and `unevaluatedItems` are
//   unsupported.
// - Where Helm's order is random, ours is sorted: `keys`, `values`, schema errors, subcharts, their CRDs and notes.
// - `getHostByName` is always empty, as without `--enable-dns`. `genPrivateKey "dsa"` is refused.
// - Times have the usual methods, but not `Add`, `Sub`, `In` and `Truncate`; use `dateModify` and `dateInZone`.
export { readArchive } from './chart/archive.ts';
export { type Capabilities, defaultCapabilities, helmVersion } from './chart/capabilities.ts';
export type * from './chart/chart.ts';
export { missingDependencies } from './chart/dependencies.ts';
export type { RenderedFile } from './chart/engine.ts';
export { ChartError, type Place } from './chart/chart-error.ts';
export { loadChart } from './chart/load.ts';
export { manifestText, sortByKind, sortManifests, splitManifests } from './chart/manifests.ts';
export { renderChart, type Rendered, renderFiles, type RenderOptions } from './chart/render.ts';
export { parseValues, userValues } from './chart/user-values.ts';
export { repeatableHost } from './chart/repeatable-host.ts';
export { traceChart } from './origins/trace-chart.ts';
export { metadataShape } from './chart/metadata.ts';
export { resolve as resolveSchemaReference } from './chart/values-schema.ts';
export { chartFunctions } from './functions/chart-functions.ts';
export { jsonText } from './functions/json-and-yaml.ts';
export { nodeChartHost } from './node/chart-host.ts';
export { lockedDependencies } from './repository/chart-lock.ts';
export { downloadDependency } from './repository/download-chart.ts';
export { runHelm } from './commands/run-helm.ts';
export { mergeValues } from './chart/tables.ts';
export { readFolder as readChartFolder } from './commands/chart-files.ts';
export { checkDependencies } from './commands/find-chart.ts';
export type { ReleaseInfo } from './chart/built-in-objects.ts';
export type { ChartHost } from './chart/host.ts';

// Apply of a chart makes a release with the same code as the commands.
export { resolveDependencies } from './chart/dependencies.ts';
export { crdsOf } from './chart/render.ts';
export { mannerOf } from './commands/change-flags.ts';
export { clusterOf } from './commands/connect.ts';
export { chartCells } from './commands/list-and-history.ts';
export { checkApiVersion } from './commands/find-chart.ts';
export { toJson, valuesBeyond, withoutSource } from './commands/record-release.ts';
export { capabilitiesOf, renderWith } from './commands/render-chart.ts';
export { fail, hintOf } from './errors.ts';
export { conflictingItems } from './release/apply.ts';
export { computedValues, storedValues } from './release/content.ts';
export { isList } from './release/check-objects.ts';
export { hooksOf } from './release/hooks.ts';
export { checkNameForm, install, installDefinitions } from './release/install.ts';
export {
  isKept,
  type Item,
  itemsOf,
  keyOf,
  liveObject,
  newItems,
  ownItems,
  plainItems,
} from './release/objects.ts';
export type { Cluster, Manner, Release, StoredValuesFile } from './release/release.ts';
export { nameProblem as releaseNameProblem } from './release/release.ts';
export { pendingRevision } from './release/revision.ts';
export { allRevisions, historyOf, releaseInSecret, saveRevision } from './release/secret-storage.ts';
export { uninstall } from './release/uninstall.ts';
export { readiness } from './release/readiness.ts';
export { baseOfUpgrade, rollBack, upgrade } from './release/upgrade-and-rollback.ts';
export { readValuesFiles } from './release/values-files.ts';
