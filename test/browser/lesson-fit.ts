import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { readCourse, readCourseFile, readGlossary, readLessons } from '../../scripts/lesson/course.ts';
import { parseLearnerScript } from '../../src/editor/extension/replay/learner-script.ts';
import { root } from '../../scripts/root.ts';
import type { ClusterView } from '../../src/editor/lessons/cluster-view.ts';
import { evaluateStep, takeBaseline } from '../../src/editor/lessons/evaluate-step.ts';
import {
  keyOf,
  type Lesson,
  type LessonState,
  loadCel,
  noProgress,
  stateWithoutCluster,
} from '../../src/editor/lessons/index.ts';
import type { LessonHostMessage, LessonView } from '../../src/editor/protocol/index.ts';
import { openPage, type ThemeName } from './graph-page.ts';

/** A lesson's page in a window of 1366 × 768. The walk `layout` checks this in VS Code. */
export const laptopPage = { width: 504, height: 667 };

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

/** Shows each step of the course as it begins. Its text may scroll, but its task and checks have to be in view. */
export async function checkLessonFit(browser: Browser): Promise<void> {
  const page = await openLessonPage(browser, readFileSync(path.join(root, 'dist', 'webview', 'lesson.js'), 'utf8'));
  assert.ok(await page.evaluate(hasKoreanFont), 'this test needs a Korean font, such as fonts-nanum');
  const problems: string[] = [];
  for (const language of ['en', 'ko'] as const)
    problems.push(...(await findUnfitSteps(page, await viewsOfLessons(await readLessons(language), language))));
  await page.context().close();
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
}

/** Says what is out of view in each step. */
export const findUnfitSteps = (page: Page, { init, views }: StepViews): Promise<readonly string[]> =>
  page.evaluate(`(${measureSteps})(${JSON.stringify([init, views])})`);

/** Without a font, all syllables are drawn as the same box. */
const hasKoreanFont = `new Set([...'파드'].map((syllable) => {
  const context = new OffscreenCanvas(20, 20).getContext('2d');
  context.fillText(syllable, 0, 15);
  return context.getImageData(0, 0, 20, 20).data.join();
})).size === 2`;

/** Runs in the page. */
const measureSteps = `([init, views]) => {
  const post = (data) => dispatchEvent(new MessageEvent('message', { data }));
  post(init);
  return views.flatMap((lesson) => {
    post({ type: 'lesson', lesson });
    if (document.querySelector('h1').textContent !== lesson.step.title) throw new Error('the step is not shown');
    const all = (selector) => [...document.querySelectorAll(selector)];
    const end = document.querySelector('main').getBoundingClientRect().bottom + 1;
    const task = all('.task')[0] ?? all('main > div > :is(p, ul, ol, pre, table)').at(-1);
    const problems = {
      'the task is below the fold': lesson.step.type !== 'read' && task?.getBoundingClientRect().bottom > end,
      'the task or the checks scroll': all('body, .checklist, .task').some((part) => part.scrollHeight > part.clientHeight),
      'code or a table is too wide': all('main, pre code').some((part) => part.scrollWidth > part.clientWidth),
    };
    const place = lesson.id + '/' + lesson.step.id + ' (' + init.language + '): ';
    return Object.keys(problems).filter((text) => problems[text]).map((text) => place + text);
  });
}`;

/** What the extension sends to the page for each step. */
export async function viewsOfLessons(lessons: readonly Lesson[], language: 'en' | 'ko'): Promise<StepViews> {
  const url = `data:text/javascript,${encodeURIComponent(vsCodeInEnglish)}`;
  const hooks = registerHooks({
    resolve: (name, context, next) => (name === 'vscode' ? { url, shortCircuit: true } : next(name, context)),
  });
  const { toLessonView } = await import('../../src/editor/extension/lessons/lesson-view.ts');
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
    terminalNotice: undefined,
  };
  return {
    init: { type: 'init', ...currentLanguage(), cluster: 'running' },
    views: lessons.flatMap(statesOf).map((state) => toLessonView(state, options)),
  };
}

/** Each step when all before it are done, with the scripted learner's values and the longest guesses. */
function statesOf(lesson: Lesson): readonly LessonState[] {
  const scripts = parseLearnerScript(readCourseFile(lesson.id, 'learner.yaml'), lesson);
  const values = Object.fromEntries(scripts.flatMap((script) => [...script.values]));
  return lesson.steps.map((_, index) => {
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
      values,
      choices: Object.fromEntries(choices),
    });
    return { ...state, results: evaluateStep(state.step, emptyCluster, takeBaseline(state.step, emptyCluster)) };
  });
}
