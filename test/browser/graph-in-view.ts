import assert from 'node:assert/strict';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { lessonLayout, terminalPxOf } from '../../src/editor/extension/course/layout/layout-sizes.ts';
import { TerminalHeight } from '../../src/editor/extension/course/layout/terminal-height.ts';
import { layoutOf, type Lesson } from '../../src/editor/lessons/index.ts';
import { screens } from '../support/window/walk.ts';
import { openGraphPage } from './graph-page.ts';
import type { GraphSnapshot } from './graph-recorder.ts';
import { visibleShare } from './lesson-parts.ts';
import { findFlaws } from './objects-page.ts';

/** VS Code at 1366 × 768 on Linux, whose fonts are the largest. A terminal's row is 20 px high there. */
const editorArea = { width: 1310, height: 700 };
export const paneWidth = 804;
const tabHeight = 32;
const terminalFontPx = 17.24;
const fontFamily = 'system-ui, Ubuntu, "Droid Sans", sans-serif';

/** What is still hidden after this time is a finding. */
const settleMsMax = 2000;
const shareMin = 0.9;
/** A step that leaves the graph less has its work in the terminal. */
const lowPaneHeight = 300;
const noticeHeight = 36;

/** Elements that have to be in view. */
interface Part {
  readonly name: string;
  readonly selector: string;
  /** some: one of them is enough. all: each of them, and there has to be one. drawn: each of those that exist. */
  readonly needs: 'some' | 'all' | 'drawn';
}

/** Draws each snapshot in the pane that its step leaves the graph, and says what is out of view, with a picture. */
export async function findHiddenInGraph(
  browser: Browser,
  lesson: Lesson,
  snapshots: readonly GraphSnapshot[],
  language: 'en' | 'ko',
): Promise<readonly string[]> {
  assert.ok(snapshots.length > 0, 'no step shows the graph');
  const { page, problems } = await openGraphPage(browser, { ...editorArea, width: paneWidth, language });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.evaluate(`document.documentElement.style.setProperty('--vscode-font-family', '${fontFamily}')`);
  const heights = paneHeightsOf(lesson);
  const findings: string[] = [];

  for (const snapshot of snapshots) {
    const { stepId, moment, point, messages, translated } = snapshot;
    const height = heights.get(stepId);
    assert.ok(height !== undefined, `the lesson has no step ${stepId}`);
    await page.setViewportSize({ width: paneWidth, height });
    // A fresh replay would take many seconds to reach the present.
    const settled = messages.map((message) => (message.type === 'replay' ? { ...message, isFresh: false } : message));
    const all = [{ type: 'guided', isGuided: true }, point, ...settled, ...translated[language]];
    await page.evaluate(
      `for (const data of ${JSON.stringify(all.map((message) => JSON.stringify(message)))}) postMessage(data, '*')`,
    );

    const hasOutage = translated.en.some((message) => message.type === 'reasons' && message.outageNode !== undefined);
    const parts = partsOf(snapshot, height - (hasOutage ? noticeHeight : 0) < lowPaneHeight);
    const hidden = [...(await findHidden(page, parts)), ...(await findFlaws(page))];
    if (hidden.length > 0)
      findings.push(`${lesson.id}/${stepId} (${language}, ${moment}, ${height} px): ${hidden.join(', ')}`);
    if (hidden.length > 0 || (process.env['SCREENSHOTS'] === '1' && moment === 'end'))
      await page.screenshot({ path: path.join(screens, 'graph', language, `${lesson.id}-${stepId}-${moment}.png`) });
  }
  await page.context().close();
  return [...findings, ...problems];
}

/** By the id of each step. The terminal keeps some spare rows, so a height depends on the steps before. */
export function paneHeightsOf(lesson: Lesson): ReadonlyMap<string, number> {
  const terminal = new TerminalHeight({ get: () => undefined, update: async () => undefined }, () => terminalFontPx);
  const heights = new Map<string, number>();
  let layout = lessonLayout(editorArea, 0);
  for (const { id } of lesson.steps) {
    const need = { ...layoutOf(lesson, id), above: 'graph' } as const;
    if (need.pane !== 'reading') layout = terminal.fit(layout, need) ?? layout;
    heights.set(id, editorArea.height - (terminalPxOf(layout) ?? 0) - tabHeight);
  }
  return heights;
}

/** isLow: *Apps*, *Objects* and *Inside* have room only for the subject. */
function partsOf({ point, hasSubject }: GraphSnapshot, isLow: boolean): readonly Part[] {
  const parts: Part[] = [];
  const add = (name: string, selector: string, needs: Part['needs']): unknown => parts.push({ name, selector, needs });
  if (hasSubject) add('the subject', '[data-subject]', 'some');
  if (hasSubject && point.packet !== undefined) {
    add('the last hop in the list', '.hop:last-child', 'all');
    add('the last hop in the picture', '.packet-line .hop-mark:last-child', 'all');
  }
  if (point.tab?.view === 'etcd') {
    add('a member of etcd', '.raft .member', 'all');
    add('a cell of the Raft log', '.log .tier:nth-child(-n+2) [role=cell]', 'drawn');
  }
  if (point.tab?.view === 'request') {
    add('the chosen stop', '.stop[aria-expanded=true]', 'drawn');
    add('a row of the scheduler’s table', '.decision tr', 'drawn');
  }
  if (isLow) return parts;

  if (point.tab?.view === 'inside') add('the name of a component or node', '.diagram .title', 'all');
  // A subject in another namespace is far from the lesson's objects, and goes first.
  if ((point.about?.namespace ?? point.namespace) === point.namespace)
    add('an object that the text numbers', '.pod:has(.number), .ob-box:has(.ob-number)', 'drawn');
  add('a pod that -l selects', '.ob-selected', 'drawn');
  if (point.showsLabels && point.tab?.view === 'objects') add('a matching label', '.ob-chip-matched', 'some');
  return parts;
}

function findHidden(page: Page, parts: readonly Part[]): Promise<readonly string[]> {
  return page.evaluate(`(async () => {
    const isInView = (node) => (${visibleShare})(node) >= ${shareMin};
    const isHidden = ({ selector, needs }) => {
      const nodes = [...document.querySelectorAll(selector)].filter((node) => node.checkVisibility({ visibilityProperty: true }));
      return needs === 'some' ? !nodes.some(isInView) : !nodes.every(isInView) || (needs === 'all' && nodes.length === 0);
    };
    const nextFrame = () => new Promise(requestAnimationFrame);
    // The tab etcd draws by a timer, and all others in the next frames.
    await new Promise((resolve) => setTimeout(resolve, 120));
    await nextFrame();
    do await nextFrame(); while (document.querySelector('[data-stale]')?.checkVisibility());

    const parts = ${JSON.stringify(parts)};
    const deadlineMs = performance.now() + ${settleMsMax};
    while (parts.some(isHidden) && performance.now() < deadlineMs) await new Promise((resolve) => setTimeout(resolve, 100));
    return parts.filter(isHidden).map(({ name }) => name);
  })()`);
}
