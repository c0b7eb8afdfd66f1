import path from 'node:path';
import type { Frame, Locator, Page } from 'playwright-core';
import { terminalOf } from '../../test/support/window/terminal-parts.ts';
import { startVsCode } from '../../test/support/window/walk.ts';
import { closeTab, launchChromium, runCommand, webviewWith } from '../browser.ts';
import { readLessonAt } from '../lesson/course.ts';
import { packageVsix } from '../package.ts';
import { emptyWebviewTitle, installEmptyWebview } from './empty-webview.ts';
import { costRow, middleOf, type Row } from './row.ts';

/** One for each round. Some begin with an empty namespace, and some with running pods. */
const lessonIds = ['first-app', 'heal-and-scale', 'rollout', 'namespaces', 'statefulset'];
/** Lets the work of the previous action end before a click. */
const pauseMs = 1000;

/** The elements that end a wait. A puzzle has no step until its objects are in the cluster. */
const selectors = { empty: '#empty', step: '.title h1', graph: '.summary', app: '.start.next:not([hidden])' };
type Mark = keyof typeof selectors;

/**
 * Logs the time after the frame that first shows such an element: polling would slow the page down. A webview is two
 * nested iframes, and VS Code gives the inner one the id active-frame when it becomes visible.
 */
export const logMarks = `document.addEventListener('load', ({ target: { contentDocument: outer } }) => {
  if (!outer) return;
  const seen = new WeakSet();
  const look = () => {
    const content = outer.getElementById('active-frame')?.contentDocument;
    if (!content) return;
    observer.observe(content, { childList: true, subtree: true });
    for (const [mark, selector] of Object.entries(${JSON.stringify(selectors)})) {
      const element = content.querySelector(selector);
      if (!element?.textContent || seen.has(element)) continue;
      seen.add(element);
      requestAnimationFrame(() => setTimeout(() => console.debug('mark', mark, Date.now())));
    }
  };
  const observer = new MutationObserver(look);
  observer.observe(outer, { attributeFilter: ['id'], subtree: true });
  look();
}, true)`;

/** Measures what a new learner waits for in a real VS Code. The floor is the opening of an empty webview. */
export async function measureWaits(scratch: string): Promise<readonly Row[]> {
  const vsix = await packageVsix();
  const browser = await launchChromium();
  const code = await startVsCode({ browser, vsix, scratch }, 'waits');
  try {
    installEmptyWebview(path.join(scratch, 'extensions'));
    for (const context of browser.contexts()) await context.addInitScript(logMarks);
    const page = await code.open(path.join(scratch, 'learner'));
    await page.setViewportSize({ width: 1366, height: 768 });
    const welcome = await webviewWith(page, 'button.start', 180_000);
    const appMs = await timeFirstApp(page, welcome);
    const first = await timeClick(welcome.locator('.start.next'), 'step');
    await closeLesson(page);
    await runCommand(page, 'View: Close All Editors');
    const rounds = await measureRounds(page);
    const median = (of: (round: Round) => number) => middleOf(rounds.map(of));
    const floorMs = median(({ empty }) => empty);
    return Object.entries({
      "from Start my first app to the app's answer, once": appMs,
      "from the welcome page to the first lesson's first step, once": first.step,
      'from a click on a lesson to its first step': median(({ lesson }) => lesson.step),
      'from a click on a lesson to the graph beside it': median(({ lesson }) => lesson.graph),
      'from a click on a puzzle to its step': median(({ puzzle }) => puzzle),
      "from an open puzzle to the next one's step": median(({ nextPuzzle }) => nextPuzzle),
    }).map(([wait, ms]) => costRow(`in VS Code: ${wait}; floor: an empty webview`, ms, 'ms', floorMs));
  } finally {
    await code.stop();
    await browser.close();
  }
}

/** The sum of two waits: until the page offers to open the app, and from that click to the response. */
async function timeFirstApp(page: Page, welcome: Frame): Promise<number> {
  await webviewWith(page, '.heads :text("node-1")');
  const button = welcome.locator('button.start').first();
  const { app } = await timeClick(button, 'app');
  const [site, clickMs] = await Promise.all([page.context().waitForEvent('page'), click(button)]);
  await site.locator('li.now').waitFor();
  const answerMs = await site.evaluate<number>(
    "performance.timeOrigin + performance.getEntriesByType('navigation')[0].responseEnd",
  );
  await site.close();
  console.log(`the first app runs after ${app} ms, and answers ${Math.round(answerMs - clickMs)} ms after the click`);
  return app + answerMs - clickMs;
}

/** Times in ms. */
interface Round {
  readonly empty: number;
  readonly lesson: { readonly step: number; readonly graph: number };
  readonly puzzle: number;
  readonly nextPuzzle: number;
}

/** Each lesson and puzzle opens from the course map alone, so it has to arrange the window and open the graph. */
async function measureRounds(page: Page): Promise<readonly Round[]> {
  await runCommand(page, 'Drydock: Practise');
  const map = await webviewWith(page, '.practice h2');
  await map.locator('.practice [type=checkbox]').click();
  const rounds: Round[] = [];
  for (const id of lessonIds) {
    const { empty } = await timeClick(page.locator('.statusbar-item', { hasText: emptyWebviewTitle }), 'empty');
    await closeTab(page, emptyWebviewTitle);

    await map.locator('nav button').first().click();
    const { title } = await readLessonAt(id, 'en');
    const lesson = await timeClick(map.locator('.lesson strong').getByText(title, { exact: true }), 'step', 'graph');
    await closeLesson(page);

    await map.locator('nav button', { hasText: 'Practi' }).click();
    const puzzle = await timeClick(map.getByRole('button', { name: 'One fault', exact: true }), 'step', 'graph');
    const next = await timeClick((await webviewWith(page, '.exercise')).locator('[data-focus=next]'), 'step');
    await closeLesson(page);

    rounds.push({ empty, lesson, puzzle: puzzle.step, nextPuzzle: next.step });
    console.log(id, JSON.stringify(rounds.at(-1)));
  }
  return rounds;
}

/** Closes the open lesson, and waits for the user's layout. */
export async function closeLesson(page: Page): Promise<void> {
  await terminalOf(page).prompt();
  await page.locator('.tab.active').first().click({ button: 'middle' });
  await page.locator('.part.sidebar').waitFor(); // the user's layout is back
}

/** Clicks, and resolves with the ms until each mark. */
export async function timeClick<M extends Mark>(target: Locator, ...marks: readonly M[]): Promise<Record<M, number>> {
  const page = target.page();
  await target.hover();
  await page.waitForTimeout(pauseMs);
  const [shownMs, clickMs] = await Promise.all([Promise.all(marks.map((mark) => timeOf(page, mark))), click(target)]);
  return Object.fromEntries(shownMs.map((ms, at) => [marks[at], ms - clickMs]));
}

/** Resolves with the time at which the page got the click. */
async function click(target: Locator): Promise<number> {
  await target.evaluate((element) =>
    element.addEventListener('mouseup', () => console.debug('mark click', Date.now()), { once: true }),
  );
  const [clickMs] = await Promise.all([timeOf(target.page(), 'click'), target.click()]);
  return clickMs;
}

async function timeOf(page: Page, mark: Mark | 'click'): Promise<number> {
  const prefix = `mark ${mark} `;
  const message = await page.waitForEvent('console', (logged) => logged.text().startsWith(prefix));
  return Number(message.text().slice(prefix.length));
}
