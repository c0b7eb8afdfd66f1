import assert from 'node:assert/strict';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { type Area, lessonLayout, terminalPxOf } from '../../src/editor/extension/course/layout/layout-sizes.ts';
import { TerminalHeight } from '../../src/editor/extension/course/layout/terminal-height.ts';
import { layoutOf, type Lesson } from '../../src/editor/lessons/index.ts';
import { screens } from '../support/window/walk.ts';
import { openGraphPage, releasePage } from './graph-page.ts';
import type { GraphSnapshot } from './graph-recorder.ts';
import { visibleShare } from './lesson-parts.ts';
import { findFlaws } from './objects-page.ts';
import { findUnreadableTexts } from './unreadable-texts.ts';

/** The editor area that a browser's window leaves the site. Measured on Linux, whose fonts are the largest. */
export const editorAreas = {
  '1366×650': { width: 1308, height: 612 },
  '1280×585': { width: 1222, height: 547 },
} as const satisfies Record<string, Area>;
export type WindowSize = keyof typeof editorAreas;

const tabHeight = 29;
/** It gives the site's rows of 19 px. */
const terminalFontPx = 16.38;
const fontFamily = 'system-ui, Ubuntu, "Droid Sans", sans-serif';

/** What is still hidden after this time is a finding. */
const settleMsMax = 1000;
/** A lower pane has room for only three pods of *Objects*. */
const lowPaneHeight = 300;

/** Elements that have to be whole. */
interface Part {
  readonly name: string;
  readonly selector: string;
  /** some: one of them is enough. all: each of them. With someDrawn and drawn, the same, but there may be none. */
  readonly needs: 'some' | 'all' | 'someDrawn' | 'drawn';
}

/** Draws each snapshot in the pane that its step leaves the graph, and says what is out of view, with a picture. */
export async function findHiddenInGraph(
  browser: Browser,
  lesson: Lesson,
  snapshots: readonly GraphSnapshot[],
  language: 'en' | 'ko',
  windowSize: WindowSize,
): Promise<readonly string[]> {
  assert.ok(snapshots.length > 0, 'no step shows the graph');
  const { page, post, problems } = await openGraphPage(browser, { ...editorAreas[windowSize], language });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.evaluate(`document.documentElement.style.setProperty('--vscode-font-family', '${fontFamily}')`);
  const panes = panesOf(lesson, editorAreas[windowSize]);
  const findings: string[] = [];

  for (const [index, snapshot] of snapshots.entries()) {
    const { stepId, moment, point, messages, translated } = snapshot;
    const pane = panes.get(stepId);
    assert.ok(pane !== undefined, `the lesson has no step ${stepId}`);
    await page.setViewportSize(pane);
    // A fresh replay would take many seconds to reach the present.
    const settled = messages.map((message) => (message.type === 'replay' ? { ...message, isFresh: false } : message));
    await post({ type: 'guided', isGuided: true }, point, ...settled, ...translated[language]);

    const hidden = [
      ...(await findHidden(page, partsOf(snapshot, snapshots[index - 1], pane))),
      ...(await findFlaws(page)),
      ...(await findUnreadableTexts(page)),
    ];
    if (hidden.length > 0)
      findings.push(
        `${lesson.id}/${stepId} (${language}, ${moment}, ${pane.width}×${pane.height}): ${hidden.join(', ')}`,
      );
    const picture = `${lesson.id}-${stepId}-${moment}-${pane.width}.png`;
    if (hidden.length > 0 || (process.env['SCREENSHOTS'] === '1' && moment === 'end'))
      await page.screenshot({ path: path.join(screens, 'graph', language, picture) });
  }
  await releasePage(page);
  return [...findings, ...problems];
}

/** The graph's pane, by the id of each step. The terminal keeps some spare rows, so a height depends on the steps before. */
export function panesOf(lesson: Lesson, editorArea: Area): ReadonlyMap<string, Area> {
  const terminal = new TerminalHeight(
    { get: () => undefined, update: async () => undefined },
    () => terminalFontPx,
    () => true,
  );
  const panes = new Map<string, Area>();
  let layout = lessonLayout(editorArea, 0);
  for (const { id } of lesson.steps) {
    const need = { ...layoutOf(lesson, id), above: 'graph' } as const;
    if (need.pane !== 'reading') layout = terminal.fit(layout, need) ?? layout;
    const height = editorArea.height - (terminalPxOf(layout) ?? 0) - tabHeight;
    panes.set(id, { width: layout.groups[1]?.size ?? 0, height });
  }
  return panes;
}

function partsOf(snapshot: GraphSnapshot, before: GraphSnapshot | undefined, pane: Area): readonly Part[] {
  const { point, hasSubject } = snapshot;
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
  if (point.tab?.view === 'inside') add('the name of a component or node', '.diagram .title', 'all');
  // A subject in another namespace is far from the lesson's objects, and goes first.
  if ((point.about?.namespace ?? point.namespace) === point.namespace)
    add('an object that the text numbers', '.pod:has(.number), .ob-box:has(.ob-number)', 'drawn');
  add('the pod whose cause is shown', '.pod.open', 'drawn');
  const oldPods = podUidsOf(before?.stepId === snapshot.stepId ? before : snapshot);
  const newPods = podUidsOf(snapshot).filter((uid) => !oldPods.includes(uid));
  const ofSubject = newPods.map((uid) => `.row:has([data-subject]) [data-pod="${uid}"]`);
  if (ofSubject.length > 0) add('a new pod', ofSubject.join(), 'someDrawn');
  add('a pod that -l selects', '.ob-selected', pane.height < lowPaneHeight ? 'someDrawn' : 'drawn');
  if (point.showsLabels && point.tab?.view === 'objects') add('a matching label', '.ob-chip-matched', 'some');
  return parts;
}

function podUidsOf({ messages }: GraphSnapshot): readonly string[] {
  const items = messages.flatMap((message) => (message.type === 'objects' ? message.upserted : []));
  return items.filter(({ kind }) => kind === 'Pod').map(({ uid }) => uid);
}

function findHidden(page: Page, parts: readonly Part[]): Promise<readonly string[]> {
  return page.evaluate(`(async () => {
    const isInView = (node) => (${visibleShare})(node) >= 1;
    const isHidden = ({ selector, needs }) => {
      const nodes = [...document.querySelectorAll(selector)].filter((node) => node.checkVisibility({ visibilityProperty: true }));
      if (nodes.length === 0) return needs === 'some' || needs === 'all';
      return needs === 'some' || needs === 'someDrawn' ? !nodes.some(isInView) : !nodes.every(isInView);
    };
    const nextFrame = () => new Promise(requestAnimationFrame);
    // The tab etcd draws by a timer, and all others in the next frames.
    if (document.querySelector('.raft')?.checkVisibility()) await new Promise((resolve) => setTimeout(resolve, 120));
    await nextFrame();
    await nextFrame();
    do await nextFrame(); while (document.querySelector('[data-stale]')?.checkVisibility());

    const parts = ${JSON.stringify(parts)};
    const deadlineMs = performance.now() + ${settleMsMax};
    while (parts.some(isHidden) && performance.now() < deadlineMs) await new Promise((resolve) => setTimeout(resolve, 100));
    return parts.filter(isHidden).map(({ name }) => name);
  })()`);
}
