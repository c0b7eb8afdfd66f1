import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { findChromium, launchChromium } from '../../scripts/browser.ts';
import { root } from '../../scripts/root.ts';
import { findViolations } from '../browser/axe.ts';
import { argoCdManifest } from '../add-ons/argo-cd/argo-cd-manifest.ts';
import { deployment, manifest, service } from '../add-ons/manifests.ts';
import { needs } from '../support/needs.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { startGitServer } from '../add-ons/argo-cd/repo-server/git-server.ts';
import { buildProgram, sharedCacheFolder } from '../support/program.ts';

const hostile = `"'></textarea><img src=x onerror=alert(1)>`;
const axeSource = readFileSync(new URL(import.meta.resolve('axe-core/axe.min.js')), 'utf8');
const patience = { timeout: 90_000, interval: 500 };

/** A lab with Argo CD, and a repository on loopback. */
async function install() {
  const git = await startGitServer();
  const web = deployment(
    'shop',
    'web',
    { image: 'nginx', env: [{ name: 'NOTE', value: hostile }] },
    { serviceAccountName: '' },
  );
  git.commit('First', {
    'all.yaml': manifest({ ...web, spec: { ...web.spec, replicas: 1 } }, service('shop', 'web', { port: 80 }), {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'keys' },
      stringData: { key: 'hidden' },
    }),
  });
  const program = await buildProgram();
  const folder = path.join(git.folder, '.git', 'lab');
  mkdirSync(folder);
  const cluster = await spawnLab(program, folder, ['--memory'], {
    ...git.network,
    XDG_CACHE_HOME: sharedCacheFolder,
  });
  onTestFinished(async () => void (await cluster.stop()));
  const kubectl = async (line: string, input = ''): Promise<string> => {
    const env = { DRYDOCK_KUBECONFIG: cluster.kubeconfig, DRYDOCK_LAB: folder, XDG_CACHE_HOME: sharedCacheFolder };
    const running = promisify(execFile)(process.execPath, [program.cliPath, 'kubectl', ...line.split(' ')], { env });
    running.child.stdin?.end(input);
    return (await running).stdout;
  };
  await kubectl('apply -f -', argoCdManifest('mine'));
  await kubectl('wait -n mine deployment --all --for=condition=Available --timeout=120s');
  const port = await kubectl('get -n mine service/server -o jsonpath={..nodePort}');
  const password = atob(await kubectl('get -n mine secret/argocd-initial-admin-secret -o jsonpath={.data.password}'));
  return { git, kubectl, port, password };
}

/** Checks a page with axe and for injected markup, and saves its screenshot. */
async function inspect(page: Page, name: string): Promise<void> {
  await page.waitForLoadState();
  await page.evaluate(axeSource); // the page's policy blocks a script tag
  expect(await findViolations(page), name).toEqual([]);
  expect(await page.locator('img').count(), name).toBe(0);
  await page.screenshot({ path: path.join(root, 'test/browser/screens', `argo-cd-${name}.png`), caret: 'initial' });
}

// Without Chromium there is no browser to test in.
it.each([
  ['en', 'https', 'light', 'This is not Argo CD.'],
  ['ko', 'http', 'dark', '로그인'],
] as const)(
  'creates, syncs, edits and deletes an Application in %s over %s',
  needs(findChromium() !== undefined, 'Chromium'),
  async (locale, scheme, colorScheme, greeting) => {
    const { git, kubectl, port, password } = await install();
    const browser = await launchChromium();
    onTestFinished(() => browser.close());
    const page = await browser.newPage({
      locale,
      colorScheme,
      ignoreHTTPSErrors: true,
      viewport: { width: 1366, height: 768 },
    });
    page.setDefaultTimeout(patience.timeout);
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    page.on('console', (message) => /Content Security Policy/.test(message.text()) && errors.push(message.text()));
    const shows = (text: string | RegExp) => expect.poll(() => page.innerText('body'), patience).toMatch(text);
    const click = (name: string) =>
      page.getByRole('button', { name }).or(page.getByRole('link', { name })).first().click();
    const fill = (label: string, value: string) => page.getByLabel(label).fill(value);
    const site = `${scheme}://127.0.0.1:${port}`;

    await page.goto(`${site}/settings/repos`);
    await shows(greeting);
    await inspect(page, `${locale}-login`);
    await page.fill('[name=user]', 'admin');
    await page.fill('[name=password]', password);
    await page.keyboard.press('Enter');

    await fill('Repository URL', hostile);
    await click('CONNECT REPO');
    await shows(`${hostile} is not a full path`);
    await inspect(page, `${locale}-refused`);
    await fill('Repository URL', git.url);
    await click('CONNECT REPO');
    await shows(git.url);
    await inspect(page, `${locale}-repositories`);

    await click('Applications');
    await click('NEW APP');
    await fill('Application Name', 'My Shop');
    await fill('Repository URL', git.url);
    await fill('Path', hostile);
    await page.fill('[name=namespace]', 'shop');
    await click('CREATE');
    await shows('metadata.name: Invalid value');
    await inspect(page, `${locale}-form`);
    await fill('Application Name', 'shop');
    await click('CREATE');
    await shows(`ComparisonError: ${hostile}: app path does not exist`);
    await inspect(page, `${locale}-error`);
    await click('Applications');
    await inspect(page, `${locale}-list`);
    await click('shop');
    await click('EDIT');
    await fill('Path', '.');
    await click('SAVE');
    await shows(/OutOfSync\s+Missing/);

    await click('SYNC');
    await shows('namespaces "shop" not found');
    await page.getByLabel('AUTO-CREATE NAMESPACE').check();
    await click('SYNC');
    await shows(/Deployment\s+web\s+shop\s+Synced\s+Healthy/);
    await page.getByRole('row', { name: 'Deployment web' }).getByRole('link').click();
    await inspect(page, `${locale}-manifest`);
    await fill('LIVE MANIFEST', (await page.inputValue('textarea')).replace(/^ {2}replicas: 1/m, '  replicas: 3'));
    await click('SAVE');
    await shows(/OutOfSync\s+Healthy\s+ReplicaSet.*(\s+Pod\s+web-\S+\s+shop\s+Healthy){3}/);
    await inspect(page, `${locale}-application`);

    git.commit('Second', { 'more.yaml': manifest(service('shop', 'added', { port: 80 })) });
    await click('REFRESH');
    await shows(/added\s+shop\s+OutOfSync\s+Missing/);
    for (const [id, status] of Object.entries({
      '/Service/shop/web': 200,
      '/Secret/shop/keys': 400,
      '/Service/mine/server': 400,
    }))
      expect((await page.request.get(new URL(`shop/resource?id=${id}`, page.url()).href)).status(), id).toBe(status);

    await click('DELETE');
    await inspect(page, `${locale}-delete`);
    await click('DELETE');
    await shows(/\bmine\b/);
    expect(await kubectl('get -n shop deployments,services,secrets -o name')).toBe('');
    await click('Repositories');
    await click('DISCONNECT');
    await expect.poll(() => page.getByRole('table').count(), patience).toBe(0);
    expect(errors).toEqual([]);
  },
);
