import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { readCourse, readCourseFile, readGlossary, readLessonAt, readLessons } from '../../scripts/lesson/course.ts';
import { parseLearnerScript } from '../../src/editor/extension/course/player/learner-script.ts';
import { root } from '../../scripts/root.ts';
import type { ClusterView } from '../../src/editor/lessons/checks/shared/cluster-view.ts';
import { evaluateStep, takeBaseline } from '../../src/editor/lessons/evaluate-step.ts';
import {
  keyOf,
  layoutOf,
  type Lesson,
  type LessonState,
  loadCel,
  noProgress,
  stateWithoutCluster,
} from '../../src/editor/lessons/index.ts';
import type { LessonHostMessage, LessonView } from '../../src/editor/protocol/index.ts';
import { openPage, releasePage, type ThemeName } from './graph-page.ts';
import { findHiddenParts, findPinningFaults } from './lesson-parts.ts';

/** A lesson's page in a window of 1366 × 768. The walk `layout` checks this in VS Code. */
export const laptopPage = { width: 504, height: 667 };
/** The same page while a reading takes the window. */
export const widePage = { width: 1310, height: 667 };

/** The page in a browser of 1366 × 650 and of 1280 × 585, a tall one, and a narrow one. */
const smallPages = [
  { width: 500, height: 590 },
  { width: 470, height: 525 },
  { width: 500, height: 700 },
  { width: 380, height: 525 },
];
/** One step in so many is shown in each small page, in all its states. `EVERY_STEP=1` shows all. */
const stepsPerSample = process.env.EVERY_STEP ? 1 : 60;

/** VS Code's fonts on Linux, where they are wider than on Windows and macOS. */
const fonts = {
  '--vscode-font-family': 'system-ui, Ubuntu, "Droid Sans", sans-serif',
  '--vscode-editor-font-family': '"Droid Sans Mono", monospace',
};

/** Of VS Code, the views of a lesson need only its language. */
const vsCodeInEnglish = `export const env = { language: 'en' };
export const l10n = { t: (text, ...values) => text.replace(/\\{(\\d)\\}/g, (_, at) => values[at]) };`;

/** Here every check is open, and says what is missing. */
const emptyCluster: ClusterView = {
  list: () => [],
  logLines: () => [],
  requests: () => [],
  answer: () => undefined,
  written: () => undefined,
};

/** Shows each step of these lessons, or of all. Each has to keep the rules of findHiddenParts. */
export async function checkLessonFit(browser: Browser, lessonIds?: readonly string[]): Promise<void> {
  const page = await openLessonPage(browser, readFileSync(path.join(root, 'dist', 'webview', 'lesson.js'), 'utf8'));
  assert.ok(await page.evaluate(hasKoreanFont), 'this test needs a Korean font, such as fonts-nanum');
  const problems: string[] = [];
  for (const language of ['en', 'ko'] as const) {
    const chosen = lessonIds?.map((id) => readLessonAt(id, language));
    const course = await viewsOfLessons(await (chosen ? Promise.all(chosen) : readLessons(language)), language);
    problems.push(...(await findUnfitSteps(page, course)), ...(await findUnfitStates(page, course)));
  }
  await releasePage(page);
  assert.deepEqual(problems, []);
}

/** The lesson panel on a laptop, with this script. */
export async function openLessonPage(browser: Browser, content: string, theme: ThemeName = 'dark'): Promise<Page> {
  const page = await openPage(browser, { ...laptopPage, theme });
  for (const [name, value] of Object.entries(fonts))
    await page.evaluate(`document.documentElement.style.setProperty('${name}', '${value}')`);
  await page.addScriptTag({ content });
  return page;
}

interface StepViews {
  readonly init: LessonHostMessage;
  readonly views: readonly LessonView[];
  readonly moments: readonly Moment[];
}

/** A step as it opens, or later. */
interface Moment {
  readonly name: 'opening' | 'warning' | 'halfway' | 'done' | 'exercise' | 'exam';
  readonly isWide: boolean;
  readonly lesson: LessonView;
}

/** Says what is out of view in each step. */
export async function findUnfitSteps(page: Page, { init, moments }: StepViews): Promise<readonly string[]> {
  const problems: string[] = [];
  for (const size of [widePage, laptopPage]) {
    await page.setViewportSize(size);
    const shown = moments.filter(({ isWide }) => isWide === (size === widePage)).map(withEmptyReadings);
    problems.push(...(await page.evaluate<string[]>(`(${measureSteps})(${JSON.stringify([init, shown])})`)));
  }
  return problems;
}

/** Says what is out of view or moves when a sample of steps goes through its states in small pages. */
async function findUnfitStates(page: Page, { init, moments }: StepViews): Promise<readonly string[]> {
  const steps = moments.filter(({ name, isWide }) => name === 'opening' && !isWide);
  const stride = Math.min(stepsPerSample, steps.length);
  const problems: string[] = [];
  for (const [offset, size] of smallPages.entries()) {
    const sample = steps.filter((_, index) => index % stride === Math.floor((offset * stride) / smallPages.length));
    assert.ok(sample.length > 0);
    await page.setViewportSize(size);
    const shown = sample
      .flatMap((opening) => [
        ...moments.filter(({ lesson }) => lesson.id === opening.lesson.id && lesson.step.id === opening.lesson.step.id),
        ...laterMomentsOf(opening),
      ])
      .map(withEmptyReadings);
    problems.push(...(await page.evaluate<string[]>(`(${measureSteps})(${JSON.stringify([init, shown, true])})`)));
  }
  return problems;
}

/** The step with all its hints and only its last goal open, then done, and as an exercise and in the longest exam. */
function laterMomentsOf({ lesson }: Moment): readonly Moment[] {
  const { step } = lesson;
  const passedUpTo = (count: number) =>
    step.checks.map(({ missing, ...check }, index) =>
      index < count ? { ...check, isPassed: true } : { ...check, ...(missing && { missing }) },
    );
  const halfway = { ...step, advice: [], checks: passedUpTo(step.checks.length - 1), hintCount: 0 };
  const done = { ...step, advice: [], checks: passedUpTo(step.checks.length), isDone: true, missing: [] };
  const tasks = Array.from({ length: 20 }, (_, index) => ({ lessonId: `${index}`, isSolved: index % 2 === 0 }));
  const exercise = { kind: 'puzzle', code: 'P2-ABCD', lessons: [] } as const;
  const views: readonly (readonly [Moment['name'], LessonView])[] = [
    ['halfway', { ...lesson, step: halfway }],
    ['done', { ...lesson, step: done }],
    ['exercise', { ...lesson, exercise, hasOwnLab: true }],
    ['exercise', { ...lesson, exercise, step: done }],
    ['exam', { ...lesson, exam: { minutesLeft: 120, tasks }, hasOwnLab: true }],
  ];
  return views.map(([name, view]) => ({ name, isWide: false, lesson: view }));
}

/** The earlier readings are most of a view's bytes, and the page shows only their button. */
function withEmptyReadings({ lesson, ...moment }: Moment): Moment {
  const readings = (lesson.readings ?? []).map(({ id, title }) => ({ id, title, body: '' }));
  return { ...moment, lesson: { ...lesson, readings } };
}

/** Without a font, all syllables are drawn as the same box. */
const hasKoreanFont = `new Set([...'파드'].map((syllable) => {
  const context = new OffscreenCanvas(20, 20).getContext('2d');
  context.fillText(syllable, 0, 15);
  return context.getImageData(0, 0, 20, 20).data.join();
})).size === 2`;

/** Runs in the page. */
const measureSteps = `async ([init, moments, checksPinning]) => {
  const post = (data) => dispatchEvent(new MessageEvent('message', { data }));
  const all = (selector) => [...document.querySelectorAll(selector)];
  const problems = [];
  const places = new Map();
  post(init);
  for (const { name, lesson } of moments) {
    post({ type: 'lesson', lesson });
    await null; // Preact draws again after it has measured
    if (all('h1')[0].textContent !== lesson.step.title) throw new Error('the step is not shown');
    const found = await (${findHiddenParts})(name);
    if (checksPinning) found.push(...(await (${findPinningFaults})()));
    for (const button of all('body > footer button')) {
      const { top, left, right } = button.getBoundingClientRect();
      const isMain = ['lead', 'next'].includes(button.dataset.focus) && !lesson.exercise && !lesson.exam;
      const key = [!lesson.exercise, !lesson.exam, all('.beside').length > 0, isMain || button.dataset.focus].join();
      // At a lesson's end, the main button grows to the left for the next lesson's title.
      const place = [top, right, button.matches('.at-end .primary') ? places.get(key)?.[2] : left];
      if (place[2] !== undefined && !places.has(key)) places.set(key, place);
      if (places.get(key)?.some((px, at) => Math.abs(px - place[at]) > 1)) found.push('the button ' + button.dataset.focus + ' has moved');
    }
    if (innerWidth >= ${laptopPage.width} && all('main, pre code:not(.hint *, .examples *)').some((part) => part.scrollWidth > part.clientWidth)) found.push('code or a table is too wide');
    problems.push(...found.map((text) => lesson.id + '/' + lesson.step.id + ' (' + init.language + ', ' + name + ', ' + innerWidth + ' × ' + innerHeight + '): ' + text));
  }
  return problems;
}`;

/** What the extension sends to the page for each step. */
export async function viewsOfLessons(lessons: readonly Lesson[], language: 'en' | 'ko'): Promise<StepViews> {
  const url = `data:text/javascript,${encodeURIComponent(vsCodeInEnglish)}`;
  const hooks = registerHooks({
    resolve: (name, context, next) => (name === 'vscode' ? { url, shortCircuit: true } : next(name, context)),
  });
  const { toLessonView } = await import('../../src/editor/extension/course/panel/lesson-view.ts');
  const { currentLanguage, initialiseLanguage } = await import('../../src/editor/extension/ui/l10n.ts');
  hooks.deregister();
  initialiseLanguage(root, language);
  await loadCel();
  const options = {
    lessons,
    course: readCourse(language),
    glossary: readGlossary(language),
    allButtons: false,
    canReplay: true,
    isInLessonLab: true,
  };
  const moments = lessons.flatMap(statesOf).flatMap((state) => momentsOf(state, toLessonView(state, options)));
  return {
    init: { type: 'init', ...currentLanguage(), cluster: 'running' },
    views: moments.filter(({ name }) => name === 'opening').map(({ lesson }) => lesson),
    moments,
  };
}

/** A step as it opens, and with its longest warning. */
function momentsOf({ lesson, step }: LessonState, view: LessonView): readonly Moment[] {
  const isWide = layoutOf(lesson, step.id).pane === 'reading';
  const momentWith = (name: Moment['name'], changes: Partial<LessonView['step']>): Moment => ({
    name,
    isWide,
    lesson: { ...view, step: { ...view.step, advice: [], ...changes } },
  });
  const invariants = step.invariants.map(({ text }) => text);
  const mistakes = [...step.mistakes.map(({ text }) => text), ...step.checks.flatMap(({ ifEarly }) => ifEarly ?? [])];
  const [longest] = [...invariants, ...mistakes].toSorted((a, b) => b.length - a.length);
  return [
    momentWith('opening', {}),
    ...(longest
      ? [momentWith('warning', { advice: [longest], hasBrokenInvariant: invariants.includes(longest) })]
      : []),
  ];
}

/** Each step when all before it are done, with the scripted learner's earlier values and the longest guesses. */
function statesOf(lesson: Lesson): readonly LessonState[] {
  const scripts = parseLearnerScript(readCourseFile(lesson.id, 'learner.yaml'), lesson);
  const values = scripts.flatMap((script) => [...script.values]);
  return lesson.steps.map(({ asks }, index) => {
    const done = lesson.steps.slice(0, index);
    const choices = done.flatMap((step) =>
      step.questions.map(({ id, options }) => {
        const [longest] = options.toSorted((a, b) => b.text.length - a.text.length);
        return [keyOf(step, id), longest?.id];
      }),
    );
    const doneSteps = done.map(({ id }) => id);
    const state = stateWithoutCluster(lesson, {
      ...noProgress,
      doneSteps,
      values: Object.fromEntries(values.filter(([name]) => !asks.some(({ id }) => id === name))),
      choices: Object.fromEntries(choices),
    });
    return { ...state, results: evaluateStep(state.step, emptyCluster, takeBaseline(state.step, emptyCluster)) };
  });
}
