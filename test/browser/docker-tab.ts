import assert from 'node:assert/strict';
import type { Browser } from 'playwright-core';
import { toDockerPicture } from '../../src/editor/graph/index.ts';
import { crowded, podWith, twoBuilds } from '../editor/graph/docker/scenes.ts';
import { node } from '../editor/graph/items.ts';
import { type GraphPage, openGraphPage, releasePage } from './graph-page.ts';
import { settle, settleForPicture } from './objects-page.ts';

const apiVersion = 'lab.drydock.dev/v1alpha1';
const refOf = (name: string) => ({ apiVersion, kind: 'DockerContainer', name });
const sentence = 'Port 4200 of your computer leads to port 80 of the container, where nothing listens.';
const wrongPort = {
  id: 'docker-port',
  class: 'down',
  health: 'error',
  object: refOf('new'),
  sentence,
  short: '',
  fixes: [],
} as const;
const pods = [podWith('try', 'node-2', 'me/kubia:v1', 'kubia:v1'), podWith('early', 'node-3', 'kubia:v2')];

/** Opens the tab with every kind of card. */
export async function showDocker({ post, page }: GraphPage): Promise<void> {
  await post({ type: 'showView', view: 'docker' });
  await post({ type: 'reasons', reasons: [wrongPort], problemCount: 1 });
  await post({ type: 'docker', picture: toDockerPicture(twoBuilds, pods) });
  await page.locator('.dk-error').waitFor();
}

/** The tab *Docker*, without VS Code. */
export async function checkDockerTab(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 800, height: 420 });
  for (const check of [checkOpening, checkKeys, checkLesson, checkFit]) await check(panel);
  assert.deepEqual(panel.problems, []);
  await releasePage(panel.page);
}

/** The tab appears with Docker's first use, asks for nothing until it is opened, and has Docker's problems. */
async function checkOpening({ page, post, show, sent }: GraphPage): Promise<void> {
  const tab = page.locator('[data-view=docker]');
  const watches = async () => (await sent()).filter(({ type }) => type === 'watchDocker');
  await show({ items: [node('node-1')] });
  assert.equal(await tab.isVisible(), false);
  await show({ items: [node('node-1'), { apiVersion, kind: 'DockerImage', uid: 'new', name: 'new', createdAt: '' }] });
  await post({ type: 'reasons', reasons: [wrongPort], problemCount: 1 });
  await settle(page);
  assert.equal(await tab.isVisible(), true);
  assert.deepEqual([await watches(), await page.getByText(sentence).count()], [[], 0]);

  await page.locator('.tools .problems').click();
  assert.deepEqual(await watches(), [{ type: 'watchDocker', isOpen: true }]);
  await post({ type: 'docker', picture: toDockerPicture(twoBuilds, []) });
  await page.locator('.dk-error:focus', { hasText: sentence }).waitFor();
  assert.deepEqual(await page.locator('.dk-container.dk-ended :is(b, button)').allInnerTexts(), ['box', 'Logs']);
  const ofHealthy = await page.locator('.dk-container.dk-running .dk-links button').allInnerTexts();
  assert.deepEqual([...new Set(ofHealthy)], ['Logs', 'Shell']);
  await page.locator('[data-key="image/kubia:v2"] [data-build=cached]', { hasText: 'up to RUN npm ci' }).waitFor();
  await page.locator('[data-wire=run]').nth(2).waitFor({ state: 'attached' });
}

async function checkKeys({ page, sent }: GraphPage): Promise<void> {
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await press('ArrowDown', 'Tab', 'Tab', 'Enter');
  assert.deepEqual((await sent()).at(-1), { type: 'containerAction', action: 'shell', name: 'old' });
  await press('ArrowUp', 'Tab', 'Tab', 'Tab', 'Enter');
  assert.deepEqual((await sent()).at(-1), { type: 'askWhy', ref: wrongPort.object });
  await press('Home', 'Tab', 'Enter');
  assert.equal(await page.locator('[data-build=built]').count(), 0);
  await press('Enter', 'ArrowDown', 'ArrowLeft');
  assert.equal(await page.locator('[data-build=built]').count(), 2);
  assert.equal(await page.locator(':focus b').innerText(), 'me/kubia:v1');
}

/** Neither form tells what a step asks for, and the step's subject comes into view. */
async function checkLesson({ page, post }: GraphPage): Promise<void> {
  const point = { type: 'point', marks: [], apps: [] } as const;
  const facts = ['8080', 'cached', 'memo.txt', '/data'];
  const told = async () => {
    const html = await page.locator('.docker-view').innerHTML();
    return facts.filter((fact) => html.replace(/<svg.*?<\/svg>/g, '').includes(fact));
  };
  for (const form of ['picture', 'text']) {
    await post(point);
    assert.deepEqual(await told(), facts, form);
    await page.locator('.dk-as-text').click();
  }
  await post({ ...point, about: refOf('a-long-project-service-20-1') });
  await post({ type: 'docker', picture: toDockerPicture(crowded, []) });
  const box = await page.locator('.dk-card[data-subject]').boundingBox();
  assert.ok(box && box.y > 0 && box.y + box.height <= 420, JSON.stringify(box));
  await post(point);
}

/** No card covers another, no name is cut, and nothing scrolls sideways. */
async function checkFit({ page, post, change }: GraphPage): Promise<void> {
  const pictures = {
    builds: toDockerPicture(twoBuilds, []),
    pods: toDockerPicture(twoBuilds, pods),
    crowded: toDockerPicture(crowded, []),
  };
  for (const look of [
    { width: 800, theme: 'dark', language: 'en' },
    { width: 400, theme: 'light', language: 'ko' },
    { width: 1040, theme: 'high-contrast', language: 'ko' },
  ] as const) {
    await change({ ...look, height: 420 });
    await post({ type: 'reasons', reasons: [wrongPort], problemCount: 1 });
    for (const [name, picture] of Object.entries(pictures)) {
      await post({ type: 'docker', picture });
      await page.locator('.dk-card').first().waitFor();
      await settleForPicture(page, `docker-${name}-${look.width}`);
      const flaws = await page.evaluate(`{
        const cards = [...document.querySelectorAll('.dk-card')].map((card) => [card, card.getBoundingClientRect()]);
        const meet = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
        [
          ...cards.filter(([, a]) => cards.some(([, b]) => meet(a, b))).map(([card]) => card),
          ...[...document.querySelectorAll('.docker-view, .dk-body, .dk-head b')].filter((part) => part.scrollWidth > part.clientWidth + 1),
        ].map((part) => part.className + ' ' + part.textContent.slice(0, 40));
      }`);
      assert.deepEqual(flaws, [], `${name} at ${look.width}`);
    }
  }
}
