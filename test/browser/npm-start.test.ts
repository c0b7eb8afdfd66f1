// @module-tag fixed-ports
import assert from 'node:assert/strict';
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect } from 'vitest';
import { plainFiles, runCommand, webviewWith } from '../../scripts/browser.ts';
import { freePort } from '../../scripts/code-server.ts';
import { root } from '../../scripts/root.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { it } from '../support/window/fixture.ts';
import { screens, waitMsMax } from '../support/window/walk.ts';

/** VS Code looks for profiles that late after a terminal was opened. */
const profilesMs = 3000;
const edit = '# my own line\n';
let started: { readonly child: ChildProcess; readonly url: string } | undefined;

/** As somebody does them who has just cloned this and has no VS Code. */
it('npm start leads through the README’s first steps', async ({ walk, onTestFinished }) => {
  const { browser, step } = walk;
  const scratch = temporaryFolder('ds-'); // unlike the fixture's folder, it outlives onTestFinished
  const manifest = path.join(scratch, 'workspace', 'kubia-rc.yaml');
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, ...plainFiles });
  const page = await context.newPage();
  page.setDefaultTimeout(waitMsMax);
  onTestFinished(stop);
  await step('npm start prints an address, and there VS Code shows the sample and Drydock', async () => {
    started = await start(scratch);
    await page.goto(started.url);
    await page.locator('.activitybar [aria-label^="Drydock"]').first().waitFor();
    await page.locator('.tab', { hasText: 'Welcome' }).waitFor();
  });
  await step('its webviews load', async () => {
    await webviewWith(page, 'h1');
  });
  await step('only the link’s secret gets in, and no file or command line has it', async () => {
    const secret = new URL(started?.url ?? '').hash.slice(1);
    const file = new URL(`../vscode-remote-resource?path=${manifest}`, started?.url);
    assert.match(secret, /^[\da-f]{64}$/);
    const statusWith = async (value: string) =>
      (await fetch(file, { headers: { cookie: `code-server-session=${value}` } })).status;
    assert.deepEqual(await Promise.all(['', '0'.repeat(64), secret].map(statusWith)), [401, 401, 200]);
    assert.ok(!page.url().includes(secret));
    assert.ok(!(await (await fetch(started?.url ?? '')).text()).includes(secret));
    assert.ok(!execFileSync('ps', ['-Aww', '-o', 'args']).includes(secret));
    const places = [scratch, path.join(root, '.vscode-test', 'start.log')];
    assert.equal(spawnSync('grep', ['-rlFf', '-', ...places], { input: secret, encoding: 'utf8' }).stdout, '');
  });
  await step('the sample is trusted, so its first app runs', async () => {
    await page.locator('.monaco-list-row', { hasText: 'kubia-rc.yaml' }).first().dblclick();
    await page.locator('.codelens-decoration a', { hasText: 'Apply' }).first().click();
    await page.locator('.codelens-decoration', { hasText: '1/1 ready' }).waitFor();
    assert.equal(await page.locator('.statusbar-item', { hasText: 'Restricted Mode' }).count(), 0);
    // forwarded ports are announced, one by one
    assert.equal(await page.locator('.statusbar-item [aria-label="No Ports Forwarded"]').count(), 1);
    await page.screenshot({ path: path.join(screens, '40-npm-start.png') });
  });
  await step('new terminals have kubectl; only the first comes before VS Code knows the profile', async () => {
    await runCommand(page, 'Terminal: Create New Terminal');
    const ours = page.locator('.terminal-tabs-entry', { hasText: 'Drydock' }).first();
    // The first command of a window may show no terminal, and tabs appear only with the second terminal.
    for (let tries = 0; tries < 4; tries++) {
      await ours.waitFor({ timeout: profilesMs }).catch(() => undefined);
      if (await ours.isVisible()) break;
      await runCommand(page, 'Terminal: Create New Terminal');
    }
    await ours.waitFor();
  });
  await step('the next start has the same address with a new secret, and what the learner wrote', async () => {
    appendFileSync(manifest, edit);
    const before = started?.url;
    await stop();
    started = await start(scratch);
    assert.equal(started.url.split('#')[0], before?.split('#')[0]);
    assert.notEqual(started.url, before);
    await page.goto(started.url);
    await page.locator('.monaco-list-row', { hasText: 'kubia-rc.yaml' }).first().waitFor();
    assert.ok(readFileSync(manifest, 'utf8').endsWith(edit));
  });
  await step('a VS Code of this machine opens the sample in a profile apart, as the only trusted folder', async () => {
    const [bin, home, log] = ['bin', 'home', 'code.log'].map((name) => path.join(scratch, name)) as [
      string,
      string,
      string,
    ];
    mkdirSync(bin);
    writeFileSync(
      path.join(bin, 'code'),
      `#!/bin/sh\nif [ "$1" = --version ]; then echo 1.139.1; else printf '%s\\n' "$@" >> '${log}'; fi\n`,
      { mode: 0o755 },
    );
    const child = spawn(process.execPath, [path.join(root, 'scripts', 'bootstrap.mjs'), 'start', '--profile', home], {
      stdio: ['ignore', 'ignore', 'inherit'],
      env: { ...process.env, PATH: `${bin}:${process.env['PATH'] ?? ''}` },
    });
    assert.equal(await new Promise((resolve) => child.once('exit', resolve)), 0);
    const apart = ['user-data', 'extensions', 'shared-data'].flatMap((name) => [
      `--${name}-dir`,
      path.join(home, name),
    ]);
    // This stand-in installs nothing, so it is given the whole package next.
    const [install = '', whole = '', open = ''] = readFileSync(log, 'utf8').split('--force\n');
    assert.deepEqual(install.split('\n').slice(0, 7), [...apart, '--install-extension']);
    assert.match(whole, /drydock-[\d.]+\.vsix/);
    assert.deepEqual(open.trim().split('\n'), [...apart, '--new-window', '--wait', path.join(home, 'workspace')]);
    const database = new DatabaseSync(path.join(home, 'shared-data', 'sharedStorage', 'state.vscdb'));
    const trusted = database
      .prepare('SELECT value FROM ItemTable')
      .all()
      .map((row) => String(row['value']));
    database.close();
    assert.deepEqual(
      trusted.flatMap((value) => [...value.matchAll(/"path":"([^"]*)"/g)].map((match) => match[1])),
      [path.join(home, 'workspace')],
    );
  });
});

it('no page of a pod gets the editor’s cookie', async ({ walk, onTestFinished }) => {
  const scratch = temporaryFolder('ds-');
  const context = await walk.browser.newContext({ viewport: { width: 1440, height: 900 }, ...plainFiles });
  context.setDefaultTimeout(waitMsMax);
  const page = await context.newPage();
  onTestFinished(stop);
  started = await start(scratch);
  const editor = new URL(started.url);
  await page.goto(started.url);

  await walk.step('Open my app leads to another origin, and tells it nothing of the editor', async () => {
    const welcome = await webviewWith(page, 'button.start');
    await welcome.locator('button.start').first().click();
    const opened = context.waitForEvent('page');
    await welcome.locator('button', { hasText: 'Open my app' }).click();
    const site = await opened;
    await site.locator('li.now').waitFor();
    assert.notEqual(new URL(site.url()).origin, editor.origin);
    assert.deepEqual(await site.evaluate('[document.cookie, document.referrer, window.opener]'), ['', '', null]);
    const proxied = await page.evaluate(`fetch('absproxy/${new URL(site.url()).port}/').then(({ status }) => status)`);
    assert.equal(proxied, 403);
  });

  const lab = path.join(scratch, 'server-data', 'User', 'globalStorage', 'drydock.drydock', 'lab');
  const env = { ...process.env, HOME: scratch, DRYDOCK_LAB: lab, DRYDOCK_KUBECONFIG: path.join(lab, 'kubeconfig') };
  const cli = ['--', path.join(root, 'dist', 'cli.js')];
  const run = (...args: string[]): string =>
    execFileSync(process.execPath, [...cli, ...args], { env, encoding: 'utf8', stdio: 'pipe' });
  const echo = `echo 'server { listen 80; default_type text/html; return 200 "cookie=[$http_cookie]"; }' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`;
  const expectNoCookie = async (port: number | string): Promise<void> => {
    const site = await context.newPage();
    for (const host of ['127.0.0.1', 'localhost', 'shop.localhost'])
      for (const folder of ['/', '/vscode/', '/_static/']) {
        await expect.poll(() => site.goto(`http://${host}:${port}${folder}`), { timeout: waitMsMax }).toBeTruthy();
        assert.equal(await site.locator('body').innerText(), 'cookie=[]', `${host}${folder}`);
      }
    await site.close();
  };
  await walk.step('a node port', async () => {
    run('kubectl', 'run', 'echo', '--image=nginx', '--port=80', '--command', '--', 'sh', '-c', echo);
    run('kubectl', 'expose', 'pod', 'echo', '--type=NodePort');
    run('kubectl', 'wait', '--for=condition=Ready', 'pod/echo');
    await expectNoCookie(run('kubectl', 'get', 'service', 'echo', '-o', 'jsonpath={.spec.ports[0].nodePort}'));
  });
  await walk.step('a port-forward', async () => {
    const port = await freePort();
    const forward = spawn(process.execPath, [...cli, 'kubectl', 'port-forward', 'echo', `${port}:80`], { env });
    onTestFinished(() => void forward.kill());
    await expectNoCookie(port);
  });
  await walk.step('a published port of Docker', async () => {
    const port = await freePort();
    run('docker', 'run', '-d', '-p', `${port}:80`, 'nginx', 'sh', '-c', echo);
    await expectNoCookie(port);
  });
  await walk.step('the editor’s own port does not tell where the cookie goes', async () => {
    const answer = await fetch(editor.origin, { redirect: 'manual' });
    assert.equal(answer.status, 404);
    assert.equal(await answer.text(), 'Open the link that npm start has printed.\n');
  });
});

/** Runs `npm start` in a profile of its own until it says where VS Code is. */
async function start(scratch: string): Promise<{ child: ChildProcess; url: string }> {
  const child = spawn(
    process.execPath,
    [path.join(root, 'scripts', 'bootstrap.mjs'), 'start', '--browser', '--profile', scratch],
    { stdio: ['ignore', 'pipe', 'inherit'], env: { ...process.env, HOME: scratch } },
  );
  let output = '';
  const url = await new Promise<string>((resolve, reject) => {
    child.stdout.on('data', (chunk: Buffer) => {
      output += chunk.toString();
      const address = /^ {2}(http:\S+)$/m.exec(output)?.[1];
      if (address !== undefined) resolve(address);
    });
    child.once('exit', () => reject(new Error(`npm start ended: ${output}`)));
  });
  return { child, url };
}

async function stop(): Promise<void> {
  const child = started?.child;
  started = undefined;
  if (child === undefined || child.exitCode !== null) return;
  const exited = new Promise((resolve) => child.once('exit', resolve));
  child.kill('SIGTERM');
  await exited;
}
