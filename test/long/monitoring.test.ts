import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { root } from '../../scripts/root.ts';
import type { KubernetesObject } from '../../src/kubernetes/api/index.ts';
import { DisposableStore } from '../../src/base/index.ts';
import { type Ask, loadPanel, readNowMs, resolveVariables } from '../../src/editor/dashboard/index.ts';
import { createHttpsTransport } from '../../src/editor/extension/cluster/connection/https-transport.ts';
import {
  federateLines,
  grafanaLines,
  grantAccess,
  prometheusLines,
} from '../../src/editor/extension/views/monitoring/outside-monitoring.ts';
import { sendManifest, targetIn } from '../../src/project/apply/send/send-manifest.ts';
import { connectSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { builtInDashboards } from '../../src/editor/protocol/index.ts';
import { dashboardOf } from '../editor/dashboard/small-prometheus.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { freePort } from '../images/prometheus/real-prometheus.ts';
import { buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const read = (file: string) => readFileSync(path.join(root, file), 'utf8');
const folder = temporaryFolder();
const patience = { timeout: 120_000, interval: 2000 };
const store = new DisposableStore();
let session: Awaited<ReturnType<typeof connectSession>>;

beforeAll(async () => {
  const program = await buildProgram();
  const cluster = await spawnLab(program, folder);
  session = store.add(await connectSession(cluster.kubeconfig, 30_000, () => undefined));
  const files = [
    'media/monitoring/stack.yaml',
    'lessons/monitoring/start/shop.yaml',
    'lessons/monitoring/start/customers.yaml',
  ];
  for (const document of files.flatMap((file) => [...parseAllDocuments(read(file))])) {
    const body = document.toJS() as Required<KubernetesObject>;
    await sendManifest(session, targetIn(session, await session.resourceOf(body), body), {});
  }
  return async () => {
    await cluster.stop();
  };
});
afterAll(() => store.dispose());

/** The panels of the four dashboards that fail or are empty. In a healthy cluster, only two have nothing to show. */
async function emptyPanels(ask: Ask): Promise<readonly string[]> {
  const toMs = await readNowMs(ask);
  const scope = { ask, range: { fromMs: toMs - 300_000, toMs }, scrapeMs: 15_000 };
  const empty: string[] = [];
  for (const name of builtInDashboards) {
    const { variables, sections } = dashboardOf(JSON.parse(read(`media/monitoring/dashboards/${name}.json`)) as object);
    const choices = await resolveVariables(variables, new Map(), scope);
    empty.push(...choices.filter(({ options }) => options.length === 0).map(({ variable }) => variable.query));
    for (const panel of sections.flatMap(({ panels }) => panels)) {
      const { lines, errors } = await loadPanel(panel, { ...scope, choices });
      if (new Set(lines.map(({ refId }) => refId)).size < panel.targets.length)
        empty.push([panel.title, ...errors].join());
    }
  }
  return empty;
}
const quietPanels = ['Waiting containers', 'Restarts'];

it('fills the four dashboards through the data source for Grafana, whose token can do nothing else', async () => {
  const access = await grantAccess(session, 'grafana', read('media/monitoring/outside.yaml'));
  const [{ url, secureJsonData }] = parse(
    grafanaLines(access, session.credentials.certificateAuthority ?? ''),
  ).datasources;
  const { origin, pathname } = new URL(url);
  const credentials = {
    certificateAuthority: secureJsonData.tlsCACert,
    token: secureJsonData.httpHeaderValue1.slice('Bearer '.length),
  };
  const transport = store.add(createHttpsTransport({ server: origin, namespace: '', context: '', ...credentials }));
  const ask: Ask = (below, parameters) =>
    transport.get(`${pathname}/api/v1/${below}?${new URLSearchParams(parameters)}`);
  await expect.poll(() => emptyPanels(ask), patience).toEqual(quietPanels);
  for (const other of ['/api/v1/secrets', '/api/v1/pods', '/api/v1/namespaces/default/services/shop:80/proxy/'])
    await expect(transport.get(other)).rejects.toThrow('forbidden');
});

it.for([
  ['scrapes the lab', prometheusLines],
  ["federates the lab's", federateLines],
] as const)('fills the four dashboards from a real Prometheus that %s', async ([, linesOf], { skip }) => {
  skip(spawnSync('prometheus', ['--version']).status !== 0, 'there is no prometheus on the PATH');
  const access = await grantAccess(session, 'prometheus', read('media/monitoring/outside.yaml'));
  const caFile = path.join(folder, 'lab ca.crt');
  writeFileSync(caFile, session.credentials.certificateAuthority ?? '');
  writeFileSync(path.join(folder, 'prometheus.yml'), linesOf(access, caFile));
  const address = `127.0.0.1:${await freePort()}`;
  const child = spawn(
    'prometheus',
    ['--config.file=prometheus.yml', `--storage.tsdb.path=${linesOf.name}`, `--web.listen-address=${address}`],
    { cwd: folder, stdio: ['ignore', 'ignore', 'pipe'] },
  );
  const ended = once(child, 'close');
  let log = '';
  child.stderr.on('data', (text) => (log += text));
  const ask: Ask = async (below, parameters) =>
    (await fetch(`http://${address}/api/v1/${below}?${new URLSearchParams(parameters)}`)).json();
  try {
    await expect.poll(() => log, patience).toMatch(/ready to receive|Error loading config/);
    skip(log.includes('kubernetes_sd_configs not found'), 'this prometheus was built without discovery for Kubernetes');
    await expect.poll(() => emptyPanels(ask), patience).toEqual(quietPanels);
    expect(await ask('query', { query: 'up == 0' })).toMatchObject({ data: { result: [] } });
  } finally {
    child.kill();
    await ended;
  }
});
