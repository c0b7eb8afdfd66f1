import { compareText, compileRegex } from '../../../base/index.ts';
import { flag, type FlagValues } from '../../shared/index.ts';
import { createLocalTimes } from '../../kubectl/index.ts';
import { fail } from '../errors.ts';
import type { Release } from '../release/release.ts';
import { allRevisions, historyOf } from '../release/secret-storage.ts';
import { command } from './command.ts';
import { outputFlag, shortTime, tableOf } from './output.ts';

const listFlags = {
  ...outputFlag,
  deployed: flag.boolean('show releases that are deployed'),
  failed: flag.boolean('show releases that are failed'),
  pending: flag.boolean('show releases that are pending'),
  superseded: flag.boolean('show releases that are superseded'),
  uninstalled: flag.boolean('show releases that are uninstalled'),
  uninstalling: flag.boolean('show releases that are uninstalling'),
  all: flag.noEffect(flag.boolean('releases in all states are listed by default', { short: 'a' })),
  'all-namespaces': flag.boolean('look in all namespaces', { short: 'A' }),
  date: flag.boolean('sort by date', { short: 'd' }),
  filter: flag.text('a regular expression for the names', { short: 'f' }),
  max: flag.integer('show at most so many', { short: 'm', default: 256 }),
  'no-headers': flag.boolean('leave out the first line'),
  offset: flag.integer('skip so many'),
  reverse: flag.boolean('reverse the order', { short: 'r' }),
  selector: flag.text('a selector for the labels of releases, e.g. team=a', { short: 'l' }),
  short: flag.boolean('print only the names', { short: 'q' }),
  ...flag.readBy({ chosen }),
};

export const list = command({
  aliases: ['ls'],
  summary: 'list the releases',
  flags: listFlags,
  async run(call, { 'all-namespaces': allNamespaces, selector, short, 'no-headers': noHeaders, chosen, printAs }) {
    const { machine } = call;
    const cluster = await call.cluster();
    const namespace = allNamespaces ? '' : cluster.namespace;
    const releases = chosen(await allRevisions(cluster, namespace, selector));
    const names = releases.map(({ name }) => name);
    if (short) return printAs(call, names, () => names.map((name) => `${name}\n`).join(''));
    const times = createLocalTimes(machine.environment['TZ'] || undefined);
    const rows = releases.map(({ name, namespace, version, info, ...release }) => ({
      name,
      namespace,
      revision: String(version),
      updated: times.withZone(info.last_deployed).replace(/:\d\d(?= )/, `$&${/\.\d+/.exec(info.last_deployed) ?? ''}`),
      status: info.status,
      ...chartCells(release),
    }));
    const header = ['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION'];
    return printAs(call, rows, () => tableOf([...(noHeaders ? [] : [header]), ...rows.map(Object.values)]));
  },
});

/** The last revision of each release that the flags ask for, in order. */
function chosen(
  {
    deployed,
    failed,
    pending,
    superseded,
    uninstalled,
    uninstalling,
    filter,
    date,
    reverse,
    offset,
    max,
  }: FlagValues<typeof listFlags>,
  revisions: readonly Release[],
): readonly Release[] {
  const states = Object.entries({ deployed, failed, pending, superseded, uninstalled, uninstalling });
  const wanted = states.flatMap(([state, isWanted]) => (isWanted ? state : []));
  const byVersion = revisions.toSorted((a, b) => a.version - b.version);
  const last = new Map(byVersion.map((release) => [`${release.namespace}/${release.name}`, release]));
  const pattern = compileRegex(filter);
  const found = (String(wanted) === 'superseded' ? byVersion : [...last.values()])
    .filter(({ info }) => wanted.length === 0 || wanted.some((state) => info.status.startsWith(state)))
    .filter(({ name }) => pattern.test(name))
    .toSorted((a, b) =>
      date ? Date.parse(a.info.last_deployed) - Date.parse(b.info.last_deployed) : compareText(a.name, b.name),
    );
  return (reverse ? found.toReversed() : found).slice(offset).slice(0, max || undefined);
}

export const history = command({
  aliases: ['hist'],
  usage: 'RELEASE_NAME',
  summary: 'list the revisions of a release',
  flags: { ...outputFlag, max: flag.integer('show at most so many', { default: 256 }) },
  async run(call, { max, printAs }) {
    const revisions = await historyOf(await call.cluster(), call.args[0] ?? '');
    if (revisions.length === 0) fail('release: not found');
    const rows = revisions.slice(-max).map(({ version, info, ...release }) => ({
      revision: version,
      updated: info.last_deployed,
      status: info.status,
      ...chartCells(release),
      description: info.description,
    }));
    await printAs(call, rows, () =>
      tableOf([
        ['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION'],
        ...rows.map((row) => Object.values({ ...row, updated: shortTime(row.updated) })),
      ]),
    );
  },
});

/** The chart of a revision, as Helm's tables name it. */
export const chartCells = ({ chart: { metadata } }: Pick<Release, 'chart'>) => ({
  chart: `${metadata.name}-${metadata.version}`,
  app_version: metadata.appVersion ?? '',
});
