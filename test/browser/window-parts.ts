import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import type { Page } from 'playwright-core';
import { waitMsMax } from '../support/window/walk.ts';

/** What a user sees of the window. In `tabs`, the tab in front has a star, and an unsaved one a dot. */
export interface Layout {
  readonly groups: readonly { readonly box: string; readonly tabs: string; readonly isLocked: boolean }[];
  readonly bars: readonly string[];
}

export const readLayout = (page: Page): Promise<Layout> =>
  page.evaluate(`({
    groups: [...document.querySelectorAll('.editor-group-container')].map((group) => {
      const { x, y, width, height } = group.getBoundingClientRect();
      const tabs = [...group.querySelectorAll('.tab')].map(({ classList, textContent }) =>
        (classList.contains('active') ? '*' : '') + textContent + (classList.contains('dirty') ? '•' : ''));
      return { box: [x, y, width, height].map(Math.round).join(), tabs: tabs.join(), isLocked: group.matches('.locked') };
    }),
    bars: ['sidebar', 'panel', 'auxiliarybar'].filter((name) => document.querySelector('.part.' + name)?.offsetWidth > 0),
  })`);

export const inFront = ({ groups }: Layout) => groups.map(({ tabs }) => /\*([^,•]*)/.exec(tabs)?.[1]);

/** Waits until a part of the layout is as expected. */
export async function expectLayout<T>(page: Page, pick: (layout: Layout) => T, expected: T): Promise<void> {
  const deadline = Date.now() + waitMsMax;
  while (Date.now() < deadline && !isDeepStrictEqual(pick(await readLayout(page)), expected))
    await page.waitForTimeout(200);
  assert.deepEqual(pick(await readLayout(page)), expected);
}
