// @module-tag browser-only
// @module-tag hours
import assert from 'node:assert/strict';
import path from 'node:path';
import { chromium, type Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { launchOptions } from '../../scripts/browser.ts';
import { readCourse, readLessons } from '../../scripts/lesson/course.ts';
import { sampleOf } from '../long/sample.ts';
import { CourseVisit } from '../support/site/course-visit.ts';
import { startOddHost } from '../support/site/odd-host.ts';
import { openTab } from '../support/site/open-tab.ts';
import {
  koreanLaptop,
  openSite,
  startSite,
  untilEditor,
  untilOffline,
  untilWelcome,
  watchVisitor,
} from '../support/site/site-tab.ts';
import { describeTabMemory, watchTabMemory } from '../support/site/tab-memory.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean } from '../support/window/korean.ts';
import { partsOf } from '../support/window/walk.ts';
import { goOnIntoPractice } from './site/practice-steps.ts';

const course = readCourse('ko');
/** Retry happens in the middle of a lesson, and the guestbook works after the second milestone. */
const core = course.core.flatMap((id) => ({ manifest: ['retry', id], 'project-2': [id, 'guestbook'] })[id] ?? id);
const chosen =
  process.env['LESSONS']?.split(',').flatMap((id) => (id === 'core' ? core : id)) ?? sampleOf('the core path', core, 2);
const memoryAfter = Number(process.env['MEMORY_AFTER'] ?? 10);

/**
 * A sample of the core path in the site's window, in Korean and in real time. LESSONS chooses among the ids of lessons,
 * `core`, `retry` and `guestbook`. The tab's memory is printed after ten lessons, or after MEMORY_AFTER, and then again
 * at the end. READING_SECONDS adds a pause to each step, in which a person would read.
 */
it('a learner comes back without the host, and takes the core path', async ({ scratch, steps: { step } }) => {
  const host = await startOddHost(await startSite(scratch));
  const profile = path.join(scratch, 'profile');
  await step('the first visit only looks at the welcome page', async () => {
    const first = await startBrowser(profile, host.url);
    await untilOffline(first);
    await first.context().close();
    host.stop();
  });

  const page = await startBrowser(profile, host.url);
  const { context, problems } = watchVisitor(page.context(), host);
  const failed: string[] = [];
  page.on('requestfailed', (request) => failed.push(request.url()));
  // Playwright also reports an app's absolute paths, which the service worker answers.
  const answered = new Set<string>();
  context.on('response', (answer) => answer.fromServiceWorker() && answered.add(`outside the site: ${answer.url()}`));
  const visit = new CourseVisit(page, await readLessons('ko', () => false));

  const browser = context.browser() ?? assert.fail('the profile has no browser');
  const peak = await watchTabMemory(browser);
  const describeMemory = async () => `peak ${peak()} MiB; ${await describeTabMemory(browser)}`;

  let lessonCount = 0;
  for (const id of chosen) {
    const problemCount = problems.length;
    if (id === 'retry') await step('Retry rebuilds a spoiled step', () => visit.attempt(id, () => retry(visit)));
    else if (id === 'guestbook')
      await step('a visitor signs the guestbook', () => visit.attempt(id, () => sign(visit)));
    else {
      await step(id, () => visit.attempt(id, () => visit.take(id)));
      if (++lessonCount === memoryAfter) console.log(`    after ${lessonCount}: ${await describeMemory()}`);
    }
    for (const problem of problems.slice(problemCount)) if (!answered.has(problem)) console.log(`    ${problem}`);
  }
  if (lessonCount >= memoryAfter) console.log(`    at the end: ${await describeMemory()}`);
  await step('no request has left the site or failed, and nothing has thrown', async () =>
    assert.deepEqual([...failed, ...problems.filter((problem) => !answered.has(problem))], []),
  );
});

it('a lesson leads into practice, and back into the course', async ({ browser, scratch, steps: { step } }) => {
  const { page, problems } = await openSite(browser, await startSite(scratch), koreanLaptop);
  await goOnIntoPractice(page, step, scratch);
  await step('no request has left the site or failed, and nothing has thrown', async () =>
    assert.deepEqual(problems, []),
  );
});

/** Starts Chromium with a profile that outlasts it, and waits for the first screen. */
async function startBrowser(profile: string, url: string): Promise<Page> {
  const context = await chromium.launchPersistentContext(profile, { ...launchOptions(), ...koreanLaptop });
  onTestFinished(() => context.close());
  const page = context.pages()[0] ?? (await context.newPage());
  await page.goto(url);
  await untilEditor(page);
  await untilWelcome(page);
  return page;
}

/** The step can pass afterwards only if both the namespace and the learner's file are back. */
function retry(visit: CourseVisit): Promise<void> {
  return visit.inLesson('manifest', async (learner, panel) => {
    const page = panel.page();
    await learner.takeSteps('twice');
    await learner.type('kubectl delete namespace manifest');
    await learner.write('twice', 'files/web.yaml', 'spoiled\n');

    await panel.locator('[data-focus=retry]').click();
    await page
      .locator('.monaco-dialog-box')
      .getByRole('button', { name: inKorean('Retry this step') })
      .click();
    await panel.locator('.replayed').waitFor();
    await partsOf(page).picture('site-course-replayed');
    assert.match(await learner.type('cat drydock-backup/1/files/web.yaml'), /spoiled/);
    await learner.takeSteps('apply-or-create');
  });
}

async function sign(visit: CourseVisit): Promise<void> {
  if (!visit.done.has('project-2')) await visit.take('project-2');
  await visit.inLesson('project-2', async (learner, panel) => {
    const app = await openTab(panel.page(), () => panel.locator('[data-focus=app]').click());
    try {
      await app.locator('#web.up + #api.up + #db.up').waitFor();
      await app.fill('#author', 'Mina');
      await app.fill('#text', '안녕하세요');
      await app.click('#send');
      await app.locator('#entries li', { hasText: 'Mina' }).waitFor();
      await app.reload();
      await app.locator('#entries li', { hasText: '안녕하세요' }).waitFor();
    } finally {
      await partsOf(app).picture('site-course-guestbook-page');
      await app.close();
    }
    assert.match(await learner.type('kubectl exec deploy/web -- curl -fsS api:8080/api/entries; echo'), /Mina/);
  });
}
