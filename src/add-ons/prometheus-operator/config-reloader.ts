import { messageOf, metricsType, type MetricTable, tableText } from '../../base/index.ts';
import type { Process, Program } from '../../linux/kernel/index.ts';
import { doWork, type Work } from '../../linux/lib/index.ts';
import { md5 } from '../../platform/index.ts';
import { text } from '../../images/apps/index.ts';
import { type AddOnContext, defineAddOn } from '../shared/define-add-on.ts';
import { createHttpClient } from '../shared/http-client.ts';

interface ReloadSettings {
  /** Files and folders, with commas between them. */
  readonly paths: string;
  readonly url: string;
  readonly listenAddress: string;
}

interface Reloads {
  total: number;
  failed: number;
  lastProblem: string | undefined;
}

const pollMs = 3000;
/** A configuration that was refused is offered again after this time, or when it changes. */
const retryMs = 30_000;
const filesMax = 1000;
const fileBytesMax = 1024 * 1024;

const metrics: MetricTable<Reloads> = {
  reloader_last_reload_successful: ['0 if the last reload has failed.', ({ lastProblem }) => lastProblem === undefined],
  reloader_reloads_failed_total: ['The requests for a reload that have failed.', ({ failed }) => failed],
  reloader_reloads_total: ['The requests for a reload.', ({ total }) => total],
};

/** The sidecar that tells Prometheus when its files have changed. */
export const configReloader: Program = defineAddOn({
  name: 'prometheus-config-reloader',
  flags: { 'config-file': '', 'watched-dir': '', 'reload-url': 'http://127.0.0.1:9090/-/reload', 'listen-address': '' },
  lists: ['watched-dir'],
  withoutEffect: /^(?:log-(?:level|format)|(?:watch|delay|retry)-interval|reload-timeout|auto-gomemlimit-ratio)$/,
  start: (context) =>
    reloadOnChange(context, {
      paths: `${context.flags['config-file']},${context.flags['watched-dir']}`,
      url: context.flags['reload-url'],
      listenAddress: context.flags['listen-address'],
    }),
});

/** The same sidecar in older versions of the chart `prometheus`. */
export const configMapReload: Program = defineAddOn({
  name: 'configmap-reload',
  flags: { 'volume-dir': '', 'webhook-url': '', 'web.listen-address': ':9533' },
  lists: ['volume-dir'],
  withoutEffect: /^webhook-retries$/,
  start: (context) =>
    reloadOnChange(context, {
      paths: context.flags['volume-dir'],
      url: context.flags['webhook-url'],
      listenAddress: context.flags['web.listen-address'],
    }),
});

async function reloadOnChange({ process, log, listen }: AddOnContext, settings: ReloadSettings): Promise<undefined> {
  const { url, listenAddress } = settings;
  if (!/^https?:\/\/./.test(url)) throw new Error(`invalid URL for reloads: "${url}"`);
  const reloads: Reloads = { total: 0, failed: 0, lastProblem: undefined };
  if (listenAddress !== '')
    listen(listenAddress, ({ path }) => {
      if (path === '/metrics')
        return { status: 200, headers: [['Content-Type', metricsType]], body: tableText(metrics, [reloads]) };
      return path === '/healthz' ? text('ok\n') : text('404 page not found\n', 404);
    });
  const paths = settings.paths.split(',').filter((path) => path !== '');
  if (paths.length === 0) return void log('There are no files to watch.');

  // The first round always reloads: the files may have changed since the server has read them.
  let seen: string | undefined;
  let retryAtMs = Infinity;
  for (;;) {
    await process.sleep(pollMs);
    const current = await doWork(process, fingerprint(process, paths));
    if (current === seen && process.system.nowMs() < retryAtMs) continue;
    seen = current;
    const problem = await requestReload(process, url);
    if (problem === undefined) log('Reload triggered');
    else if (problem !== reloads.lastProblem) log(`Failed to trigger reload: ${problem}`);
    reloads.total++;
    reloads.failed += Number(problem !== undefined);
    reloads.lastProblem = problem;
    retryAtMs = problem === undefined ? Infinity : process.system.nowMs() + retryMs;
  }
}

/** Resolves with the problem, if there is one. */
function requestReload(process: Process, url: string): Promise<string | undefined> {
  return createHttpClient(process)
    .fetch({ url, method: 'POST', body: '', headers: [], tls: {} })
    .then(
      ({ status, body }) => (status === 200 ? undefined : `status ${status}: ${body.trim().slice(0, 1000)}`),
      messageOf,
    );
}

/** The names and hashes of these files, and of the files directly in these folders. */
function* fingerprint(process: Process, paths: readonly string[]): Work<string> {
  const { files } = process.system;
  const all = paths
    .map((path) => process.path(path))
    .flatMap((path) =>
      files.find(path)?.node.kind === 'folder' ? files.list(path).map((name) => `${path}/${name}`) : path,
    );
  let result = '';
  for (const path of all.slice(0, filesMax)) {
    if (files.find(path)?.node.kind === 'file')
      result += `${path} ${md5(files.readFile(path).subarray(0, fileBytesMax))}\n`;
    yield;
  }
  return result;
}
