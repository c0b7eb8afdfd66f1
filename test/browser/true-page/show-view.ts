import type { Page } from 'playwright-core';
import { isKind, type Level, levels } from '../../../src/editor/graph/index.ts';
import type { GraphHostMessage } from '../../../src/editor/protocol/index.ts';
import type { GraphPage } from '../graph-page.ts';
import { leaveOverview, settle } from '../objects-page.ts';

/** So large that nothing scrolls, and that each level can be chosen. */
export const roomySize = { width: 2000, height: 2600 } as const;

/** Shows a recording in *Apps*. Nothing of an earlier one stays. */
export async function showApps(
  panel: GraphPage,
  messages: readonly GraphHostMessage[],
  language: 'en' | 'ko',
): Promise<void> {
  await panel.post({ type: 'forgetLab' });
  await panel.change({ ...roomySize, language });
  await panel.post(...messages, { type: 'showView', view: 'apps' });
  // The column for pods without a node comes a moment later. A picture without nodes has such a column too, as its first.
  const items = messages.flatMap((message) => (message.type === 'objects' ? message.upserted : []));
  const pods = new Map(items.flatMap((item) => (isKind(item, 'Pod') ? [[item.uid, item] as const] : [])));
  if ([...pods.values()].some(({ node }) => !node)) await panel.page.locator('.head + .head.no-node').waitFor();
  await settle(panel.page);
}

/** Opens *Objects* after `showApps`. */
export async function showObjects({ page, post }: GraphPage): Promise<void> {
  await post({ type: 'showView', view: 'objects' });
  await page.locator('.ob-pane').waitFor();
  await settle(page);
  await leaveOverview(page);
}

/** Steps through the menu *View* to a level, whichever one the panel has chosen. */
export async function chooseLevel(page: Page, wanted: Level): Promise<void> {
  await page.evaluate(`(async () => {
    const levels = ${JSON.stringify(levels)};
    for (const _ of levels) {
      const now = levels.findIndex((level) => document.querySelector('.row.' + level + ':not(.own, .folded)'));
      if (levels[now] === '${wanted}') return;
      document.querySelector('.view-menu').click();
      [...document.querySelectorAll('[role=menuitem]')].at(now > levels.indexOf('${wanted}') ? 0 : -1).click();
      for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    }
    throw new Error('the level ${wanted} is not offered');
  })()`);
}
