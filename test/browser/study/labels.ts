import assert from 'node:assert/strict';
import { expect } from 'vitest';
import { webviewWith } from '../../../scripts/browser.ts';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { openLesson } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf, waitMsMax } from '../../support/window/walk.ts';
import { editorAreas, panesOf } from '../graph-in-view.ts';

/** The lesson on labels marks what the learner selects. */
export async function selectByLabels({ page, step }: UserWindow): Promise<void> {
  const lesson = await readLessonAt('labels', 'ko');
  await openLesson(page, lesson.title);
  const graph = await webviewWith(page, '.grid .pod');
  const openTab = (name: string): Promise<void> => graph.locator('.tabs').getByText(name, { exact: true }).click();
  const terminal = terminalOf(page);
  const { picture } = partsOf(page);
  const expectSelected = (names: readonly string[]): Promise<void> =>
    expect
      .poll(async () => (await graph.locator('.ob-selected .ob-name').allTextContents()).sort(), { timeout: waitMsMax })
      .toEqual(names);

  await step('each -l marks its pods, and the selector of a described workload does not', async () => {
    await terminal.shows(/labels \$$/);
    await terminal.enter('kubectl get pods -l env=prod');
    await openTab('오브젝트');
    await expectSelected(['shop']);
    await terminal.enter('kubectl get pods -l "env notin (dev)"');
    await expectSelected(['forgotten', 'shop', 'shop-test']);
    await picture('graph-labels');
    await terminal.enter('kubectl describe rs; kubectl get pods -l "a in"; kubectl label pod forgotten env=dev');
    await expectSelected(['shop', 'shop-test']);
  });
  await step('the pane is no smaller than the walk graph-in-view assumes', async () => {
    const [width, height] = await graph.evaluate<[number, number]>('[innerWidth, innerHeight]');
    const assumed = panesOf(lesson, editorAreas['1366×650']).get('guess');
    assert.ok(assumed && width >= assumed.width && height >= assumed.height, `it is ${width} × ${height}`);
  });
  await step('the marks stay after a visit to another tab', async () => {
    for (const name of ['앱', '오브젝트']) await openTab(name);
    await graph.locator('.ob-box', { hasText: 'ReplicaSet' }).click();
    await expectSelected(['shop', 'shop-test']);
  });
}
