// @module-tag fixed-ports
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { closeWelcome, webviewWith } from '../../scripts/browser.ts';
import { readCourseFile, readLessonAt } from '../../scripts/lesson/course.ts';
import { inKorean } from '../support/window/korean.ts';
import { runningLessonLabs } from '../support/window/lesson-labs.ts';
import { goOn, openLesson } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, startVsCode, waitMsMax } from '../support/window/walk.ts';

/** The first four milestones, with a wrong targetPort, visits to a lesson, and the app's page after each. */
it('a learner reaches the project’s first milestones', async ({ walk }) => {
  const home = path.join(walk.scratch, 'project-home');
  const workspace = path.join(home, 'work');
  mkdirSync(workspace, { recursive: true });
  const code = await startVsCode(walk, 'project', {
    settings: { 'drydock.language': 'ko' },
    environment: { HOME: home },
  });
  const save = (milestone: number, name: string, more = '') =>
    writeFileSync(
      path.join(home, 'drydock-guestbook', 'files', name),
      readCourseFile(`project-${milestone}`, `solutions/${name}`) + more,
    );
  const page = await code.open(workspace);
  page.setDefaultTimeout(2 * waitMsMax);
  await page.setViewportSize({ width: 1366, height: 768 });
  await webviewWith(page, 'button.start', 3 * waitMsMax);
  await closeWelcome(page);
  const { picture } = partsOf(page);
  let panel = await openMilestone(page, 1);
  await walk.step('a milestone names a file that is saved but not applied', async () => {
    await panel.locator('[data-focus=app]').click();
    await panel.getByText('연결되면 앱을 열 수 있습니다').waitFor();
    save(1, 'web.yaml');
    await panel.locator('.checks .missing', { hasText: 'web.yaml' }).waitFor();
    await picture('project-unapplied');
    await apply(page, 'web.yaml');
    await goOn(panel);
  });
  await walk.step('a failed trial shows its cause, and opens the file', async () => {
    save(1, 'web-service.yaml', '      targetPort: 8080\n');
    await apply(page, 'web-service.yaml');
    await panel.locator('[data-focus=trial]').click();
    await panel.locator('.trial.failed .cause', { hasText: '8080' }).waitFor();
    assert.equal(await panel.locator('.checks .passed').count(), 0);
    await panel.locator('[data-focus=cause]').click();
    await page.locator('.monaco-editor.focused[data-uri$="/web-service.yaml"]').waitFor();
    await picture('project-cause');
    save(1, 'web-service.yaml');
    await panel.locator('.checks .missing', { hasText: 'web-service.yaml' }).waitFor();
    await picture('project-cause-kept');
    await apply(page, 'web-service.yaml');
  });
  await walk.step('after milestone 1, the page marks nothing as down', () =>
    visitApp(panel, 1, (site) => site.locator('#web.up + #api.later + #db.later').waitFor()),
  );
  await walk.step('after milestone 2, a visitor can sign', async () => {
    panel = await openMilestone(page, 2);
    for (const name of ['config.yaml', 'db.yaml', 'api.yaml']) {
      save(2, name);
      await apply(page, name);
      if (name !== 'api.yaml') await goOn(panel);
    }
    await visitApp(panel, 2, async (site) => {
      await site.locator('#web.up + #api.up + #db.up').waitFor();
      await sign(site, 'Mina');
    });
  });
  await walk.step('after milestone 3, the Ingress shows that entry', async () => {
    panel = await openMilestone(page, 3);
    save(3, 'ingress.yaml');
    await apply(page, 'ingress.yaml');
    await visitApp(panel, 3, (site) => site.locator('#entries li', { hasText: 'Mina' }).waitFor());
  });
  await walk.step('an entry on milestone 4’s volume survives a lesson and a new milestone', async () => {
    panel = await openMilestone(page, 4);
    save(4, 'db.yaml');
    await apply(page, 'db.yaml');
    await visitApp(panel, 4, (site) => sign(site, 'Joon'));
    await visitLesson(page, code.lab);
    await openMilestone(page, 5);
    const terminal = terminalOf(page);
    await terminal.shows(/files \$$/);
    await terminal.enter('until kubectl exec deploy/web -- curl -fsS api:8080/api/entries; do sleep 1; done');
    await terminal.shows('Joon');
  });
});

async function openMilestone(page: Page, milestone: number): Promise<Frame> {
  const { title, steps } = await readLessonAt(`project-${milestone}`, 'ko');
  const panel = await openLesson(page, title);
  await panel.locator('h1', { hasText: steps[0]?.title ?? '' }).waitFor();
  await goOn(panel);
  await panel.locator('.project').waitFor();
  await page.locator('.statusbar-item', { hasText: `${inKorean('Project lab')} · ` }).waitFor();
  return panel;
}

async function visitLesson(page: Page, usersLab: string): Promise<void> {
  await openLesson(page, (await readLessonAt('labels', 'ko')).title);
  await page.locator('.statusbar-item', { hasText: `${inKorean('Lesson lab')} · ` }).waitFor();
  await terminalOf(page).shows(/labels \$$/);
  assert.deepEqual(await runningLessonLabs(usersLab), ['labels']);
}

async function sign(site: Page, author: string): Promise<void> {
  await site.fill('#author', author);
  await site.fill('#text', 'Hello');
  await site.click('#send');
  await site.locator('#entries li', { hasText: author }).waitFor();
}

async function apply(page: Page, name: string): Promise<void> {
  const run = `kubectl apply -f ${name}`;
  await terminalOf(page).prompt();
  await terminalOf(page).runs({ run }, () => terminalOf(page).enter(run));
}

/** Passes the step's trial, and presses *Open my app*. */
async function visitApp(panel: Frame, milestone: number, look: (site: Page) => Promise<void>): Promise<void> {
  await panel.locator('[data-focus=trial]').click();
  await panel.locator('.trial.passed').waitFor();
  const [site] = await Promise.all([
    panel.page().context().waitForEvent('page'),
    panel.locator('[data-focus=app]').click(),
  ]);
  await look(site);
  await partsOf(site).picture(`project-app-${milestone}`);
  await site.close();
}
