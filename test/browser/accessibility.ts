import assert from 'node:assert/strict';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { readBook } from '../../scripts/lesson/handbook.ts';
import { root } from '../../scripts/root.ts';
import type {
  CourseHostMessage,
  DashboardHostMessage,
  LessonHostMessage,
  PracticeView,
  PreviewHostMessage,
  ReadHostMessage,
  WelcomeHostMessage,
} from '../../src/editor/protocol/index.ts';
import { shopItems as closeItems, shopFlow } from '../editor/graph/close-scenes.ts';
import { membersWith } from '../editor/graph/members.ts';
import { shopItems } from '../editor/graph/objects/scenes.ts';
import { mapOf, readSources } from '../editor/lessons/course-sources.ts';
import { findViolations } from './axe.ts';
import { showDocker } from './docker-tab.ts';
import { type GraphPage, openGraphPage, openPage, releasePage, setTheme } from './graph-page.ts';
import { graphScenes } from './graph-scenes.ts';
import { showInside } from './inside-pictures.ts';
import { insideScenes } from './inside-scenes.ts';
import { viewsOfLessons } from './lesson-fit.ts';
import { showItems } from './objects-page.ts';
import { moments, recordStory } from './past-scenes.ts';
import type { Step } from '../support/window/walk.ts';

/** Notes axe-core's findings on a page as it is now. `state` names it in the report. */
type Audit = (page: Page, state: string) => Promise<void>;

const size = { width: 1040, height: 700 };
const init = { type: 'init', language: 'en', strings: {}, cluster: 'running' } as const;

/** Runs axe-core on each page, without VS Code. */
export async function checkAccessibility(browser: Browser, step: Step): Promise<void> {
  const tours = { 'the graph': tourGraph, 'the course': tourCourse, 'the other pages': tourOtherPages };
  for (const [name, tour] of Object.entries(tours))
    await step(`axe-core finds nothing in ${name}`, async () => {
      const findings: string[] = [];
      await tour(browser, async (page, state) => {
        await page.emulateMedia({ reducedMotion: 'reduce' });
        for (const theme of ['dark', 'light', 'high-contrast'] as const) {
          await setTheme(page, theme);
          const lines = await findViolations(page, theme === 'dark' ? undefined : ['color-contrast']);
          findings.push(...lines.map((line) => `${state}, ${theme}: ${line}`));
        }
      });
      assert.deepEqual(findings, []);
    });
}

async function tourGraph(browser: Browser, audit: Audit): Promise<void> {
  const panel = await openGraphPage(browser, size);
  await tourApps(panel, audit);
  const { page, post } = panel;
  await post({ type: 'showView', view: 'objects' });
  await showItems(panel, await shopItems());
  await page.locator('.ob-box').first().click();
  await audit(page, 'Objects');
  await showInside(panel, (await insideScenes['three']?.()) ?? assert.fail('no scene'));
  await audit(page, 'Inside');
  await post({ type: 'showStory', revision: '150' });
  await post((await recordStory())({}));
  await page.locator('.stop').first().waitFor();
  await audit(page, 'Request');
  await post({ type: 'showView', view: 'etcd' });
  await post({ type: 'members', members: membersWith({ role: 'Leader' }, {}, { state: 'Stopped' }), wanted: 3 });
  await page.locator('.raft .member').first().waitFor();
  await audit(page, 'etcd');
  await showDocker(panel);
  await audit(page, 'Docker');
  await page.locator('.dk-as-text').click();
  await audit(page, 'Docker as text');
  for (const isWholeLab of [false, true]) {
    const cover = { namespaces: ['shop'], names: [], isWholeLab, lessonId: 'quiet-shop', presence: 'open' } as const;
    await post({ type: 'covers', covers: [cover] });
    await panel.change(size);
    await page.locator('.cover button').waitFor();
    await audit(page, isWholeLab ? 'a cover of the whole lab' : 'a cover');
  }
  await releasePage(page);
}

async function tourApps({ page, post, show }: GraphPage, audit: Audit): Promise<void> {
  await post({ type: 'moments', reset: true, moments });
  await show({ items: [...closeItems(3, [3, 1]), shopFlow(0, { count: 3 }), shopFlow(1, { failure: 'Refused' })] });
  await page.locator('.pod.close').first().waitFor();
  await audit(page, 'the close level');
  for (const name of ['empty', 'scaled', 'faults', 'gitops', 'sixhundred', 'why']) {
    await show(graphScenes[name]?.() ?? assert.fail(`no scene ${name}`));
    await audit(page, name);
  }
  const hop = { kind: 'Service', name: 'web', detail: ':80', isCause: false, canOpen: true };
  const hops = [hop, { ...hop, failure: 'refused' }];
  const view = { id: 1, title: 'web', isBusy: false, hops, notes: [], causes: [], canResend: true, canPick: true };
  await post({ type: 'why', view: { ...view, canAskForHelp: true } });
  await page.getByRole('button', { name: 'List' }).click();
  await page.locator('.view-menu').click();
  await audit(page, 'the list, a menu and Why?');
  await page.keyboard.press('Escape');
  await post({ type: 'why', view: undefined });
}

const exam = { curriculum: 'CKA', taskCount: 5, minutes: 30 };
const practice: PracticeView = {
  includesAll: false,
  unlock: { id: 'pods', title: 'Pods' },
  open: undefined,
  faults: { count: 1, total: 2 },
  tasks: { count: 1, total: 2 },
  domains: [],
  dueCount: 1,
  nextDue: undefined,
  examSizes: { full: exam, short: exam, cka: exam, ckaShort: exam },
  exam: undefined,
  score: undefined,
  earlierScores: [],
};

async function tourCourse(browser: Browser, audit: Audit): Promise<void> {
  const sources = await readSources('en');
  const lesson = sources.lessons.find(({ id }) => id === 'pods') ?? assert.fail('no lesson');
  await visit<LessonHostMessage>(browser, 'lesson', async (page, post) => {
    await post(init);
    const { views } = await viewsOfLessons([lesson], 'en');
    for (const [type, view] of new Map(views.map((each) => [each.step.type, each]))) {
      await post({ type: 'lesson', lesson: view });
      await page.locator('.note').scrollIntoViewIfNeeded();
      if (!view.step.isDone) await page.locator('[data-focus=next]').press('Enter');
      await audit(page, `a step of the type ${type}`);
    }
  });
  await visit<ReadHostMessage>(browser, 'read', async (page, post) => {
    const book = (await readBook('en')).find(({ id }) => id === lesson.id) ?? assert.fail('no lesson');
    const view = { lesson: book, part: 'Basics', previous: lesson, next: lesson, variants: [] };
    await post({ ...init, view, goTo: undefined });
    await audit(page, 'Read');
  });
  await visit<CourseHostMessage>(browser, 'course', async (page, post) => {
    const map = mapOf(sources, { pods: lesson.steps.map(({ id }) => id) });
    // axe-core's time grows with the page, and the rest has the same markup.
    const course = {
      ...map,
      dueCount: 2,
      path: map.path.slice(0, 2),
      glossary: map.glossary.slice(0, 5),
      documents: map.documents.slice(0, 1),
    };
    for (const tab of ['path', 'documents', 'practice', 'glossary', 'record'] as const) {
      await post({ ...init, course, practice, page: tab });
      await audit(page, tab);
    }
    await page.getByRole('searchbox').fill('CKA taint');
    await audit(page, 'a search');
    await page.getByRole('button', { name: 'Go to the mock exams' }).press('Enter');
    await page.locator('h2:focus', { hasText: 'Mock exam' }).waitFor();
  });
}

async function tourOtherPages(browser: Browser, audit: Audit): Promise<void> {
  await visit<WelcomeHostMessage>(browser, 'welcome', async (page, post) => {
    await post(init);
    for (const state of ['none', 'running'] as const) {
      await post({ type: 'app', state, isClusterEmpty: state === 'none', nodeCount: 3 });
      await audit(page, `welcome, ${state}`);
    }
    await post({ type: 'course', back: { lesson: { id: 'pods', title: 'Pods', isBegun: true }, dueCount: 2 } });
    await page.getByRole('button', { name: 'Go on with · Pods' }).waitFor();
    await audit(page, 'welcome back');
  });
  await visit<PreviewHostMessage>(browser, 'preview', async (page, post) => {
    const manifests = (await shopItems())
      .slice(0, 8)
      .map((item) => ({ item, isBroken: false, firstLine: 0, lastLine: 1 }));
    await post(init);
    await post({ type: 'manifests', manifests, leftOutCount: 0, isCovered: false });
    await audit(page, 'preview');
  });
  await visit<DashboardHostMessage>(browser, 'dashboard', async (page, post) => {
    await post(init);
    for (const sources of [[], [{ namespace: 'monitoring', name: 'prometheus', port: 9090 }]]) {
      await post({ type: 'sources', sources });
      await audit(page, `dashboard with ${sources.length} sources`);
    }
  });
}

/** Opens a page of dist/webview for the time of `use`. */
async function visit<Message>(
  browser: Browser,
  name: string,
  use: (page: Page, post: (message: Message) => Promise<unknown>) => Promise<void>,
): Promise<void> {
  const page = await openPage(browser, size);
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.addScriptTag({ path: path.join(root, 'dist', 'webview', `${name}.js`) });
  await page.evaluate("dispatchEvent(new Event('load'))");
  await use(page, (data) => page.evaluate(`dispatchEvent(new MessageEvent('message', ${JSON.stringify({ data })}))`));
  assert.deepEqual(errors, []);
  await releasePage(page);
}
