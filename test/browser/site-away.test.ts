// @module-tag browser-only
import assert from 'node:assert/strict';
import path from 'node:path';
import { expect } from 'vitest';
import { startOddHost } from '../support/site/odd-host.ts';
import { startOwnChromium } from '../support/site/own-chromium.ts';
import { runInTerminal, siteTerminalOf, startSite, untilShown } from '../support/site/site-tab.ts';
import { outputOf, visitWithTerminal } from '../support/site/site-terminal.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf } from '../support/window/walk.ts';
import { killAfterWrites } from './site/kill-steps.ts';

/** Chromium wakes a page's timers once a minute after at most five minutes. The whole test goes on well beyond that. */
const hiddenMsMin = process.env['SAMPLE'] === 'all' ? 600_000 : 0;
const throttleMsMax = 420_000;
/** A timer that asks for a second is throttled if it pauses for so long. */
const throttledPauseMs = 50_000;
/** The page asks the host for this file to say that it is throttled. Nothing else does. */
const signalFile = 'LICENSE';
const requestPauseSeconds = 10;

const container = { name: 'web', image: 'luksa/kubia', livenessProbe: { httpGet: { port: 8080 }, timeoutSeconds: 5 } };
const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { containers: [container] } };
const podFacts = `kubectl get pod web -o jsonpath='{.metadata.uid} {.status.phase} {.status.containerStatuses[0].restartCount}'`;

/** Notes each change of the visibility, and gives the signal. */
const watchPage = `{
  window.states = [];
  document.addEventListener('visibilitychange', () => states.push(document.visibilityState));
  const startMs = Date.now();
  let lastMs = startMs;
  setInterval(() => {
    if (Date.now() - lastMs > ${throttledPauseMs} && Date.now() - startMs > ${hiddenMsMin}) fetch('${signalFile}');
    lastMs = Date.now();
  }, 1000);
}`;

/** The tab has to stay hidden for minutes, so another browser is killed meanwhile. */
const title = 'the lab goes on in a hidden tab, and its writes survive a killed browser';
it.skipIf(process.platform === 'win32')(title, async ({ scratch, recorder, steps: { step } }) => {
  const site = await startSite(scratch);
  const host = await startOddHost(site);
  const chromium = await startOwnChromium(path.join(scratch, 'profile'));
  const before = await chromium.attach();
  recorder.watch(before.page.context());
  let factsBefore = '';
  await step('a pod, a CronJob and a loop run, and another tab covers them', async () => {
    const { page, browser } = before;
    await visitWithTerminal(page, host.url);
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
  const hiddenAtMs = performance.now();
  await killAfterWrites(site, path.join(scratch, 'killed'), step, recorder);
  await step('Chromium throttles the hidden tab’s timers', async () => {
    const hasSignal = () => host.sent.has(new URL(signalFile, host.url).pathname);
    await expect.poll(hasSignal, { timeout: hiddenMsMin + throttleMsMax }).toBe(true);
  });

  const hiddenSeconds = (performance.now() - hiddenAtMs) / 1000;
  const { page } = await chromium.attach();
  recorder.watch(page.context());
  await step('the tab was hidden all the time', async () =>
    assert.deepEqual(await page.evaluate('states'), ['hidden', 'visible']),
  );
  await step('the loop and the CronJob have gone on', async () => {
    await page.bringToFront();
    await siteTerminalOf(page).click();
    await page.keyboard.press('Control+C');
    await untilShown(page, /\^C.*work \$/);
    const hits = Number(await outputOf(page, 'grep -c "hit web" hits.txt'));
    const jobs = Number(await outputOf(page, 'kubectl get jobs | grep -c Complete'));
    console.log(`    ${hits} requests, ${jobs} Jobs in ${Math.round(hiddenSeconds)} s`);
    assert.ok(hits >= (0.8 * hiddenSeconds) / requestPauseSeconds);
    assert.ok(jobs >= Math.max(1, Math.floor(hiddenSeconds / 60) - 1));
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
