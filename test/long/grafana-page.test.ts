/** A real browser uses the page of the Grafana pod. */
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { launchChromium } from '../../scripts/browser.ts';
import { createTerminal, type Terminal } from '../../scripts/lesson/terminal.ts';
import { outsideAddresses } from '../../src/why/index.ts';
import { findViolations } from '../browser/axe.ts';
import { grafanaObjects, labelled, password } from '../add-ons/grafana-manifests.ts';
import { manifest } from '../add-ons/manifests.ts';
import { freePort } from '../images/prometheus/real-prometheus.ts';
import { stack } from '../monitoring/lab.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { buildParts, buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const patience = { timeout: 120_000, interval: 500 };
const hostile = `"'></title></textarea><img src=x onerror=alert(1)>`;
const memory = 'sum by (pod) (container_memory_working_set_bytes{namespace="$namespace"})';
const dashboard = {
  uid: 'trial',
  title: hostile,
  tags: [hostile],
  refresh: '5s',
  templating: {
    list: [
      { name: 'namespace', type: 'query', query: 'label_values(kube_pod_info, namespace)' },
      { name: 'word', label: hostile, type: 'custom', query: hostile, multi: true },
    ],
  },
  panels: [
    { type: 'timeseries', title: 'Memory', targets: [{ expr: memory, legendFormat: '{{pod}} $word' }] },
    { type: 'table', title: hostile, targets: [{ expr: memory, instant: true }] },
    { type: 'stat', title: 'Missing', targets: [{ expr: 'fan_speed' }] },
    { type: 'timeseries', title: 'Lines', datasource: 'Logs', targets: [{ expr: '{app="a"}' }] },
    {
      type: 'stat',
      title: 'Partial',
      targets: [{ expr: '1' }, { expr: 'team:kube_pod_container_resource_limits:sum' }],
      fieldConfig: { defaults: { color: { mode: 'fixed', fixedColor: '#73bf69' } } },
    },
    { type: 'geomap', title: 'Map' },
    { type: 'text', title: 'Text', options: { content: `${hostile} [link](javascript:alert(1))` } },
  ].map((panel, index) => ({ ...panel, gridPos: { x: (index % 3) * 8, y: index, w: 8, h: 7 } })),
};

let terminal: Terminal;
let browser: Browser;
let loadBalancer: string;
const complaints: string[] = [];

beforeAll(async () => {
  const home = temporaryFolder();
  const program = await buildProgram();
  await buildParts(['dashboard-site'], path.dirname(program.cliPath));
  const cluster = await spawnLab(program, home, ['--data-dir', path.join(home, 'lab')]);
  terminal = createTerminal(home, program.cliPath, cluster.kubeconfig);
  browser = await launchChromium();
  const port = await freePort();
  loadBalancer = `http://127.0.0.1:${port}/`;
  const objects = [...grafanaObjects('LoadBalancer', port), labelled('dashboards', 'trial', { 't.json': dashboard })];
  writeFileSync(path.join(home, 'all.yaml'), `${stack}\n---\n${manifest(...objects)}`);
  return async () => {
    await browser.close();
    terminal.dispose();
    await cluster.stop();
  };
});
beforeAll(async () => {
  await type('kubectl apply -f all.yaml');
  await type('kubectl rollout status -n charts deployment/grafana --timeout=120s');
});
afterEach(async () => {
  for (const context of browser.contexts()) await context.close();
  expect(complaints.splice(0)).toEqual([]);
});

async function type(run: string): Promise<string> {
  const { output, hasFailed } = await terminal.run({ run });
  if (hasFailed) throw new Error(terminal.transcript);
  return output;
}

async function newPage(options: BrowserContextOptions = {}): Promise<Page> {
  const page = await browser.newPage({ locale: 'en-US', viewport: { width: 1366, height: 768 }, ...options });
  page.setDefaultTimeout(patience.timeout);
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('console', (message) => /Content Security Policy/.test(message.text()) && complaints.push(message.text()));
  return page;
}

/** Uses only the keyboard. */
async function logIn(page: Page, url: string, secret = password): Promise<void> {
  await expect.poll(async () => (await page.goto(url))?.status(), patience).toBe(200);
  await page.locator('[name=user]:focus').waitFor();
  await page.keyboard.insertText('admin');
  await page.keyboard.press('Tab');
  await page.keyboard.insertText(secret);
  await Promise.all([page.waitForEvent('load'), page.keyboard.press('Enter')]);
}

/** The address below which the page's session lies. */
const rootOf = (page: Page): Promise<string> => page.locator('.site-name').evaluate((link) => link.href);

const legend = (page: Page, pod: string) => page.locator('.legend button', { hasText: pod }).first();
const notesOf = (page: Page, name: string) => page.getByRole('group', { name }).locator('.notes p').allInnerTexts();

it('draws a provisioned dashboard, keeps its text as text, and says what it cannot show', async () => {
  const page = await newPage();
  await logIn(page, loadBalancer, 'admin');
  expect(await page.getByRole('alert').innerText()).toBe('The user name or the password is wrong.');
  await logIn(page, loadBalancer);
  expect(await page.locator('.site-label').innerText()).toMatch(/^This is not Grafana\./);
  await page.getByRole('link', { name: hostile }).press('Enter');
  await legend(page, hostile).waitFor();
  expect([await page.title(), await page.locator('h1').innerText()]).toEqual([`${hostile} · Drydock`, hostile]);
  expect(await page.locator('img, .panel a').count()).toBe(0);
  await expect
    .poll(() => notesOf(page, 'Missing'), patience)
    .toEqual(['No data', 'Prometheus has no metric fan_speed.']);
  await expect.poll(() => notesOf(page, 'Partial'), patience).toEqual(['No limits of pods are recorded.']);
  expect(await notesOf(page, 'Lines')).toEqual(['Drydock cannot query a data source of the type “loki”.']);
  expect(await notesOf(page, 'Map')).toEqual(['Drydock does not draw panels of the type “geomap”. Grafana does.']);

  await page.getByLabel('namespace').selectOption('monitoring');
  await legend(page, 'prometheus').waitFor();
  await page.reload();
  await legend(page, 'prometheus').waitFor();
  await page.context().clearCookies();
  await page.waitForURL(/login\?next=/);
});

it('imports a file, and says how to get the file for a number', async () => {
  const page = await newPage();
  await logIn(page, `${loadBalancer}dashboard/import`);
  await page.locator('[name=id]').fill('4242');
  await page.keyboard.press('Enter');
  expect(await page.getByRole('link', { name: 'Download dashboard 4242' }).getAttribute('href')).toBe(
    'https://grafana.com/api/dashboards/4242/revisions/latest/download',
  );
  await page.locator('textarea').fill(hostile);
  await Promise.all([page.waitForEvent('load'), page.locator('.primary').click()]);
  expect(await page.getByRole('alert').innerText()).toMatch(/^This is not JSON/);
  expect(await page.locator('textarea').inputValue()).toBe(hostile);

  const json = JSON.stringify({ ...dashboard, uid: null, title: '내 대시보드' });
  for (const buffer of [Buffer.from(json), Buffer.from(`\ufeff${json}`), Buffer.from(`\ufeff${json}`, 'utf16le')]) {
    await page.locator('textarea').fill('');
    await page.getByLabel('JSON file').setInputFiles({ name: 'a.json', mimeType: 'text/plain', buffer });
    await expect.poll(() => page.locator('textarea').inputValue(), patience).toBe(json);
  }
  await page.locator('.primary').click();
  await legend(page, 'grafana').waitFor();
  await page.getByRole('link', { name: 'Dashboards' }).click();
  await page.getByRole('button', { name: 'Delete: 내 대시보드' }).click();
  await expect.poll(() => page.locator('tbody a').allInnerTexts(), patience).toEqual([hostile]);
});

it.each([
  ['en-US', 'light', 'Time range'],
  ['ko-KR', 'dark', '시간 범위'],
] as const)('has no accessibility violation in %s and a %s theme', async (locale, colorScheme, timeRange) => {
  const page = await newPage({ locale, colorScheme });
  await logIn(page, `${loadBalancer}d/trial`);
  await legend(page, 'grafana').waitFor();
  expect(await page.getByLabel(timeRange).inputValue()).toBe('now-15m|now');
  expect(await findViolations(page)).toEqual([]);
  for (const name of ['login', 'dashboards', 'dashboard/import?id=1', 'datasources', 'explore']) {
    await page.goto((await rootOf(page)) + name);
    if (name === 'explore') {
      await page.getByRole('button', { name: 'up', exact: true }).click();
      await legend(page, 'up').waitFor();
    }
    expect(await findViolations(page), name).toEqual([]);
  }
});

it('works through a node port, a port-forward and the prefix of an Ingress, each with its own session', async () => {
  const nodePort = await type('kubectl get service grafana -n charts -o jsonpath={.spec.ports[0].nodePort}');
  const forwarded = await freePort();
  await terminal.run({
    run: `kubectl port-forward -n charts deployment/grafana ${forwarded}:3000`,
    keepsRunning: true,
  });
  await type(
    'kubectl create ingress grafana -n charts --rule=charts.localhost/graphs=grafana:main ' +
      '--annotation=nginx.ingress.kubernetes.io/rewrite-target=/$1',
  );
  // That command can't write the only path type that allows a pattern.
  const rule =
    '{path: /graphs/(.*), pathType: ImplementationSpecific, backend: {service: {name: grafana, port: {name: main}}}}';
  const patch = `spec: {rules: [{host: charts.localhost, http: {paths: [${rule}]}}]}`;
  await type(`kubectl patch ingress grafana -n charts --type=merge -p "${patch}"`);
  const readIngress = async () => JSON.parse(await type('kubectl get ingress grafana -n charts -o json'));
  await expect.poll(async () => outsideAddresses(await readIngress(), 'Ingress'), patience).toHaveLength(1);
  const ingressPort = (await readIngress()).status.loadBalancer.ingress[0].ports?.[0].port ?? 80;

  const page = await newPage();
  const sessions: string[] = [];
  for (const root of [`charts.localhost:${ingressPort}/graphs`, `127.0.0.1:${nodePort}`, `127.0.0.1:${forwarded}`]) {
    await logIn(page, `http://${root}/d/trial/any-name`);
    await legend(page, 'grafana').waitFor();
    sessions.push(await rootOf(page));
  }
  await page.getByRole('button', { name: 'Log out' }).click();
  await page.waitForURL(/login/);
  expect(await page.context().cookies(`http://127.0.0.1:${forwarded}/`)).toEqual([]);
  await page.goto(`${sessions[1]}d/trial`);
  await legend(page, 'grafana').waitFor();
});

it('runs in Docker, and keeps an added data source in its volume', async () => {
  const port = await freePort();
  const run = `docker run -d --name charts --network watch -v charts:/var/lib/grafana -p ${port}:3000 grafana/grafana`;
  await type('docker network create watch');
  await type('docker run -d --name metrics --network watch prom/prometheus');
  await type(run);
  const page = await newPage();
  await logIn(page, `http://127.0.0.1:${port}/explore`, 'admin');
  await page.getByRole('link', { name: 'Add a Prometheus' }).click();
  await page.getByLabel('URL').fill('http://localhost:9090');
  await page.keyboard.press('Enter');
  await page.getByText('localhost is not your computer').waitFor();
  await page.getByLabel('URL').fill('http://metrics:9090');
  await page.keyboard.press('Enter');
  await page.getByText('Saved. Prometheus answers.').waitFor();

  await type('docker rm -f charts');
  await type(run);
  await logIn(page, `http://127.0.0.1:${port}/explore`, 'admin');
  await page.locator('textarea').fill('6 * 7');
  await page.keyboard.press('Enter');
  await page.getByRole('cell', { name: '42' }).waitFor();
});
