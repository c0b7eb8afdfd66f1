import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { root } from '../../scripts/root.ts';
import type { GraphHostMessage } from '../../src/editor/protocol/index.ts';
import { sampleOf } from '../long/sample.ts';
import { openGraphPage, releasePage, themeNames } from './graph-page.ts';
import { graphScenes } from './graph-scenes.ts';
import { settle } from './objects-page.ts';
import { moments, recordStory } from './past-scenes.ts';

/*
 * Takes pictures of the time line and of “Follow a request” in all themes, and uses both with keys and pointer.
 * The pictures are in test/browser/screens/past.
 */
const folder = path.join(root, 'test', 'browser', 'screens', 'past');

/** Draws each size in a sample of the themes. */
export async function takePastPictures(browser: Browser): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const korean = JSON.parse(readFileSync(path.join(root, 'media', 'l10n', 'bundle.l10n.ko.json'), 'utf8')) as Record<
    string,
    string
  >;
  const story = await recordStory();
  for (const theme of sampleOf('themes of the past', themeNames, 1))
    for (const width of [520, 1040]) {
      const language = theme === 'light' ? 'ko' : 'en';
      const panel = await openGraphPage(browser, { width, height: 760, theme, language });
      const { page } = panel;
      const picture = (name: string) =>
        page.screenshot({ path: path.join(folder, `${name}-${width}-${theme}.png`), animations: 'disabled' });
      const scene = graphScenes['fourteen']?.();
      assert.ok(scene !== undefined);
      await panel.show(scene);
      await panel.post({ type: 'moments', reset: true, moments });
      await settle(page);
      await picture('now');

      const lastSent = async () => (await panel.sent()).at(-1);
      const answer = (revision: string): GraphHostMessage => ({
        type: 'past',
        revision,
        reset: true,
        items: scene.items.slice(0, -4),
        more: false,
      });
      await page.keyboard.press(',');
      assert.deepEqual(await lastSent(), { type: 'look', revision: '210' });
      await page.keyboard.press(',');
      await page.keyboard.press(',');
      await page.keyboard.press(',');
      await panel.post(answer('210')); // the user has gone on: only the last one is asked for
      assert.deepEqual(await lastSent(), { type: 'look', revision: '180' });
      await panel.post(answer('180'));
      await settle(page);
      const slider = page.locator('[role=slider]');
      assert.match((await slider.getAttribute('aria-valuetext')) ?? '', /^\d\d:\d\d:\d\d, kubia-45hv7 crashed$/);
      assert.equal(await page.locator('.past').isVisible(), true);
      await picture('past');
      await page.keyboard.press('Escape');
      assert.equal(await page.locator('.past').isVisible(), false);

      await panel.post({ type: 'showStory', revision: '150' });
      assert.deepEqual(await lastSent(), { type: 'follow', revision: '150' });
      await panel.post(story(language === 'ko' ? korean : {}));
      await settle(page);
      await picture('request');
      const chosen = page.locator('.stop[aria-expanded=true]');
      await chosen.focus();
      await page.keyboard.press('ArrowUp');
      assert.equal(await chosen.getAttribute('data-id'), 'pods');
      assert.deepEqual(panel.problems, []);
      await releasePage(page);
    }
}
