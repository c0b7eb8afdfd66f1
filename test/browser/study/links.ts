import assert from 'node:assert/strict';
import type { Frame, Page } from 'playwright-core';
import { openFile, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { openCourseMap } from '../../support/window/course-map.ts';
import { pressNext } from '../../support/window/take-lesson.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { applyInExplorer, partsOf, type Step } from '../../support/window/walk.ts';

const podOf = (name: string, image: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\nspec:\n  containers:\n    - name: web\n      image: ${image}\n`;

export const linkedFiles = { 'pods.yaml': `${podOf('web', 'nginx')}---\n${podOf('typo', 'ngnix')}` };

/** A learner gets to lessons from the graph, a hover, the search and a study document. */
export async function followLinks({ page, step }: UserWindow): Promise<void> {
  await objectSteps(page, step);
  await mapSteps(page, step);
}

const passageIn = (page: Page, lessonId: string): Promise<Frame> =>
  webviewWith(page, `section[id^="${lessonId}/"] h2:focus`);

async function objectSteps(page: Page, step: Step): Promise<void> {
  const { picture } = partsOf(page);
  await step('each tab of the graph offers a lesson, and the link of Why? opens it', async () => {
    await runCommand(page, 'Drydock: Open Graph');
    await webviewWith(page, '[data-view=objects]');
    await applyInExplorer(page, 'pods.yaml');
    const graph = await webviewWith(page, '.box .link:has-text("레슨 ·")');
    await picture('67-link-why');
    const tabs = [
      ['objects', '[data-key="Pod/default/web"]', '.ob-details'],
      ['request', '.stop', '.stop-detail'],
      ['etcd', '.raft .story p', '.raft'],
    ];
    for (const [view, box = '', details] of tabs) {
      await graph.locator(`[data-view=${view}]:visible`).click();
      await graph.locator(box).first().click();
      await graph.locator(`${details} .link`, { hasText: '레슨' }).waitFor();
      await picture(`67-link-${view}`);
    }
    await graph.locator('[data-view=apps]:visible').click();
    await graph.locator('.box .link:visible', { hasText: '레슨 ·' }).click();
    await webviewWith(page, '.book [data-target]');
  });
  await step('the hover on a kind opens its passage', async () => {
    await openFile(page, 'pods.yaml');
    await page.locator('.view-line').getByText('kind', { exact: true }).first().click();
    await runCommand(page, 'Show or Focus Hover');
    const link = page.locator('.monaco-hover a', { hasText: '설명 읽기' });
    await link.waitFor();
    await picture('67-link-hover');
    await link.click();
    await passageIn(page, 'pods');
  });
}

async function mapSteps(page: Page, step: Step): Promise<void> {
  const { picture } = partsOf(page);
  await step('the search finds a lesson by another spelling', async () => {
    const map = await openCourseMap(page);
    await map.getByRole('searchbox').fill('포드');
    assert.match(await map.locator('.lesson strong').first().innerText(), /^파드/);
    await picture('67-link-search');
  });
  await step('a heading leads to its passage, and that to the lesson', async () => {
    const map = await openCourseMap(page);
    await map.locator('nav button', { hasText: '문서별' }).click();
    await map.locator('summary').first().press('Enter');
    await map.locator('.step-link').nth(2).press('Enter');
    const book = await passageIn(page, 'why-containers');
    await picture('67-link-later-step');
    await book.getByText('이 레슨 실습하기').click();
    const lesson = await webviewWith(page, '.option');
    await page.locator('.xterm-rows', { hasText: 'why-containers $' }).waitFor();
    const title = await lesson.locator('h1').innerText();
    await lesson.locator('.option').first().click();
    await pressNext(lesson);
    await lesson.locator('h1', { hasNotText: title }).waitFor();
    await lesson.locator('h1:focus').waitFor();
  });
  await step('the whole lesson opens beside its step, which stays as it is', async () => {
    const lesson = await webviewWith(page, '.facts');
    const title = await lesson.locator('h1').innerText();
    await lesson.getByRole('button', { name: '레슨 전체 읽기' }).click();
    await webviewWith(page, '.book h1:focus');
    await page.locator('.tab.active[data-resource-name*="drydock.lesson"]').waitFor();
    assert.equal(await lesson.locator('h1').innerText(), title);
    await picture('67-link-beside');
  });
}
