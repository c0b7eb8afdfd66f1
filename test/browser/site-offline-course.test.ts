// @module-tag browser-only
import assert from 'node:assert/strict';
import path from 'node:path';
import { chromium } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { launchOptions, webviewWith } from '../../scripts/browser.ts';
import { readCourse, readLessons } from '../../scripts/lesson/course.ts';
import { waitFactor } from '../../scripts/wait-limits.ts';
import { CourseVisit } from '../support/site/course-visit.ts';
import { startOddHost } from '../support/site/odd-host.ts';
import { startSite, untilEditor, untilOffline } from '../support/site/site-tab.ts';
import { it } from '../support/window/fixture.ts';
import { waitMsMax } from '../support/window/walk.ts';

it('a learner comes back without the host, and takes five lessons', async ({ scratch, steps: { step } }) => {
  const host = await startOddHost(await startSite(scratch));
  const startBrowser = async () => {
    const context = await chromium.launchPersistentContext(path.join(scratch, 'profile'), {
      ...launchOptions(),
      locale: 'ko-KR',
      viewport: { width: 1366, height: 650 },
      permissions: ['clipboard-read', 'clipboard-write'],
      reducedMotion: 'reduce',
    });
    onTestFinished(() => context.close());
    context.setDefaultTimeout(waitMsMax * waitFactor());
    const page = await context.newPage();
    await page.goto(host.url);
    await untilEditor(page);
    await webviewWith(page, '.summary');
    return page;
  };

  const first = await startBrowser();
  await step('the first visit only looks at the welcome page', () => untilOffline(first));
  await first.context().close();
  host.stop();

  const page = await startBrowser();
  const failed: string[] = [];
  page.on('requestfailed', (request) => failed.push(request.url()));
  const visit = new CourseVisit(page, await readLessons('ko', () => false));
  for (const id of readCourse('ko').core.slice(0, 5)) await step(id, () => visit.attempt(id, () => visit.take(id)));
  await step('no request has failed', async () => assert.deepEqual(failed, []));
});
