import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Frame, Page } from 'playwright-core';
import { root } from '../../scripts/root.ts';
import { message } from '../../src/base/index.ts';
import type { ScenarioView, TrialHostMessage, TrialView } from '../../src/editor/protocol/index.ts';
import { findViolations } from './axe.ts';
import { type GraphPageOptions, openPage, releasePage, setTheme } from './graph-page.ts';
import { settle, settleForPicture } from './objects-page.ts';
import { scenes } from './trial-scenes.ts';

/** The panel in a window of 1366×650 with the side bar open: alone, and beside an editor. */
const whole = { width: 1016, height: 555 };
const half = { ...whole, width: 508 };

const notes = [message('{0}', 'The pods would pass the Pod Security level baseline.')];
const notTried: ScenarioView = { ...scenes.sound, key: { kind: 'drain' }, state: 'not-tried', notes };

/** The trial panel as it is shipped, in a page of its own. */
async function openTrialPage(browser: Browser, { language = 'en', ...look }: GraphPageOptions) {
  const page = await openPage(browser, look);
  const read = (...parts: string[]) => readFileSync(path.join(root, ...parts), 'utf8');
  await page.addScriptTag({ content: read('dist', 'webview', 'trial.js') });
  const post = (sent: TrialHostMessage) => page.evaluate(`postMessage(${JSON.stringify(JSON.stringify(sent))}, '*')`);
  const strings = language === 'ko' ? JSON.parse(read('media', 'l10n', 'bundle.l10n.ko.json')) : {};
  await post({ type: 'init', language, strings });
  const show = async (trial: Partial<TrialView>, ...scenarios: readonly (ScenarioView | null)[]): Promise<void> => {
    await post({ type: 'trial', trial: { project: 'shop', status: 'failed', notes, ...trial }, scenarios });
    await settle(page);
  };
  const picture = (name: string) => settleForPicture(page, `trial-page-${name}`);
  return { page, show, picture };
}

/** What is out of sight of the verdict and the first scenario, and the words of gaps that are cut or cover each other. */
export function findHiddenParts(page: Page | Frame): Promise<readonly string[]> {
  return page.evaluate(`(() => {
    const first = document.querySelector('.scenario');
    const parts = [document.querySelector('h1'), first.querySelector('.button'), first.querySelector('.picture'), ...first.querySelectorAll('.words')];
    const main = document.querySelector('main');
    const isWhole = ({ top, right, bottom, left }) => top >= 0 && left >= 0 && right <= innerWidth && bottom <= innerHeight;
    const hidden = parts.filter((part) => !isWhole(part.getBoundingClientRect())).map((part) => part.className || part.tagName);
    return main.scrollWidth > main.clientWidth ? [...hidden, 'too wide'] : hidden;
  })()`);
}

/** Each scene has its finding, picture and button in sight, and passes axe. */
export async function checkTrialFits(browser: Browser): Promise<void> {
  const hidden: string[] = [];
  for (const [size, look] of Object.entries({ whole, half })) {
    const { page, show, picture } = await openTrialPage(browser, { ...look, language: size === 'half' ? 'ko' : 'en' });
    for (const [name, scene] of Object.entries(scenes).filter(([, { state }]) => state === 'failed')) {
      await show({}, scenes.sound, notTried, scene);
      await picture(`${size}-${name}`);
      hidden.push(...(await findHiddenParts(page)).map((part) => `${name}, ${size}: ${part}`));
    }
    await show({}, scenes.noReadiness, scenes.crash, scenes.sound, notTried);
    for (const theme of ['dark', 'light', 'high-contrast'] as const) {
      await setTheme(page, theme);
      assert.deepEqual(await findViolations(page), [], theme);
    }
    await releasePage(page);
  }
  assert.deepEqual(hidden, []);
}

/** From the start to a repeat, by keyboard. */
export async function checkTrialBehaviour(browser: Browser): Promise<void> {
  const { page, show, picture } = await openTrialPage(browser, whole);
  const lastSent = () => page.evaluate('sent.at(-1)');
  const press = (name: string) => page.getByRole('button', { name }).first().press('Enter');
  const verdict = async () => (await page.getByRole('status').innerText()).slice(1).replace(/\s+/g, ' ').trim();
  const focused = () => page.evaluate<string>('document.activeElement.textContent');
  const failed = scenes.noReadiness;

  await show({ status: 'running', notes: [] }, failed, { ...scenes.outage, state: 'running' });
  await picture('running');
  assert.equal(await verdict(), 'Trying shop… 2/2 · Outage of store');
  const cutPx = await page.locator('.edit pre').evaluate((box) => box.scrollHeight - box.clientHeight);
  assert.equal(cutPx, 0, 'the usual fix is whole');
  await press('Fix and Try Again');
  assert.deepEqual(await lastSent(), { type: 'ready' });
  await press('Stop');
  assert.deepEqual(await lastSent(), { type: 'stop' });

  await show({}, null, scenes.outage);
  assert.equal(await page.getByRole('img').count(), 1, 'a passed scenario folds');
  assert.match(await page.locator('.finding').innerText(), /<b>shop<\/b>/);
  await press('k8s/app.yaml:14');
  assert.deepEqual(await lastSent(), { type: 'openPlace', scenario: 0, finding: 0 });
  await press('Show as text');
  await page.getByRole('row', { name: /1\.3–4\.0 s.*b2nrw.*Gets requests, but does not listen yet/ }).waitFor();
  await picture('text');
  assert.deepEqual(await findViolations(page), []);
  await press('Show as picture');
  await press('Fix and Try Again');
  assert.deepEqual(await lastSent(), { type: 'fix', scenario: 0, finding: 0 });

  const before = failed.findings.map(({ measurement }) => measurement);
  const stale: ScenarioView = { ...scenes.outage, staleness: 'edit' };
  await show(
    { status: 'running', repeated: 0 },
    { ...failed, state: 'waiting', record: undefined, findings: [], before },
    stale,
  );
  assert.match(await focused(), /Rollout of shop/);
  await show({ status: 'partial', repeated: 0 }, { ...scenes.sound, before }, null);
  await press('Outage of store Passed, before the edit');
  await picture('repeated');
  assert.equal(await verdict(), 'No verdict yet Only “Rollout of shop” was tried again.');
  assert.match(await page.locator('.comparison').innerText(), /lost \d+ of 280.*Answered: 280 · Lost: 0/s);

  await show({ status: 'untried', problem: { reason: 'Too many.' }, workloads: [] });
  await picture('untried');
  assert.equal(await verdict(), 'shop could not be tried');
  await press('Choose Workloads…');
  assert.deepEqual(await lastSent(), { type: 'chooseWorkloads' });
  await releasePage(page);
}
