// @module-tag browser-only
import assert from 'node:assert/strict';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { startOwnChromium } from '../support/site/own-chromium.ts';
import { runInTerminal, siteTerminalOf, startSite, untilShown } from '../support/site/site-tab.ts';
import { outputOf, visitWithTerminal } from '../support/site/site-terminal.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf } from '../support/window/walk.ts';

/** Chromium wakes a page's timers once a minute after at most five minutes. The rest shows what the lab does then. */
const hiddenMinutes = 10;
const requestPauseSeconds = 10;

const container = { name: 'web', image: 'luksa/kubia', livenessProbe: { httpGet: { port: 8080 }, timeoutSeconds: 5 } };
const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { containers: [container] } };
const podFacts = `kubectl get pod web -o jsonpath='{.metadata.uid} {.status.phase} {.status.containerStatuses[0].restartCount}'`;

/** Notes each change of the visibility, and the longest pause of a timer that asks for a second. */
const watchPage = `{
  const seen = (window.seen = { states: [], pauseMsMax: 0 });
  document.addEventListener('visibilitychange', () => seen.states.push(document.visibilityState));
  let lastMs = Date.now();
  setInterval(() => {
    seen.pauseMsMax = Math.max(seen.pauseMsMax, Date.now() - lastMs);
    lastMs = Date.now();
  }, 1000);
}`;

it.skipIf(process.platform === 'win32')('the lab goes on in a hidden tab', async ({ scratch, recorder, steps }) => {
  const { step } = steps;
  const site = await startSite(scratch);
  const chromium = await startOwnChromium(path.join(scratch, 'profile'));
  const before = await chromium.attach();
  recorder.watch(before.page.context());
  let factsBefore = '';
  await step('a pod, a CronJob and a loop run, and another tab covers them', async () => {
    const { page, browser } = before;
    await visitWithTerminal(page, site.url);
    const commands = [
      `echo '${JSON.stringify(pod)}' | kubectl apply -f -`,
      `kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- date`,
      `kubectl patch cronjob tick -p '{"spec":{"successfulJobsHistoryLimit":30}}'`,
      'until kubectl exec web -- curl -s localhost:8080; do sleep 1; done',
    ];
    await runInTerminal(page, commands.join('; '), 'hit web');
    factsBefore = await outputOf(page, podFacts);
    assert.match(factsBefore, / Running 0$/);
    const request = 'kubectl exec web -- curl -s localhost:8080 | tee -a hits.txt';
    await runInTerminal(page, `clear; while true; do ${request}; sleep ${requestPauseSeconds}; done`, 'hit web');

    await page.evaluate(watchPage);
    const session = await browser.newBrowserCDPSession();
    await session.send('Target.createTarget', { url: 'about:blank' });
  });

  await before.browser.close(); // a tab stays visible while Playwright is attached
  await setTimeout(hiddenMinutes * 60_000);
  const { page } = await chromium.attach();
  recorder.watch(page.context());

  await step('the tab was hidden all the time, and Chromium has throttled its timers', async () => {
    const seen = await page.evaluate<{ states: string[]; pauseMsMax: number }>('window.seen');
    console.log(`    the page's timer paused for up to ${seen.pauseMsMax} ms`);
    assert.deepEqual(seen.states, ['hidden', 'visible']);
    assert.ok(seen.pauseMsMax > 50_000);
  });
  await step('the loop and the CronJob have gone on', async () => {
    await page.bringToFront();
    await siteTerminalOf(page).click();
    await page.keyboard.press('Control+C');
    await untilShown(page, /\^C.*work \$/);
    const hits = Number(await outputOf(page, 'grep -c "hit web" hits.txt'));
    const jobs = Number(await outputOf(page, 'kubectl get jobs | grep -c Complete'));
    console.log(`    ${hits} requests, ${jobs} Jobs`);
    assert.ok(hits >= (0.8 * hiddenMinutes * 60) / requestPauseSeconds);
    assert.ok(jobs >= hiddenMinutes - 1);
  });
  await step('the nodes have stayed Ready, and no pod was evicted or restarted', async () => {
    assert.equal(await outputOf(page, 'kubectl get nodes | grep -cw Ready'), '3');
    assert.equal(await outputOf(page, podFacts), factsBefore);
    const restarts = `kubectl get pods -A -o jsonpath='{..restartCount}' | tr ' ' '\\n' | sort -u`;
    assert.equal(await outputOf(page, restarts), '0');
    const reasons = await outputOf(page, `kubectl get events -A -o jsonpath='{..reason}' | tr ' ' '\\n' | sort -u`);
    assert.match(reasons, /Started/);
    assert.doesNotMatch(reasons, /NotReady|Evict/);
    await partsOf(page).picture('site-hidden');
  });
});
