import assert from 'node:assert/strict';
import type { Frame, Page } from 'playwright-core';
import { closeTab, reloadWindow, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { namedDesktopCode } from '../../../scripts/desktop-code.ts';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { inKorean } from '../../support/window/korean.ts';
import { drydockKey, untilStored } from '../../support/window/stored-state.ts';
import { agree, openLesson, pressNext } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import { laptop, type UserWindow } from '../../support/window/user-window.ts';
import { partsOf, type Step } from '../../support/window/walk.ts';
import { expectLayout, inFront, type Layout, readLayout } from '../window-parts.ts';
import { openFileSlowly } from './late-focus.ts';

const title = '창 배치';
const headings = { intro: '첫 읽기', short: '짧은 출력', middle: '둘째 읽기', tall: '긴 출력' } as const;

/** The panes follow the steps of testdata/panes, which is a teacher's lesson of the open folder. */
export async function followSteps({ page, step, lab }: UserWindow): Promise<void> {
  const { bars } = await readLayout(page);
  const lesson = await openLesson(page, title);
  await readAndWork(lesson, step);
  await openFileSlowly(lesson, step);
  await interruptReading(lesson, step);
  await keepDraggedSizes(lesson, lab, step);
  await step('another lesson gets its panes, and closing a reading gives the window back', async () => {
    const other = await openLesson(page, (await readLessonAt('manifest', 'ko')).title);
    await other.locator('.option').first().click();
    await pressNext(other);
    await other.locator('main .reading').waitFor();
    await expectPanes(page, 1);
    await partsOf(page).picture('74-layout-course-reading');
    await openLesson(page, title);
    await expectPanes(page, 3);
    await goTo(other, 'middle');
    await expectPanes(page, 1);
    await page.locator('.tab', { hasText: title }).first().click({ button: 'middle' });
    await expectLayout(page, (layout) => [layout.groups.length, layout.bars], [1, bars]);
  });
}

async function readAndWork(lesson: Frame, step: Step): Promise<void> {
  const page = lesson.page();
  const terminal = terminalOf(page);
  await step('a lesson opens with a reading in the whole window, and its next step gets ten rows', async () => {
    await page.locator('.statusbar-item', { hasText: /레슨 실습 환경 · / }).waitFor();
    await expectPanes(page, 1);
    await pressNext(lesson);
    await terminal.prompt();
    await expectRows(page, 10, 12);
    await expectFocus(lesson, 'short');
    await lesson.locator('.option').first().click();
  });
  await step('after a reading, the graph, the terminal and its program are unchanged', async () => {
    const graph = await webviewWith(page, '.summary');
    await graph.getByRole('button', { name: inKorean('Objects'), exact: true }).click();
    const run = 'for n in $(seq 16); do kubectl create deployment app-$n --image=nginx --replicas=0; done';
    await terminal.runs({ run }, () => terminal.enter(run));
    await terminal.enter(`seq 60; echo ${'wide '.repeat(30)}; cat`);
    await terminal.shows(/wide$/);
    await page.keyboard.type('half');
    await terminal.shows(/half$/);
    const screen = page.locator('.terminal-wrapper .xterm-rows');
    await screen.filter({ hasText: 'half' }).waitFor();
    const scrollTop = 'document.querySelector(".ob-scroller").scrollTop';
    await graph.locator('.ob-scroller').waitFor();
    await untilTrue(graph, `(${scrollTop} = 30) === ${scrollTop}`);
    const read = async () => [
      await readLayout(page),
      await terminal.text(),
      await screen.textContent(),
      await graph.evaluate(scrollTop),
    ];
    const before = JSON.stringify(await read());

    await pressNext(lesson);
    await expectPanes(page, 1);
    await expectFocus(lesson, 'middle');
    await page.waitForTimeout(1000); // a hidden terminal stops drawing only after some frames
    await lesson.locator('[data-focus=back]').press('Enter');
    await expectFocus(lesson, 'short');

    let after = '';
    await until(
      () => `${before.slice(-200)} has become ${after.slice(-200)}`,
      async () => (after = JSON.stringify(await read())) === before,
    );
    await graph.getByRole('button', { name: inKorean('Objects'), exact: true, pressed: true }).waitFor();
    await terminal.enter(' done');
    await terminal.shows(/\nhalf done\nhalf done$/);
    await page.keyboard.press('Control+C');
  });
  await step('the terminal gets a step’s rows, yields to a file, and a build brings the graph back', async () => {
    await goTo(lesson, 'tall');
    await expectRows(page, 18, 20);
    await expectFocus(lesson, 'tall');
    await lesson.locator('main .link', { hasText: 'Dockerfile' }).first().click();
    await page.locator('.monaco-editor.focused').waitFor();
    await expectRows(page, 10, 16);
    await partsOf(page).picture('72-layout-file');
    await terminal.enter('docker build -t first files');
    await expectLayout(page, (layout) => inFront(layout)[1]?.startsWith(inKorean('Cluster Graph')), true);
    await expectRows(page, 18, 20);
    await partsOf(page).picture('73-layout-rows');
  });
}

async function interruptReading(lesson: Frame, step: Step): Promise<void> {
  const page = lesson.page();
  const requests = {
    'a link to a file': async () => {
      await lesson.locator('main .link', { hasText: 'Dockerfile' }).first().click();
      await page.locator('.monaco-editor.focused').waitFor(); // the panes come back before the file opens
    },
    'the terminal': () => runCommand(page, 'Drydock: Open Drydock Terminal'),
    'the graph': () => runCommand(page, 'Drydock: Open Graph'),
  };
  for (const [name, request] of Object.entries(requests))
    await step(`${name} opens beside a reading, until the next reading`, async () => {
      await goTo(lesson, 'middle');
      await expectPanes(page, 1);
      await request();
      await expectPanes(page, 3);
      await goTo(lesson, 'intro');
      await expectPanes(page, 1);
    });
  await step('a step that appears late and moves no pane leaves the focus in the palette', async () => {
    await lesson.locator('h1:focus').waitFor();
    await page.keyboard.press('F1');
    await page.locator('.quick-input-widget input:focus').waitFor();
    await lesson.locator('.bar button').nth(2).dispatchEvent('click');
    await lesson.locator('h1', { hasText: headings.middle }).waitFor();
    assert.equal(await lesson.evaluate('document.hasFocus()'), false);
    await page.keyboard.press('Escape');
    await lesson.locator('h1:focus').waitFor();
  });
  await step('the course map covers a reading, and Retry keeps a step’s panes', async () => {
    await runCommand(page, 'Drydock: Open Course Map');
    await expectLayout(page, (layout) => inFront(layout)[0], inKorean('Course Map'));
    await closeTab(page, inKorean('Course Map'));
    await expectPanes(page, 1);
    await goTo(lesson, 'tall');
    await lesson.locator('[data-focus=retry]').click();
    await agree(page);
    await lesson.locator('.replayed').waitFor();
    await terminalOf(page).prompt();
    await expectRows(page, 18, 20);
  });
}

async function keepDraggedSizes(lesson: Frame, lab: string, step: Step): Promise<void> {
  const page = lesson.page();
  let dragged: readonly number[] = [];
  const expectDragged = () =>
    expectLayout(
      page,
      (layout) => cornerOf(layout).map((px, at) => (Math.abs(px - (dragged[at] ?? 0)) <= 4 ? dragged[at] : px)),
      [...dragged],
    );
  await step('dragged sizes stay through steps, readings and a resized window', async () => {
    const [x = 0, y = 0] = cornerOf(await readLayout(page));
    await drag(page, [x + 300, y], [x + 300, 420]);
    await drag(page, [x, 600], [650, 600]);
    dragged = [650, 420];
    for (const id of ['short', 'middle', 'tall'] as const) await goTo(lesson, id);
    await expectDragged();
    await goTo(lesson, 'middle');
    await page.setViewportSize({ width: 1000, height: 600 });
    await untilTrue(lesson, 'innerWidth < 1000');
    await goTo(lesson, 'tall');
    await page.setViewportSize(laptop);
    await expectDragged();
  });
  await step('a reading has the window after a reload, and the dragged sizes come back', async () => {
    await goTo(lesson, 'middle');
    if (!namedDesktopCode) {
      await untilStored(page, lab, 'memento/workbench.parts.editor', (state) => state.includes('"maximized"'));
      await untilStored(page, lab, drydockKey, (state) => state.includes('layoutBeforeReading'));
    }
    await reloadWindow(page);
    const restored = await webviewWith(page, `h1:has-text("${headings.middle}")`);
    await expectPanes(page, 1);
    const panels = page.locator('iframe.webview:visible');
    await until(
      () => 'the hidden graph is drawn over the reading',
      async () => (await panels.count()) === 1,
    );
    await goTo(restored, 'tall');
    await terminalOf(page).prompt();
    await expectDragged();
  });
}

async function goTo(lesson: Frame, id: keyof typeof headings): Promise<void> {
  await lesson.locator('.bar button').nth(Object.keys(headings).indexOf(id)).click();
  await lesson.locator('h1', { hasText: headings[id] }).waitFor();
}

async function expectFocus(lesson: Frame, id: keyof typeof headings): Promise<void> {
  await lesson.locator('h1', { hasText: headings[id] }).waitFor();
  await lesson.page().locator('.editor-group-container').first().and(lesson.page().locator('.active')).waitFor();
  await untilTrue(lesson, 'document.hasFocus()');
  assert.equal(await lesson.page().evaluate('document.activeElement.tagName'), 'IFRAME');
}

/** A webview's policy forbids the `eval` of Playwright's own wait. */
const untilTrue = (frame: Frame, expression: string): Promise<void> =>
  until(
    () => `not true: ${expression}`,
    () => frame.evaluate(`Boolean(${expression})`),
    100,
  );

/** Waits until so many groups are in sight. */
const expectPanes = (page: Page, count: number): Promise<void> =>
  expectLayout(page, ({ groups }) => groups.filter(({ box }) => Number(box.split(',')[2]) > 0).length, count);

function expectRows(page: Page, min: number, max: number): Promise<void> {
  let rows = 0;
  const fits = async (): Promise<boolean> => {
    rows = await page.locator('.terminal-wrapper:visible .xterm-rows > div').count();
    return rows >= min && rows <= max;
  };
  return until(() => `the terminal has ${rows} rows, not ${min} to ${max}`, fits, 100);
}

/** The terminal's upper left corner, where the three panes meet. */
const cornerOf = ({ groups }: Layout): readonly number[] => groups[2]?.box.split(',', 2).map(Number) ?? [];

async function drag({ mouse }: Page, from: [number, number], to: [number, number]): Promise<void> {
  await mouse.move(...from);
  await mouse.down();
  await mouse.move(...to, { steps: 3 });
  await mouse.up();
}
