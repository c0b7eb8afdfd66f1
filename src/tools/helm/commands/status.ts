import type { KubernetesList } from '../../../kubernetes/api/index.ts';
import { addTo } from '../../../base/index.ts';
import { escapeDamagedYaml, toYaml } from '../../../formats/index.ts';
import { flag } from '../../shared/index.ts';
import { acceptTable, pathOf, placePath, TablePrinter, toTable } from '../../kubectl/index.ts';
import { manifestText } from '../chart/manifests.ts';
import { type Item, storedItemsOf } from '../release/objects.ts';
import type { Cluster, Release, StoredHook } from '../release/release.ts';
import { revisionOf } from '../release/secret-storage.ts';
import { computedValues } from '../release/content.ts';
import { command } from './command.ts';
import { outputFlag, shortTime } from './output.ts';

export const revisionFlag = { revision: flag.integer('the revision to show (default: the last one)') };

export const status = command({
  usage: 'RELEASE_NAME',
  summary: 'show the state of a release and of its objects',
  flags: {
    ...outputFlag,
    ...revisionFlag,
    'show-resources': flag.noEffect(flag.boolean('the objects are always shown')),
  },
  async run(call, { revision, output, printAs }) {
    const cluster = await call.cluster();
    const release = await revisionOf(cluster, call.args[0] ?? '', revision);
    const groups = await resourcesOf(cluster, release, output === 'table');
    const { chart: _, labels: __, values_files: ___, as_rendered: ____, ...data } = release;
    await printAs(call, { ...data, info: { ...release.info, resources: Object.fromEntries(groups) } }, () =>
      statusText(release, { resources: [...groups].map(([kind, tables]) => groupText(kind, tables)).join('') }),
    );
  },
});

/** What statusText shows besides the usual. */
export interface StatusParts {
  readonly resources?: string;
  readonly showsChart?: boolean;
  readonly showsValues?: boolean;
  readonly hidesNotes?: boolean;
}

/** A release for people. Helm: pkg/cmd/status.go. */
export function statusText(release: Release, { resources, showsChart, showsValues, hidesNotes }: StatusParts): string {
  const { name, info, namespace, version, chart, config, hooks = [], manifest = '' } = release;
  const { metadata } = chart;
  const tests = hooks.filter(({ events }) => events.includes('test'));
  return [
    `NAME: ${name}\nLAST DEPLOYED: ${shortTime(info.last_deployed)}\nNAMESPACE: ${namespace}`,
    `STATUS: ${info.status}\nREVISION: ${version}`,
    showsChart && `CHART: ${metadata.name}\nVERSION: ${metadata.version}\nAPP_VERSION: ${metadata.appVersion ?? ''}`,
    `DESCRIPTION: ${info.description}`,
    resources && `RESOURCES:\n${resources}`,
    ...(tests.length === 0 ? ['TEST SUITE: None'] : tests.map(testText)),
    showsValues && `USER-SUPPLIED VALUES:\n${toYaml(config ?? null)}`,
    showsValues && `COMPUTED VALUES:\n${toYaml(computedValues(release))}`,
    (showsValues || info.description === 'Dry run complete') &&
      `HOOKS:\n${hooksText(hooks)}MANIFEST:\n${escapeDamagedYaml(manifest)}`,
    !hidesNotes && info.notes && `NOTES:\n${info.notes.trim()}`,
  ]
    .filter(Boolean)
    .map((part) => `${part}\n`)
    .join('');
}

/** The manifests of hooks, each below the name of its template. */
export const hooksText = (hooks: readonly StoredHook[]): string =>
  escapeDamagedYaml(manifestText(hooks.map(({ path, manifest }) => ({ source: path, text: manifest }))));

const testText = ({ name, last_run: run }: StoredHook) =>
  run.started_at &&
  `TEST SUITE:     ${name}
Last Started:   ${shortTime(run.started_at)}
Last Completed: ${shortTime(run.completed_at)}
Phase:          ${run.phase}`;

/** The objects of a release that exist, and the pods of its workloads, by kind. */
async function resourcesOf(cluster: Cluster, { manifest }: Release, asTables: boolean) {
  const { api, mapper } = cluster;
  const groups = new Map<string, object[]>();
  const add = async (kind: string, path: string, labelSelector?: string) => {
    const options = { query: { labelSelector }, ...(asTables ? { accept: acceptTable } : {}) };
    // What is gone, or may not be read, is left out. The state of the release is still shown.
    const answer = await api.get<Partial<KubernetesList> & { rows?: [] }>(path, options).catch(() => undefined);
    if (answer === undefined || (answer.rows ?? answer.items)?.length === 0) return;
    addTo(groups, kind, asTables ? toTable(answer, api.nowMs()) : answer);
  };
  for (const item of await storedItemsOf(cluster, manifest)) {
    if (item.name !== '') await add(`${item.mapping.version}/${item.mapping.kind}`, placePath(item));
    const selector = podSelectorOf(item);
    if (selector) await add('v1/Pod(related)', pathOf(await mapper.ofKind('v1', 'Pod'), item.namespace), selector);
  }
  return groups;
}

function podSelectorOf({ mapping, object }: Item): string {
  if (!['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job'].includes(mapping.kind)) return '';
  const labels = (object as { spec?: { selector?: { matchLabels?: object } } }).spec?.selector?.matchLabels ?? {};
  return Object.entries(labels)
    .map((pair) => pair.join('='))
    .join(',');
}

function groupText(kind: string, tables: readonly object[]): string {
  const printer = new TablePrinter();
  for (const table of tables) printer.add(table);
  return `==> ${kind}\n${printer.flush()}\n`;
}
