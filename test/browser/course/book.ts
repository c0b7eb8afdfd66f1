import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { reloadWindow, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { openCourseMap } from '../../support/window/course-map.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

/** A reader uses the course as a book, with a teacher's lesson that is deleted at the end. No lab may have started. */
export async function readAsBook({ page, step, browser, workspace }: UserWindow): Promise<void> {
  const picture = (name: string) => partsOf(page).picture(`68-read-${name}`);
  await step('the course map marks the core path, and opens a teacher’s lesson to read', async () => {
    const map = await openCourseMap(page);
    await map.locator('.lesson .core').first().waitFor();
    await picture('map');
    await map.locator('.read').last().click();
    const book = await webviewWith(page, '[id="teacher.my-lesson/"] h1:focus');
    await picture('teacher');
    await book.locator('.neighbours button').first().press('Enter');
    await book.locator('[id="join-node/"] h1:focus').waitFor();
  });
  await step('the search leads to a passage, and the keyboard goes on from there', async () => {
    const map = await openCourseMap(page);
    await map.getByRole('searchbox').fill('pod');
    await map.locator('.passage mark').first().waitFor();
    assert.equal(await map.evaluate('document.querySelector("main").scrollTop'), 0);
    await picture('search');
    await map.locator('.passage').first().click();
    const book = await webviewWith(page, 'section[id^="pods/"] h2:focus');
    await picture('passage');
    await book.locator('.contents [href="#pods/lifecycle"]').press('Enter');
    await book.locator('[id="pods/lifecycle"] h2:focus').waitFor();
    await book.locator('[data-target] .offered').press('Enter');
    await book.locator('[data-target] .frame-buttons', { hasText: '2' }).waitFor();
    await book.locator('.contents [href="#pods/shared-files"]').click();
    await picture('work');
  });
  await step('the handbook is one file that loads nothing', () =>
    saveHandbook(page, browser, path.join(workspace, 'handbook.html')),
  );
  rmSync(path.join(workspace, '.drydock'), { recursive: true });
  await step('a reload keeps the page, and reading has started nothing', async () => {
    await reloadWindow(page);
    await webviewWith(page, 'section[id^="pods/"][data-target]');
    const map = await openCourseMap(page);
    await map.locator('.lesson').first().waitFor();
    assert.equal(await map.locator('.way :is(.begun, .done)').count(), 0);
    assert.match(await page.locator('.statusbar-item[id$="drydock.status"]').innerText(), /stopped/);
  });
}

async function saveHandbook(page: Page, browser: Browser, file: string): Promise<void> {
  await runCommand(page, 'Drydock: Save the Course as a Handbook');
  await page.locator('.quick-input-list .monaco-list-row', { hasText: '..' }).first().waitFor();
  await page.locator('.quick-input-widget input[type=text]').fill(file);
  await page.locator('.quick-input-widget .monaco-button', { hasText: 'OK' }).click();
  await page.locator('.notification-toast', { hasText: file }).waitFor();
  const book = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  const requests: string[] = [];
  book.on('request', (request) => requests.push(request.url()));
  await book.goto(pathToFileURL(file).href);
  await partsOf(book).picture(`68-read-${path.basename(file, '.html')}`);
  await book.locator('[href="#teacher.my-lesson/"]').click();
  await book.locator('article:target').waitFor();
  assert.deepEqual(requests, [pathToFileURL(file).href]);
  await book.close();
}
