import assert from 'node:assert/strict';
import type { Browser } from 'playwright-core';
import type { GraphHostMessage, GraphPoint, GraphView } from '../../src/editor/protocol/index.ts';
import { type AnyItem, node, pod } from '../editor/graph/items.ts';
import { rolloutItems } from '../editor/graph/objects/scenes.ts';
import type { Step } from '../support/window/walk.ts';
import { type GraphPage, openGraphPage, releasePage } from './graph-page.ts';
import { settle, showItems } from './objects-page.ts';

/** Something that must leave no trace. Both pages get `before` and `after`, and only one of them gets `use`. */
interface Trial {
  readonly name: string;
  before?(panel: GraphPage): Promise<void>;
  use(panel: GraphPage): Promise<void>;
  readonly after: readonly GraphHostMessage[];
}

/** A used graph must look and act like an unused one in the next lab, lesson, step or language. */
export async function checkLifetimes(browser: Browser, step: Step): Promise<void> {
  for (const trial of trials)
    await step(trial.name, async () => {
      assert.deepEqual(await outcomeOf(browser, trial, true), await outcomeOf(browser, trial, false));
    });
}

async function outcomeOf(browser: Browser, { before, use, after }: Trial, isUsed: boolean): Promise<unknown> {
  const panel = await openGraphPage(browser, { width: 820, height: 600 });
  const { page } = panel;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await panel.post(objects(...cluster));
  await settle(page);
  await before?.(panel);
  if (isUsed) await use(panel);
  await settle(page);

  const sentBefore = (await panel.sent()).length;
  await postAll(panel, after);
  await settle(page);
  const sent = await panel.sent();
  const outcome = {
    lines: (await page.locator('body').ariaSnapshot()).split('\n'),
    colours: await page.evaluate(
      "[...document.querySelectorAll('.grid:not([hidden]) .row')].map((row) => getComputedStyle(row).getPropertyValue('--app'))",
    ),
    followed: sent.slice(sentBefore).filter(({ type }) => type === 'follow'),
    cpu: sent.findLast(({ type }) => type === 'watchUsage'),
  };
  assert.deepEqual(panel.problems, []);
  await releasePage(page);
  return outcome;
}

async function postAll({ post }: GraphPage, messages: readonly GraphHostMessage[]): Promise<void> {
  for (const message of messages) await post(message);
}

const sending =
  (...messages: readonly GraphHostMessage[]) =>
  (panel: GraphPage) =>
    postAll(panel, messages);
const objects = (...upserted: readonly AnyItem[]): GraphHostMessage => ({
  type: 'objects',
  reset: true,
  upserted,
  deleted: [],
  more: false,
});
const point = (lesson: string, step: number, view: GraphView = 'apps', more?: Partial<GraphPoint>): GraphPoint => ({
  ...{ type: 'point', marks: [], apps: [], hasOwnLab: true, ...more },
  ...{ lesson, step: `${lesson}/${step}`, tab: { view, turn: lesson } },
});
const podRef = (name: string) => ({ apiVersion: 'v1', kind: 'Pod', namespace: 'default', name });

const podA = pod('a', { node: 'node-1' });
/** Its name asks for the same colour as `a`. */
const podF = pod('f', { node: 'node-1' });
const cluster = [node('node-1'), podA];
const init = { type: 'init', language: 'en', strings: {}, cluster: 'running' } as const;
const nextLab = [{ type: 'forgetLab' }, init, objects(...cluster)] as const;
const noLesson = { type: 'point', marks: [], apps: [] } as const;
const crash: GraphHostMessage = {
  type: 'reasons',
  reasons: [
    {
      id: 'crash',
      class: 'down',
      health: 'error',
      object: podRef('a'),
      sentence: 'It stops.',
      short: 'crashed',
      fixes: [],
    },
  ],
  problemCount: 1,
};
const change: GraphHostMessage = {
  type: 'moments',
  reset: true,
  moments: ['7', '9'].map((revision, at) => ({
    type: 'change',
    revision,
    timeMs: at * 60_000,
    readyPods: 0,
    text: 'x',
  })),
};

const trials: readonly Trial[] = [
  { name: 'lab: the open tab', use: sending({ type: 'showView', view: 'inside' }), after: nextLab },
  {
    name: 'lab: colours',
    use: sending(objects(...cluster, podF)),
    after: [{ type: 'forgetLab' }, init, objects(node('node-1'), podF)],
  },
  {
    name: 'lab: problems, and what may be broken',
    use: sending(crash, { type: 'abilities', canBreak: true, canHurry: true }),
    after: nextLab,
  },
  { name: 'lab: the latest request', use: sending(change), after: [...nextLab, point('one', 1, 'request')] },
  {
    name: 'lab: what a screen reader was told',
    async use({ page, post }) {
      await post(objects(node('node-1'), { ...podA, state: 'broken' }));
      await page.locator('[role=status].sr-only:not(:empty)').waitFor({ state: 'attached' });
    },
    after: nextLab,
  },
  { name: 'lesson: its tab', use: sending(point('one', 1, 'inside')), after: [noLesson] },
  {
    name: 'lesson: a closed problem',
    before: sending(point('one', 1), crash),
    use: ({ page }) => page.locator('.close-box').click(),
    after: [point('two', 1)],
  },
  {
    name: 'lesson: CPU switched off',
    before: sending(point('one', 1, 'apps', { showsCpu: true })),
    async use({ page }) {
      await page.locator('.view-menu').click();
      await page.getByRole('menuitemcheckbox', { name: 'CPU against request' }).click();
      await page.keyboard.press('Escape');
    },
    after: [point('two', 1, 'apps', { showsCpu: true })],
  },
  {
    name: 'lesson: its request',
    before: sending(point('one', 1, 'request')),
    use: sending({ type: 'story', revision: '7' }),
    after: [point('two', 1, 'request')],
  },
  {
    name: 'step: an object that never came',
    before: sending(point('one', 1)),
    use: sending({ type: 'select', ref: podRef('late') }),
    after: [point('one', 2), objects(...cluster, pod('late', { node: 'node-1' }))],
  },
  {
    name: 'step: a node that was picked in Inside',
    before: sending(
      objects(...Array.from({ length: 9 }, (_, at) => node(`node-${at + 1}`))),
      point('one', 1, 'inside'),
    ),
    async use({ page }) {
      await page.locator('.node.others').press('Enter');
      await page.getByRole('combobox', { name: 'Show a node' }).selectOption('node-9');
    },
    after: [point('one', 2, 'inside')],
  },
  {
    name: 'step: an unfolded stack in Objects',
    async before(panel) {
      await panel.post(point('one', 1, 'objects'));
      await showItems(panel, (await rolloutItems(12, 0))[0] ?? []);
    },
    async use({ page }) {
      await page.locator('.ob-box.ob-stack').first().click();
      await page.getByRole('button', { name: 'Show each one' }).click();
    },
    after: [point('one', 2, 'objects')],
  },
  {
    name: 'language: the past',
    before: sending(change),
    async use({ page, post }) {
      await page.getByRole('slider').press('Home');
      await post({ type: 'past', revision: '7', reset: true, items: [], more: false });
    },
    after: [init, objects(...cluster), change],
  },
];
