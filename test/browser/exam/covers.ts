import assert from 'node:assert/strict';
import type { Frame, Page } from 'playwright-core';
import { closeAllEditors, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { readLessons, readPracticeCatalog } from '../../../scripts/lesson/course.ts';
import { drawPuzzle, formatCode, makeExercise } from '../../../src/editor/practice/index.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { inKorean } from '../../support/window/korean.ts';
import { connectToLab } from '../../support/window/lesson-labs.ts';
import { openLesson } from '../../support/window/take-lesson.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';
import { agree, openPractice, press, reload, startShortExam } from '../practice-page.ts';

const catalog = await readPracticeCatalog();
const lessons = await readLessons('ko');
const lift = 'Show it (counts as a hint)';

/** The graph covers what would give an answer away, and showing it counts as a hint. The user's app is the pod `mine`. */
export async function meetCovers(window: UserWindow): Promise<void> {
  for (const part of [ownApp, puzzles, exam, brokenClusters, lesson]) await part(window);
}

async function ownApp({ page, step, lab }: UserWindow): Promise<void> {
  await step('without a lesson, the graph is whole', async () => {
    await runCommand(page, 'Drydock: Open Graph');
    const session = await connectToLab(lab);
    await session.client.resource(resourceRefs.Pod).create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'mine', namespace: 'default' },
      spec: { containers: [{ name: 'web', image: 'nginx' }] },
    });
    session.dispose();
    const graph = await webviewWith(page, '.pod.ready');
    assert.equal(await graph.locator('.cover').count(), 0);
    await partsOf(page).picture('cover-1-whole');
  });
}

interface Puzzle {
  readonly code: string;
  readonly namespace: string;
}

async function openPuzzle(page: Page, faultId: string): Promise<Puzzle> {
  const wanted = catalog.faults.find(({ id }) => id === faultId);
  const recipe = drawPuzzle(catalog, { ...catalog, level: 1, wanted }, () => 0) ?? assert.fail();
  const code = formatCode(recipe);
  const field = (await openPractice(page)).locator('.practice [type=text]');
  await field.fill(code);
  await field.press('Enter');
  await (await webviewWith(page, `.code:text("${code}")`)).locator('.checks .waiting').first().waitFor();
  return { code, namespace: makeExercise(catalog, recipe, 'ko')?.lesson.namespace ?? assert.fail() };
}

const openTab = (graph: Frame, view: string) => graph.locator(`.tab[data-view=${view}]`).click();

async function puzzles({ page, step, lab }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  let puzzle: Puzzle | undefined;
  await step('a puzzle is covered, and the own app is not', async () => {
    puzzle = await openPuzzle(page, 'selector-value');
    const { namespace } = puzzle;
    const graph = await webviewWith(page, `.cover:has-text("${namespace}")`);
    await graph.locator('.pod.ready').waitFor();
    assert.deepEqual(await graph.locator('.pod').count(), 1);
    await picture('cover-2-puzzle');
    await openTab(graph, 'objects');
    await graph.locator('.ob-box', { hasText: 'mine' }).waitFor();
    assert.equal(await graph.locator('.ob-box').count(), 1);
    await picture('cover-3-objects');
  });
  await step('no tab, text form or hidden text names one of its objects', async () => {
    const graph = await webviewWith(page, '.cover');
    const { namespace } = puzzle ?? assert.fail();
    const session = await connectToLab(lab);
    const { items } = await session.client.resource(resourceRefs.Pod).list({ namespace });
    session.dispose();
    assert.notEqual(items.length, 0);
    const names = items.map(({ metadata }) => metadata.name);
    const findLeaks = async () => {
      const texts = await graph
        .locator('main > :not(.covers)')
        .evaluateAll((parts) => parts.map(({ outerHTML }) => outerHTML));
      return [namespace, ...names].filter((name) => texts.join().includes(name));
    };
    await press(graph, 'As text');
    await graph.locator('.ob-pane li', { hasText: 'mine' }).first().waitFor();
    assert.deepEqual(await findLeaks(), []);
    await press(graph, 'As text');
    for (const [view, drawn] of [
      ['inside', '.diagram .node'],
      ['request', 'header h1 code'],
      ['apps', '.pod'],
      ['objects', '.ob-box'],
    ] as const) {
      await openTab(graph, view);
      await graph.locator(drawn).first().waitFor();
      assert.deepEqual(await findLeaks(), [], view);
    }
  });
  await step('the keyboard lifts the cover, which opens a hint that outlasts a reload', async () => {
    const graph = await webviewWith(page, '.cover');
    await graph.getByRole('button', { name: inKorean(lift) }).press('Enter');
    await graph.locator('.ob-missing').first().waitFor();
    await graph.locator('.tab[data-view=objects]:focus').waitFor();
    await webviewWith(page, `.hint h2:has-text("${inKorean('Hint {0}', 1)}")`);
    await picture('cover-4-shown');
    await reload(page);
    const panel = await webviewWith(page, '.hint h2');
    assert.equal(await panel.locator('.hint:not(.advice)').count(), 1);
    assert.equal(await (await webviewWith(page, '.nowhere')).locator('.cover').count(), 0);
  });
  await step('a puzzle that the learner has left stays covered, and its button saves the hint too', async () => {
    await press(await webviewWith(page, '.exercise h1'), 'Start over');
    await agree(page, 'Start over');
    await webviewWith(page, '.cover.open');
    await closeAllEditors(page);
    const opening = openPuzzle(page, 'target-port');
    const dialog = page.locator('.monaco-dialog-box');
    await Promise.race([opening, dialog.waitFor().then(() => agree(page, 'Open the exercise'))]);
    const { code } = await opening;
    await closeAllEditors(page);
    await runCommand(page, 'Drydock: Open Graph');
    const graph = await webviewWith(page, '.cover.left');
    await graph.locator('.pod.ready[title^=mine]').waitFor();
    await graph.locator('.pod').nth(1).waitFor({ state: 'detached' }); // the first puzzle is being deleted
    await picture('cover-5-left');
    await press(graph, lift);
    await graph.locator('.pod').nth(1).waitFor();
    const field = (await openPractice(page)).locator('.practice [type=text]');
    await field.fill(code);
    await field.press('Enter');
    await (await webviewWith(page, `.code:text("${code}")`)).locator('.hint h2').waitFor();
  });
}

async function exam({ page, step }: UserWindow): Promise<void> {
  await step('an exam is covered without a button', async () => {
    await startShortExam(await openPractice(page), 'CKAD');
    await agree(page, 'Start the exam');
    const panel = await webviewWith(page, '.exam-tasks');
    await panel.locator('.checks').waitFor();
    const graph = await webviewWith(page, `.cover:has-text("${inKorean('The exam’s tasks are covered')}")`);
    // The first task is drawn at random, and may have a lab of its own.
    await graph.locator('.pod.ready, .covers.whole').first().waitFor();
    await partsOf(page).picture('cover-6-exam');
    assert.equal(await graph.locator('.cover button').count(), 0);
    await press(panel, 'End the exam');
    await agree(page, 'End the exam');
    await webviewWith(page, '.score');
  });
}

const titleOf = (lessonId: string): string => lessons.find(({ id }) => id === lessonId)?.title ?? assert.fail(lessonId);

async function brokenClusters({ page, step }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  await step('a broken cluster covers its namespace', async () => {
    await (await openLesson(page, titleOf('quiet-shop'))).locator('.checks .waiting').first().waitFor();
    const graph = await webviewWith(page, '.cover:has-text("quiet-shop")');
    await graph.locator('.head').first().waitFor();
    await picture('cover-7-broken');
    assert.equal(await graph.locator('.pod').count(), 0);
    await graph.locator('.summary', { hasText: inKorean('Hidden pods: {0}', 4) }).waitFor();
  });
  await step('one that may have a broken component covers the whole graph', async () => {
    const panel = await openLesson(page, titleOf('frozen-cluster'));
    await panel.locator('.checks .waiting').first().waitFor();
    const graph = await webviewWith(page, '.covers.whole');
    assert.equal(await graph.locator('.tools, .grid, svg').count(), 0);
    await picture('cover-8-whole-lab');
    await press(graph, lift);
    await graph.locator('.notice.faults button').waitFor();
    await panel.locator('.hint h2').waitFor();
  });
}

async function lesson({ page, step }: UserWindow): Promise<void> {
  await step('a step that asks for a cause has the true graph, without the cause', async () => {
    await openLesson(page, titleOf('debugging'));
    const graph = await webviewWith(page, '.problems:not([hidden])');
    await graph.getByText(inKorean('Something is wrong here.')).first().waitFor();
    await graph.locator('.row.unready').first().waitFor();
    await partsOf(page).picture('cover-9-without-causes');
    assert.equal(await graph.locator('.cover').count(), 0);
  });
}
