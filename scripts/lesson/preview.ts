import path from 'node:path';
import { build } from 'esbuild';
import { flawsOfDiagrams, withTerms, drawPicture, type Lesson, picturesOf } from '../../src/editor/lessons/index.ts';
import { findUnfitSteps, laptopPage, openLessonPage, viewsOfLessons } from '../../test/browser/lesson-fit.ts';
import { launchChromium } from '../browser.ts';
import { root } from '../root.ts';
import { readGlossary, readLessonAt } from './course.ts';

const columnCount = 4;
const looks = [
  ['en', 'dark'],
  ['ko', 'light'],
] as const;

/**
 * Saves a contact sheet of each lesson in each language: its readings, and every frame of its pictures. Prints their
 * paths. Returns what is hard to read or out of view on a laptop.
 */
export async function previewLessons(folders: readonly string[]): Promise<readonly string[]> {
  const entryPoints = [path.join(root, 'webview', 'lesson', 'main.ts')];
  const { outputFiles } = await build({ entryPoints, bundle: true, write: false });
  const browser = await launchChromium();
  const problems: string[] = [];
  try {
    for (const [language, theme] of looks) {
      const page = await openLessonPage(browser, outputFiles[0]?.text ?? '', theme);
      for (const folder of folders) {
        const lesson = withTerms(await readLessonAt(folder, language), readGlossary(language));
        problems.push(...flawsOfDiagrams(lesson, language).map((flaw) => `${path.basename(folder)}/${flaw}`));
        const { init, views, moments } = await viewsOfLessons([lesson], language);
        problems.push(...(await findUnfitSteps(page, { init, views, moments })));

        const readings = views.filter(({ step }) => step.type === 'read');
        const frames = laterFramesOf(lesson, language).map((picture) => ({
          ...views[0],
          step: { ...views[0]?.step, body: '', picture },
        }));
        const height = await page.evaluate<number>(`(${showSheet})(${JSON.stringify([readings, frames])})`);
        const file = path.join(root, 'test', 'browser', 'screens', `preview-${path.basename(folder)}-${language}.png`);
        await page.setViewportSize({ width: columnCount * laptopPage.width, height });
        await page.screenshot({ path: file });
        await page.evaluate(`document.querySelector('.sheet').remove()`);
        console.log(`  ${file}`);
      }
    }
  } finally {
    await browser.close();
  }
  return problems;
}

/** Each frame that no reading shows at first, as a picture of its own. */
function laterFramesOf({ steps }: Lesson, language: 'en' | 'ko'): readonly object[] {
  return steps.flatMap((step) =>
    picturesOf({ steps: [step] })
      .map((picture) => drawPicture(picture, language))
      .flatMap((drawn) =>
        drawn.frames.slice(step.type === 'read' ? 1 : 0).map((frame) => ({ ...drawn, frames: [frame] })),
      ),
  );
}

/** Runs in the page. Lays copies of the views side by side over the panel, and returns their height. */
const showSheet = `([readings, frames]) => {
  const copy = (selector) => (lesson) => {
    dispatchEvent(new MessageEvent('message', { data: { type: 'lesson', lesson } }));
    return document.querySelector(selector).cloneNode(true);
  };
  const sheet = document.createElement('div');
  sheet.append(...readings.map(copy('main > div')), ...frames.map(copy('figure')));
  for (const figure of sheet.querySelectorAll('figure')) figure.style.breakInside = 'avoid';
  for (const part of sheet.querySelectorAll('.beside, .passage')) part.className = ''; // the sheet is a wide page
  sheet.className = 'sheet';
  sheet.style.cssText = 'position: fixed; z-index: 9; padding: 20px; gap: 40px; background: inherit;'
    + 'columns: ${columnCount}; width: ${columnCount * laptopPage.width}px';
  return document.body.appendChild(sheet).offsetHeight;
}`;
