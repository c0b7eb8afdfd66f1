import { build } from 'esbuild';
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { launchChromium } from '../../scripts/browser.ts';
import { bundles } from '../../scripts/build.ts';
import { root } from '../../scripts/root.ts';
import { type GraphPage, type GraphPageOptions, openGraphPage, type ThemeName } from './graph-page.ts';
import { graphScenes } from './graph-scenes.ts';
import { settle } from './objects-page.ts';

/*
 * Takes pictures of the graph panel in all sizes, themes and languages, and checks its texts. It needs no VS Code:
 * node test/browser/graph-pictures.ts [scene …]. The pictures are in test/browser/screens/graph.
 */
const folder = path.join(root, 'test', 'browser', 'screens', 'graph');
const textPixelsMin = 11;

/** Draws each scene in each look, and rejects if a text is too small or cut off. */
export async function takeGraphPictures(browser: Browser, scenes: readonly string[]): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const looks: readonly GraphPageOptions[] = [520, 1040].flatMap((width) =>
    (['dark', 'light', 'high-contrast'] as const).map((theme: ThemeName) => ({
      width,
      height: 700,
      theme,
      language: theme === 'light' ? ('ko' as const) : ('en' as const),
    })),
  );
  for (const name of scenes) {
    const scene = graphScenes[name];
    assert.ok(scene !== undefined, `there is no scene ${name}: choose one of ${Object.keys(graphScenes).join(', ')}`);
    const panel = await openGraphPage(browser, { width: 520, height: 700, hasClock: true });
    await panel.show(scene());
    await settle(panel.page);
    await panel.page.clock.runFor(1000); // the column of waiting pods comes late
    for (const look of looks) {
      await panel.change(look);
      const file = `${name}-${look.width}-${look.theme}-${look.language}`;
      await panel.page.screenshot({ path: path.join(folder, `${file}.png`), animations: 'disabled' });
      assert.deepEqual(panel.problems, [], file);
      assert.deepEqual(await badTexts(panel), [], file);
    }
    await panel.page.context().close();
  }
}

/** Texts that are too small to read, and names that are cut off. */
function badTexts({ page }: GraphPage): Promise<readonly string[]> {
  return page.evaluate((pixelsMin) => {
    // types of a page, which this project's tests do not have otherwise
    interface Part {
      readonly textContent: string;
      readonly scrollWidth: number;
      readonly clientWidth: number;
      readonly childElementCount: number;
      matches(selector: string): boolean;
    }
    const scope = globalThis as unknown as {
      document: { querySelectorAll(selector: string): Iterable<Part> };
      getComputedStyle(part: Part): { fontSize: string };
    };
    const names =
      '.pod .name, .pod .t, .pod small, .head .title span, .text b, .text .kind, .summary, .problems, .action';
    const bad: string[] = [];
    for (const part of scope.document.querySelectorAll('body *')) {
      if (part.textContent.trim() === '' || part.childElementCount > 0) continue;
      const size = Number.parseFloat(scope.getComputedStyle(part).fontSize);
      if (size < pixelsMin) bad.push(`${part.textContent} has ${size} px`);
      if (part.matches(names) && part.scrollWidth > part.clientWidth + 1) bad.push(`${part.textContent} is cut off`);
    }
    return bad;
  }, textPixelsMin);
}

if (process.argv[1] === import.meta.filename) {
  const [graph] = bundles.filter(({ entryPoints }) => entryPoints !== undefined && 'webview/graph' in entryPoints);
  await build({ ...graph, entryPoints: { 'webview/graph': 'webview/graph/main.ts' } });
  const browser = await launchChromium();
  try {
    await takeGraphPictures(browser, process.argv.length > 2 ? process.argv.slice(2) : Object.keys(graphScenes));
  } finally {
    await browser.close();
  }
}
