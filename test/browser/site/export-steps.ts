import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import type { Frame, Page } from 'playwright-core';
import { closeAllEditors, openFile, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { readCourse, readLessonAt } from '../../../scripts/lesson/course.ts';
import { root } from '../../../scripts/root.ts';
import { formatProgressFile, noProgress } from '../../../src/editor/lessons/index.ts';
import {
  appendLine,
  runInTerminal,
  saveFile,
  type Site,
  untilEditor,
  untilShown,
} from '../../support/site/site-tab.ts';
import { download, upload } from '../../support/site/site-files.ts';
import { outputOf } from '../../support/site/site-terminal.ts';
import { agree, goOn, openLesson } from '../../support/window/take-lesson.ts';
import { partsOf, type Step } from '../../support/window/walk.ts';

const lessonId = 'first-app';
export const stateFile = '/home/learner/.drydock/state.json';
const note = '안녕 from the tab';
const lackingInOldBrowser = [
  ...['Navigator.prototype.locks', 'Navigator.prototype.serviceWorker', 'URL.canParse', 'window.Worker'],
  ...['toSorted', 'toReversed', 'toSpliced', 'with'].map((name) => `Array.prototype.${name}`),
];

/** Work leaves an English tab as downloads, and comes back as uploads. The terminal is open. */
export async function exportAndImport(page: Page, step: Step, scratch: string, site: Site): Promise<void> {
  const { toast, picture } = partsOf(page);
  const lesson = await readLessonAt(lessonId, 'en');
  const exported = path.join(scratch, 'Mina.tgz');

  await step('a backup is downloaded, and its upload restores the cluster', () => backUpAndRestore(page, scratch));
  await step('the map marks a lesson as desktop only, offers to read it, and Next passes it', () =>
    passDesktopLesson(page, scratch),
  );
  await step('a file in CP949 can be reopened with its encoding, whose library has its notice', async () => {
    await reopenAsKorean(page);
    assert.match(readFileSync(path.join(site.folder, 'NOTICE.txt'), 'utf8'), /iconv-lite\s+Copyright .* Shtuchkin/);
  });
  await step('the handbook is downloaded', async () => {
    const map = await openMap(page, 'Recommended order');
    const file = await download(page, scratch, () => map.getByText('Save as a handbook…').click());
    assert.ok(readFileSync(file, 'utf8').includes('GitOps: deploying with Argo CD'));
  });
  await step('the record of a begun lesson is downloaded for printing', async () => {
    const panel = await openLesson(page, lesson.title);
    await panel.locator('.option').first().click();
    await goOn(panel);
    await untilShown(page, `${lessonId} $`);
    await runInTerminal(page, 'echo mine > mine.txt; echo wri""tten', 'written');
    const map = await openMap(page, 'What I have done');
    const file = await download(page, scratch, () => map.getByText('Save for printing…').click());
    assert.ok(readFileSync(file, 'utf8').includes(lesson.title));
  });
  await step('the desktop imports the progress and the files of an export', async () => {
    await openFile(page, 'note.txt', '/home/learner/work/note.txt');
    await appendLine(page, 'unsaved');
    const map = await openMap(page, 'What I have done');
    await map.getByText('Export…').click();
    const choice = (text: string) => page.locator('.monaco-dialog-box .monaco-button', { hasText: text });
    await choice('All my work').click();
    const file = await download(page, scratch, () => choice('Save and export').click());
    writeFileSync(exported, readFileSync(file));
    const result = await toast('The archive has').innerText();
    await picture('site-export-result');
    assert.match(result, /Left out: Credentials and command history: ~.\.bash_history/);

    const home = path.join(scratch, 'desktop');
    const program = path.join(root, 'test', 'support', 'site', 'desktop-import.ts');
    const env = { ...process.env, HOME: home, USERPROFILE: home };
    const { stdout } = await promisify(execFile)(process.execPath, [program, file, lessonId], { env });
    assert.equal(JSON.parse(stdout).doneSteps[lessonId][0], lesson.steps[0]?.id);
    const lines = readFileSync(path.join(home, 'drydock-playground', 'note.txt'), 'utf8').split('\n');
    assert.deepEqual(lines.filter(Boolean), [note, 'unsaved']);
    assert.equal(readFileSync(path.join(home, 'lessons', lessonId, 'mine.txt'), 'utf8'), 'mine\n');
    assert.equal(readFileSync(path.join(home, 'terminal/own/trusted/home/aside.txt'), 'utf8'), `${note}\n`);
  });
  await step(
    'a browser that the site refuses downloads the same export, and leaves the store to the open tab',
    async () => {
      const refused = await page.context().newPage();
      await refused.addInitScript(lackingInOldBrowser.map((name) => `delete ${name};`).join(''));
      await refused.goto(site.url);
      const file = await download(refused, scratch, () => refused.getByText('Export my stored work').click());
      await refused.locator('.detail:visible', { hasText: /Left out: Credentials/ }).waitFor();
      await partsOf(refused).picture('site-refused-export');
      await refused.close();
      assert.equal(path.basename(file), 'drydock-work.tgz');
      assert.deepEqual(await readTar(file), await readTar(exported));
      await openFile(page, 'note.txt', '/home/learner/work/note.txt');
      await appendLine(page, 'later');
      await saveFile(page);
    },
  );
  await step('a damaged state is reported and kept, and the export brings the progress back', async () => {
    await damageStateAndReload(page);
    await toast(`${stateFile}.damaged`).waitFor();
    await picture('site-damaged-state');
    await runCommand(page, 'Notifications: Clear All Notifications');
    const map = await openMap(page, 'What I have done');
    await map.getByText('What you do in a lesson is listed here').waitFor();
    await upload(page, exported, () => map.getByText('Import…').click());
    await page.locator('.monaco-dialog-box', { hasText: 'Do you trust the author' }).waitFor();
    await agree(page);
    await toast(/files were imported: 1\..*replaced are in .*drydock-backup/).waitFor();
    await map.locator('.record', { hasText: lesson.title }).waitFor();
  });
}

/** The system's tar is the judge of the format. Resolves with the names of all files, and their content. */
const readTar = (file: string): Promise<readonly string[]> =>
  Promise.all(['-tzf', '-xzOf'].map(async (flags) => (await promisify(execFile)('tar', [flags, file])).stdout));

async function backUpAndRestore(page: Page, scratch: string): Promise<void> {
  await runInTerminal(
    page,
    `echo ${note} | tee ~/aside.txt > note.txt; kubectl create configmap saved`,
    'saved created',
  );
  await runCommand(page, 'Drydock: Back Up Cluster to a File');
  const dialog = page.locator('.quick-input-widget', { hasText: 'will hold your Secrets' });
  const file = await download(page, scratch, () => dialog.locator('.monaco-button', { hasText: 'OK' }).click());
  await runInTerminal(page, 'rm cluster-backup.db && kubectl delete configmap saved', '"saved" deleted');

  await upload(page, file, () => runCommand(page, 'Drydock: Restore Cluster from a File'));
  await page.locator('.monaco-dialog-box', { hasText: 'ConfigMap default/saved' }).waitFor();
  await partsOf(page).picture('site-restore');
  await agree(page);
  await partsOf(page).toast('restored').waitFor();
  assert.equal(await outputOf(page, 'kubectl get configmap saved -o name'), 'configmap/saved');
  await runCommand(page, 'Notifications: Clear All Notifications');
}

async function reopenAsKorean(page: Page): Promise<void> {
  await runInTerminal(page, `clear; printf '\\276\\310\\263\\347' > korean.txt; echo wri""tten`, 'written');
  await openFile(page, 'korean.txt');
  await page.locator('.statusbar-item', { hasText: 'UTF-8' }).click();
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Reopen with Encoding' }).click();
  await page.getByPlaceholder('Select File Encoding to Reopen File').fill('EUC-KR');
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Korean (EUC-KR)' }).click();
  await page.locator('.view-line', { hasText: '안녕' }).waitFor();
}

/** An import skips all lessons before `gitops`, which needs git. */
async function passDesktopLesson(page: Page, scratch: string): Promise<void> {
  const order = readCourse('en').path.flatMap(({ lessons }) => lessons);
  const index = order.indexOf('gitops');
  const file = path.join(scratch, 'skipped.json');
  const skipped = order.slice(0, index).map((id) => [id, { ...noProgress, isSkipped: true }] as const);
  writeFileSync(file, formatProgressFile(new Map(skipped)));
  const records = await openMap(page, 'What I have done');
  await upload(page, file, () => records.getByText('Import…').click());
  await page.locator('.statusbar-item', { hasText: 'Lessons imported' }).waitFor();

  const map = await openMap(page, 'Recommended order');
  const following = await readLessonAt(order[index + 1] ?? '', 'en');
  await map.getByRole('button', { name: `Next lesson · ${following.title}` }).waitFor();
  assert.equal(await map.locator('li > button.lesson').count(), order.length, 'each lesson has loaded');
  const marked = map.locator('li:has(.desktop-only)');
  assert.deepEqual(await marked.locator('strong').allInnerTexts(), ['GitOps: deploying with Argo CD']);
  await marked.scrollIntoViewIfNeeded();
  await partsOf(page).picture('site-desktop-only');

  await marked.locator('.read').click();
  const text = await webviewWith(page, '.missing-needs:has-text("This lesson needs Git")');
  assert.equal(await text.getByText('Take this lesson').count(), 0);
  await partsOf(page).picture('site-desktop-only-read');
}

/** Closes the panels first, because an update of the state would replace the damage. */
async function damageStateAndReload(page: Page): Promise<void> {
  await closeAllEditors(page);
  await page.locator('.statusbar-item', { hasText: 'My lab · 3 nodes' }).waitFor();
  await openFile(page, 'state.json', stateFile);
  await appendLine(page, 'no JSON');
  await saveFile(page);
  page.on('dialog', (dialog) => void dialog.accept());
  await page.reload();
  await untilEditor(page);
}

async function openMap(page: Page, tab: string): Promise<Frame> {
  await runCommand(page, 'Drydock: Open Course Map');
  const map = await webviewWith(page, '[role=searchbox]');
  await map.locator('nav button', { hasText: tab }).click();
  return map;
}
