// @module-tag browser-only
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { webviewWith } from '../../scripts/browser.ts';
import { downloadListFile, packedEnding } from '../../src/editor/web/offline/protocol.ts';
import { sampleOf } from '../long/sample.ts';
import { listFirstPods, startFirstApp } from '../support/site/first-visit.ts';
import { type OddHost, renameBuild, startOddHost } from '../support/site/odd-host.ts';
import { openTab } from '../support/site/open-tab.ts';
import {
  countAlerts,
  createVisitor,
  noticeOf,
  openTerminal,
  runInTerminal,
  startSite,
  untilEditor,
  untilOffline,
  untilShown,
} from '../support/site/site-tab.ts';
import { outputOf, visitWithTerminal } from '../support/site/site-terminal.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { partsOf, waitMsMax } from '../support/window/walk.ts';

const viewport = { width: 1366, height: 650 };
const noConnection = '사이트에 연결할 수 없고';

it('a connection that drops before the cache is complete blames no pod', async ({ browser, scratch, steps }) => {
  const { step } = steps;
  const host = await startOddHost(await startSite(scratch));
  const { context } = await createVisitor(browser, host, { locale: 'ko-KR', viewport });
  const page = await context.newPage();
  page.on('dialog', (dialog) => void dialog.accept());
  const { toast, picture } = partsOf(page);

  await step('a connection that drops in the middle of the editor’s script gets a notice', async () => {
    host.stalls = (url) => url.endsWith(packedEnding);
    await page.goto(host.url, { waitUntil: 'commit' });
    await noticeOf(page, t('Drydock could not be loaded. Check your connection.')).waitFor();
    host.stalls = () => false;
  });
  await step('the first app runs, and the cache stays incomplete', async () => {
    keepCacheIncomplete(host);
    await startFirstApp(page, host);
    await listFirstPods(page);
    await page.locator('.statusbar-item', { hasText: t('Needs the network') }).waitFor();
  });
  await step('docker run ends, and one notice names the connection', async () => {
    host.connection = 'silent';
    await runInTerminal(page, 'clear; docker run hello-world', /네트워크 연결이 없고.*work \$/);
    await toast(noConnection).waitFor();
    await picture('site-no-connection');
  });
  await step('a new pod waits, and does not fail', async () => {
    host.connection = 'refusing';
    await runInTerminal(page, 'clear; kubectl run kubia --image=luksa/kubia', 'created');
    await runInTerminal(
      page,
      'for i in 1 2 3 4 5; do sleep 1; echo $i; done; clear; kubectl get pod kubia',
      /0\/1\s+ContainerCreating\s+0/,
    );
    assert.equal(await countAlerts(page), 1);
  });
  await step('a reload without the host starts the editor with what the cache has', async () => {
    await page.reload();
    await untilEditor(page);
    await untilShown(page, '$');
    await runInTerminal(page, 'clear; kubectl get pod kubia', /0\/1/);
    await picture('site-no-connection-reloaded');
  });
  await step('with the connection back, the pod starts by itself, and Docker works', async () => {
    Object.assign(host, { connection: 'up', refuses: () => false });
    await untilOffline(page);
    await runInTerminal(
      page,
      'clear; until kubectl exec kubia -- curl -s localhost:8080; do sleep 1; done',
      'hit kubia',
    );
    await runInTerminal(page, 'clear; kubectl get pod kubia', /Running\s+0\s/);
    await runInTerminal(page, 'clear; docker run hello-world | head -3', 'Hello from Docker');
  });
});

it('the site works without its host, takes an update, and gives its room to the work', async ({
  browser,
  scratch,
  steps: { step },
}) => {
  const host = await startOddHost(await startSite(scratch));
  Object.assign(host, { hidesEndings: true, missingStatus: 200, compresses: true });
  const { context } = await createVisitor(browser, host, { locale: 'ko-KR', viewport });
  const page = await context.newPage();
  page.on('dialog', (dialog) => void dialog.accept());
  const reload = async () => {
    await page.reload();
    await untilEditor(page);
    return page.locator('html').getAttribute('data-drydock');
  };
  const foreign = `drydock ${new URL('..', host.url)} drydock-000000000000`;

  await step('a host like Cloudflare Pages or CloudFront sends each bundle once, and none of 10 MB', async () => {
    await startFirstApp(page, host);
    await untilOffline(page);
    await partsOf(page).picture('site-offline-ready');
    const bytes = [...host.sent.values()].flat().reduce((sum, size) => sum + size);
    console.log(`    ${bytes} bytes in ${host.sent.size} files`);
    const repeated = [...host.sent].filter(([file, sizes]) => /\/bundles\//.test(file) && sizes.length > 1);
    assert.deepEqual(repeated, []);
    assert.ok(Math.max(...[...host.sent.values()].flat()) < 10_000_000);
  });
  await step('without the host, Open in Browser and the handbook work for the first time', async () => {
    host.connection = 'refusing';
    const welcome = await webviewWith(page, 'button.start');
    const app = await openTab(page, () => welcome.getByRole('button', { name: '내 앱 열기' }).click());
    await app
      .getByText(/hello-\w+-\w+/)
      .first()
      .waitFor();
    assert.equal((await app.goto(`${host.url}NOTICE.txt`))?.status(), 200);
    await app.close();
  });
  await step('behind a silent network, the next visit has its panels, Node.js, Docker and jq', async () => {
    host.connection = 'silent';
    await reload();
    await webviewWith(page, '.summary:has-text("파드 2개 중 2개 준비됨")');
    await openTerminal(page);
    assert.equal(await outputOf(page, `docker run --rm node:22 node -p '6*7' 2>/dev/null | jq '.+1'`), '43');
    assert.equal(await countAlerts(page), 0);
  });
  await step('after an update, the open tab goes on with its own build', async () => {
    host.connection = 'up';
    renameBuild(host, 'drydock-111111111111');
    await page.evaluate(`caches.open('${foreign}').then(() => {})`);
    assert.match(await outputOf(page, 'minikube version'), /minikube version/);
  });
  await step(
    'the next start takes the new one, and starts the old one offline until the new one is whole',
    async () => {
      keepCacheIncomplete(host);
      assert.equal(await reload(), 'drydock-111111111111');
      host.connection = 'refusing';
      assert.notEqual(await reload(), 'drydock-111111111111');
    },
  );
  await step('when it is whole, only this site’s old cache is gone', async () => {
    Object.assign(host, { connection: 'up', refuses: () => false });
    await reload();
    await untilOffline(page);
    const names = await listCaches(page);
    assert.deepEqual(
      names.filter((name) => name.includes(' drydock-')).sort(),
      [foreign, `drydock ${host.url} drydock-111111111111`].sort(),
    );
  });
  await step('work that needs the cache’s room gets it, without an error', async () => {
    const session = await context.newCDPSession(page);
    const { origin } = new URL(host.url);
    const { usage } = await session.send('Storage.getUsageAndQuota', { origin });
    await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: usage + 1_000_000 });
    await untilShown(page, '$');
    // Chromium looks at the quota only now and then, so this writes until it does.
    await runInTerminal(
      page,
      'clear; echo fil""ling; while true; do head -c 3000000 /dev/urandom > big; sleep 1; done',
      'filling',
    );
    await partsOf(page).toast('오프라인 사본을 지웠습니다').waitFor();
    await page.keyboard.press('Control+C');
    await runInTerminal(page, 'clear; head -c 20000000 /dev/urandom > big; echo sto""red', /stored.*\$/);
    assert.deepEqual(await listCaches(page), [foreign]);
    assert.equal(await countAlerts(page), 0);
  });
});

it('a browser without room for the offline copy keeps none, and stores the work', async ({
  browser,
  scratch,
  steps: { step },
}) => {
  const site = await startSite(scratch);
  const { context } = await createVisitor(browser, site, { locale: 'en-US', viewport });
  const page = await context.newPage();
  page.on('dialog', (dialog) => void dialog.accept());
  const session = await context.newCDPSession(page);
  await session.send('Storage.overrideQuotaForOrigin', { origin: new URL(site.url).origin, quotaSize: 20_000_000 });

  await step('the copy is given up without an error', async () => {
    await visitWithTerminal(page, site.url);
    await runInTerminal(page, 'echo mine > kept.txt; kubectl create configmap kept', 'kept created');
    await expect.poll(() => listCaches(page), { timeout: 3 * waitMsMax }).toEqual([]);
    await page.locator('[id$="drydock.offline"]').waitFor({ state: 'hidden' });
    await runInTerminal(page, 'clear; head -c 5000000 /dev/urandom > big; echo sto""red', /stored.*\$/);
    assert.equal(await countAlerts(page), 0);
  });
  await step('the next visit has the work', async () => {
    await page.reload();
    await untilEditor(page);
    await untilShown(page, '$');
    const output = await outputOf(page, 'cat kept.txt; wc -c < big; kubectl get configmap/kept -o name');
    assert.equal(output, 'mine 5000000 configmap/kept');
    assert.equal(await countAlerts(page), 0);
  });
});

it.for(sampleOf('statuses', [200, 403, 404] as const, 1))(
  'a host that answers a missing file with %i',
  async (status, { browser, scratch, steps }) => {
    const host = await startOddHost(await startSite(scratch));
    host.missingStatus = status;
    const { context } = await createVisitor(browser, host, { locale: 'en-US', viewport });
    const page = await context.newPage();
    page.on('dialog', (dialog) => void dialog.accept());

    await steps.step(
      'a tab without its whole build asks for a reload after an update, and keeps the work',
      async () => {
        keepCacheIncomplete(host);
        await visitWithTerminal(page, host.url);
        await runInTerminal(page, 'echo mine > kept.txt; kubectl create configmap kept', 'kept created');
        renameBuild(host, 'drydock-222222222222');
        await runInTerminal(page, 'clear; minikube status; echo do""ne', 'done');
        const button = partsOf(page).toast('new version of Drydock').getByRole('button', { name: 'Reload the page' });
        await Promise.all([page.waitForEvent('domcontentloaded'), button.click()]);
        await untilEditor(page);
        await untilShown(page, '$');
        assert.equal(await outputOf(page, 'cat kept.txt; kubectl get configmap/kept -o name'), 'mine configmap/kept');
      },
    );
    await steps.step('a start that lacks a file says so, and stores no page in its place', async () => {
      renameBuild(host, 'drydock-333333333333');
      rmSync(path.join(host.folder, 'drydock-333333333333', 'en', 'loader.js'));
      await page.reload();
      await noticeOf(page, 'could not be loaded').waitFor();
      assert.equal(await page.evaluate(`caches.match('${host.url}drydock-333333333333/en/loader.js')`), undefined);
    });
  },
);

/** The page needs this file's list to download more than the tab asks for. */
function keepCacheIncomplete(host: OddHost): void {
  host.refuses = (url) => url.endsWith(`/${downloadListFile}`);
}

const listCaches = (page: Page): Promise<string[]> => page.evaluate('caches.keys()');
