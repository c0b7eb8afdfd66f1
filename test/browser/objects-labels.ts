import assert from 'node:assert/strict';
import type { Browser } from 'playwright-core';
import { manifestToItem, nameObject, type GraphItem } from '../../src/editor/graph/index.ts';
import type { GraphHostMessage } from '../../src/editor/protocol/index.ts';
import { parseLabelSelector } from '../../src/kubernetes/api/index.ts';
import { runningPod } from '../editor/graph/items.ts';
import { releasePage } from './graph-page.ts';
import { findFlaws, openObjectsPage, settle, showItems } from './objects-page.ts';

const podOf = (name: string, labels: object): GraphItem =>
  runningPod(manifestToItem({ metadata: { labels } }, nameObject('Pod', 'default', name)));
const service = manifestToItem({ spec: { selector: { app: 'web' } } }, nameObject('Service', 'default', 'web'));
const point = { type: 'point', marks: [], apps: [], showsLabels: true, lesson: 'a', step: 'a/one' } as const;
const text = 'env notin (dev)';
const typed = { type: 'typedSelector', id: '1', text, requirements: parseLabelSelector(text).requirements } as const;

/** A picture about labels says its marks in words too, hides what a step hides, and forgets the last step's `-l`. */
export async function checkLabels(browser: Browser): Promise<void> {
  const panel = await openObjectsPage(browser, { width: 804, height: 350 });
  const { page } = panel;
  const textsAfter = async (...messages: readonly GraphHostMessage[]): Promise<readonly string[]> => {
    for (const message of messages) await panel.post(message);
    await settle(page);
    const texts = await page.locator('.ob-notices p, .ob-box > title').allTextContents();
    return texts.map((text) => text.split('\n')[0] ?? '');
  };
  await panel.post(point);
  await panel.post({ type: 'showView', view: 'objects' });
  await showItems(panel, [podOf('web', { app: 'web', env: 'dev' }), podOf('bare', {}), service]);

  assert.deepEqual(
    (await panel.sent()).findLast(({ type }) => type === 'watchObjects'),
    { type: 'watchObjects', isOpen: true, wantsSelectors: true },
  );
  assert.deepEqual(await textsAfter(typed), [
    '-l "env notin (dev)" Matching pods in this picture: 1 of 2',
    'Pod web, 1/1 Running, label app=web matches a selector, label env=dev',
    'Service web, ClusterIP, selector app=web matches pods',
    'Pod bare, 1/1 Running, selected by -l, no labels',
  ]);
  assert.deepEqual(await findFlaws(page), []);
  assert.equal((await textsAfter({ ...point, step: 'a/two' }, typed)).at(-1), 'Pod bare, 1/1 Running, no labels');
  assert.deepEqual(panel.problems, []);
  await releasePage(page);
}
