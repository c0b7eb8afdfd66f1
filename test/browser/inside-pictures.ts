import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { type GraphPage, type GraphPageOptions, openGraphPage, releasePage } from './graph-page.ts';
import type { GraphScene } from './graph-scenes.ts';
import { insideScenes } from './inside-scenes.ts';
import { screens } from '../support/window/walk.ts';

const folder = path.join(screens, 'inside');
const looks: readonly GraphPageOptions[] = [
  { width: 800, height: 400, theme: 'dark', language: 'en' },
  { width: 800, height: 400, theme: 'light', language: 'ko' },
  { width: 520, height: 400, theme: 'high-contrast', language: 'en' },
  { width: 520, height: 660, theme: 'dark', language: 'ko' },
  { width: 1366, height: 768, theme: 'light', language: 'en' },
  { width: 1920, height: 1080, theme: 'high-contrast', language: 'ko' },
];

/** Opens the tab *Inside* with a scene. */
export async function showInside(panel: GraphPage, scene: GraphScene): Promise<void> {
  await panel.post({ type: 'showView', view: 'inside' });
  await panel.show(scene);
  await panel.page.locator('.diagram .node').first().waitFor();
}

/** Draws each step of each scene in each look. Rejects if anything is cut off, overlaps or needs scrolling. */
export async function takeInsidePictures(browser: Browser, names: readonly string[]): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const problems: string[] = [];
  for (const name of names) {
    const scene = await insideScenes[name]?.();
    assert.ok(scene !== undefined, `there is no scene ${name}`);
    const panel = await openGraphPage(browser, { width: 800, height: 400 });
    const { page } = panel;
    await page.emulateMedia({ reducedMotion: 'reduce' });
    for (const look of looks) {
      await panel.change(look);
      await showInside(panel, scene);
      const file = `${name}-${look.width}-${look.theme}-${look.language}`;
      const forth = page.locator('[data-do=forth]');
      await forth.waitFor();
      for (let step = 0, isLast = false; !isLast; step++) {
        isLast = (await forth.getAttribute('aria-disabled')) === 'true';
        problems.push(...(await layoutProblems(page)).map((problem) => `${file}, step ${step}: ${problem}`));
        if (isLast || step === 6) await page.screenshot({ path: path.join(folder, `${file}-${step}.png`) });
        await page.keyboard.press('.');
      }
    }
    assert.deepEqual(panel.problems, [], name);
    await releasePage(page);
  }
  assert.deepEqual(problems, []);
}

/** Texts that overlap something or leave their box, parts without a note, and a picture that needs scrolling. */
export function layoutProblems(page: Page): Promise<readonly string[]> {
  return page.evaluate(`(() => {
    const all = (selector) => [...document.querySelectorAll(selector)].filter((each) => each.getBoundingClientRect().height > 0);
    const scale = document.querySelector('.diagram').getScreenCTM().a;
    // The box of a text is higher than its letters.
    const boxOf = (each) => {
      const { left, right, top, bottom } = each.getBoundingClientRect();
      const slack = each.matches('text') ? 2.5 * scale : 0;
      return { left, right, top: top + slack, bottom: bottom - slack };
    };
    const meet = (a, b) => a.left < b.right - 0.5 && b.left < a.right - 0.5 && a.top < b.bottom - 0.5 && b.top < a.bottom - 0.5;
    const holds = (a, b) => a.left <= b.left + 0.5 && a.right >= b.right - 0.5 && a.top <= b.top + 0.5 && a.bottom >= b.bottom - 0.5;
    const nameOf = (each) => each.textContent || each.parentElement.textContent || each.parentElement.getAttribute('class');
    const problems = [];
    const things = all('.diagram :is(text, .shape, .badge circle, .inside-wire .line)').map((each) => [each, boxOf(each)]);
    for (const [index, [one, a]] of things.entries())
      for (const [other, b] of things.slice(index + 1)) {
        const isInside = !one.matches('text') && holds(a, b) && (one.parentElement.contains(other) || one.matches('.node > *, .is-api > *'));
        const isArrow = other.matches('.line') && one.matches('.shape');
        if (meet(a, b) && !isInside && !isArrow) problems.push(nameOf(one) + ' overlaps ' + nameOf(other));
      }
    for (const text of all('.diagram text')) {
      if (parseFloat(getComputedStyle(text).fontSize) * scale < 10.9) problems.push(nameOf(text) + ' is too small');
      const shape = text.parentElement.querySelector(':scope > .shape') ?? text.ownerSVGElement;
      if (!holds(boxOf(shape), boxOf(text))) problems.push(nameOf(text) + ' leaves its box');
    }
    for (const part of all('.diagram .part')) if (part.querySelectorAll('text').length < 2) problems.push(nameOf(part) + ' has no note');
    for (const each of all('.inside-canvas, .inside-bar, .inside-bar .sentence, body'))
      if (each.scrollHeight > each.clientHeight + 1 || each.scrollWidth > each.clientWidth + 1) problems.push(each.className + ' scrolls');
    return problems;
  })()`);
}
