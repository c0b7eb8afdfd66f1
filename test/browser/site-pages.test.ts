// @module-tag browser-only
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Page, Route } from 'playwright-core';
import { runCommand } from '../../scripts/browser.ts';
import { createDeferred } from '../../src/base/index.ts';
import {
  focusFirstGroup,
  noticeOf,
  openSite,
  openTerminal,
  runInTerminal,
  siteTerminalOf,
  startSite,
  typeInTerminal,
  untilEditor,
  untilShown,
  untilWelcome,
} from '../support/site/site-tab.ts';
import { openTab } from '../support/site/open-tab.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf } from '../support/window/walk.ts';

const formApp = readFileSync(new URL('testdata/form-app.yaml', import.meta.url), 'base64');

it("the lab's pages open in other tabs, and the lab's tab outlasts rough use", async ({
  browser,
  scratch,
  steps: { step },
}) => {
  const site = await startSite(scratch);
  const wrongLink = `${site.url}?lesson=%5Bx%5D(command:x)`;
  const { context, problems, page: lab } = await openSite(browser, site, { locale: 'en-US' }, wrongLink);
  const welcome = await untilWelcome(lab);
  let app = lab;

  await step('a malformed lesson is reported, with a button to the course map', async () => {
    await partsOf(lab).toast('The link names no lesson').getByRole('button', { name: 'Course Map' }).waitFor();
    await lab.locator('.statusbar-item', { hasText: '3 nodes' }).waitFor();
    await runCommand(lab, 'Notifications: Clear All Notifications');
  });
  await step('the page gets few messages while a command writes a large file', async () => {
    await openTerminal(lab);
    await writeLargeFile(lab);
  });
  await step("a button opens a Service's page", async () => {
    await welcome.locator('button.start').first().click();
    const first = await openTab(lab, () => welcome.getByRole('button', { name: 'Open my app' }).click());
    await first
      .getByText(/hello-\w+-\w+/)
      .first()
      .waitFor();
    assert.ok(first.url().startsWith(`${site.url}page/`), first.url());
    await first.close();
  });
  await step("a link in the terminal opens an Ingress, and the page's absolute paths reach it", async () => {
    await runInTerminal(lab, `clear; echo ${formApp} | base64 -d | kubectl apply -f -`, /ingress\S+ created/);
    const wait = 'until curl -sf web.localhost/host; do sleep 1; done';
    await runInTerminal(lab, `${wait}; clear; echo http://web.localhost:$((80))/`, /web\.localhost:80.*work \$/);
    app = await openTab(lab, () => clickLink(lab, /web\.localhost:\d+/, 'Follow link'));
    await untilTitle(app, /^web\.localhost/);
  });
  await step('a form is posted, and its redirect and cookie arrive', () => sign(app, 'one'));
  await step("a link and a script's redirect with an absolute path stay in the app", async () => {
    await app.getByText('Back').click();
    await sign(app, 'two');
    await app.getByText('Home').click();
    await app.locator('input').waitFor();
  });
  await step('the app still works after the browser has stopped the service worker', async () => {
    const session = await context.newCDPSession(app);
    await session.send('ServiceWorker.enable');
    await session.send('ServiceWorker.stopAllWorkers');
    await app.goto(`${app.url()}thanks`);
    await app.getByRole('heading', { name: 'text=two guest=7' }).waitFor();
  });
  await step('a host with TLS redirects to its https port', async () => {
    await app.goto(app.url().replace('web.localhost', 'safe.localhost').replace('thanks', ''));
    await untilTitle(app, /^safe\.localhost/);
    assert.match(app.url(), /\/page\/https:safe\.localhost/);
  });
  await step('a new tab that the browser would block waits for a click', async () => {
    await runInTerminal(lab, 'clear; kubectl port-forward form 8888:8080', 'Forwarding from 127.0.0.1:8888');
    // Playwright's browser blocks no tab, and each of its calls counts as a click.
    await lab.evaluate("Object.defineProperty(navigator.userActivation, 'isActive', { value: false })");
    await clickLink(lab, /127\.0\.0\.1:8888/, 'Open in Browser');
    const opened = context.waitForEvent('page');
    await noticeOf(lab, 'only after a click').locator('button').click();
    app = await opened;
    await untilTitle(app, /^127\.0\.0\.1:8888$/);
    await untilEditor(lab);
  });
  await step('no request has left the site or failed', async () => {
    // Playwright also reports the absolute paths that the service worker has answered.
    const answered = ['/app.js', '/host'].map((path) => `outside the site: ${new URL(path, site.url)}`);
    assert.deepEqual(new Set(problems), new Set(answered));
  });
  await step('a page says that nothing listens', async () => {
    await siteTerminalOf(lab).locator('textarea').focus();
    await lab.keyboard.press('Control+C');
    await typeInTerminal(lab, 'echo en""ded');
    await untilShown(lab, 'ended');
    await app.reload();
    await app.getByRole('heading', { name: 'Nothing answers at 127.0.0.1:8888' }).waitFor();
  });
  await step("a page says that the lab's tab does not answer, and works once it does", async () => {
    // This suspends the lab's thread without using a core.
    const paused = createDeferred<Route>();
    await context.route('**/paused', (route) => paused.resolve(route));
    const hang = `{ const request = new XMLHttpRequest(); request.open('GET', '${site.url}paused', false); request.send(); }`;
    for (const worker of lab.workers())
      if (await worker.evaluate("'drydockVsCode' in self")) worker.evaluate(hang).catch(() => undefined);
    const route = await paused.promise;
    await app.reload();
    await app.getByRole('heading', { name: 'Drydock’s tab does not answer' }).waitFor();
    await partsOf(app).picture('site-page-paused');
    await route.fulfill({ body: '' });
    await app.reload();
    await app.getByRole('heading', { name: 'Nothing answers at' }).waitFor();
  });
  await step('a slow pattern ends, and a lookahead is refused', () => searchWithPatterns(lab));

  const second = await context.newPage();
  await step('a tab whose thread hangs says that another one has taken over', async () => {
    const workers = lab.workers();
    assert.ok(workers.length > 0);
    // This waits without using a core, unlike a loop.
    await context.route('**/never', () => {});
    const hang = `{ const request = new XMLHttpRequest(); request.open('GET', '${site.url}never', false); request.send(); }`;
    for (const worker of workers) worker.evaluate(hang).catch(() => undefined);
    await second.goto(`${site.url}?lesson=first-app&step=no-such-step`);
    await second.getByRole('button', { name: 'Continue here' }).click();
    await noticeOf(lab, 'Your saved work is there').waitFor({ timeout: 60_000 });
    await lab.close();
  });
  await step('the page covers the editor until the lesson is open, and an unknown step is reported', async () => {
    await noticeOf(second, 'Opening the lesson').waitFor();
    await untilEditor(second);
    assert.ok((await second.locator('.tab', { hasText: 'Pods: your first app' }).count()) > 0);
    await second.locator('.notification-toast', { hasText: 'no such step' }).waitFor();
  });
  await step("a page says that the lab's tab is closed", async () => {
    await second.close();
    await app.reload();
    await app.getByRole('heading', { name: 'Drydock is not open' }).waitFor();
  });
});

/** Clicks the start of a link in the terminal, once its hover is shown. All letters there have one width. */
async function clickLink(lab: Page, link: RegExp, hover: string): Promise<void> {
  const row = siteTerminalOf(lab).locator('.xterm-rows > div', { hasText: link }).first();
  const column = (await row.innerText()).search(link) + 2;
  const cursor = await siteTerminalOf(lab).locator('.xterm-cursor').boundingBox();
  const box = await row.boundingBox();
  assert.ok(cursor && box);
  const x = box.x + column * cursor.width;
  await lab.mouse.move(x, box.y + 4 * box.height); // xterm looks for links only when the pointer enters a row
  await lab.mouse.move(x, box.y + box.height / 2);
  await lab.locator('.monaco-hover:visible', { hasText: hover }).waitFor();
  await lab.keyboard.down('ControlOrMeta');
  await lab.mouse.down();
  await lab.mouse.up();
  await lab.keyboard.up('ControlOrMeta');
}

async function sign(app: Page, text: string): Promise<void> {
  await app.locator('input').fill(text);
  await app.keyboard.press('Enter');
  await app.getByRole('heading', { name: `text=${text} guest=7` }).waitFor();
  assert.match(app.url(), /\/page\/web\.localhost[:\d]*\/thanks$/);
}

const untilTitle = (app: Page, title: RegExp) => app.waitForFunction(`${title}.test(document.title)`);

async function writeLargeFile(lab: Page): Promise<void> {
  await lab.evaluate(`{
    const { get } = Object.getOwnPropertyDescriptor(MessageEvent.prototype, 'data');
    window.seen = new Set();
    Object.defineProperty(MessageEvent.prototype, 'data', { get() { seen.add(this); return get.call(this); } });
  }`);
  await runInTerminal(lab, 'clear; head -c 50000000 /dev/zero > big.bin; rm big.bin; echo wri""tten', /written.*\$/);
  const count = Number(await lab.evaluate('seen.size'));
  console.log(`    ${count} messages`);
  assert.ok(count < 1000, `${count} messages`);
}

async function searchWithPatterns(lab: Page): Promise<void> {
  await runInTerminal(lab, `echo '${'a'.repeat(40)}!' > slow.txt; echo aa >> slow.txt; git`, 'such as git');
  await focusFirstGroup(lab);
  await lab.keyboard.press('ControlOrMeta+Shift+F');
  await lab.locator('.search-view .codicon-regex').first().click();
  const field = lab.locator('.search-view textarea').first();
  await field.fill('^(a+)+$');
  await lab.locator('.search-view .messages', { hasText: '1 result in 1 file' }).waitFor();
  await field.fill('a(?=b)');
  await lab.getByText('which has no lookahead').first().waitFor();
}
