/** A group of editors, or a row or column of them. Sizes are in pixels, along the axis of the parent. */
export interface LayoutGroup {
  readonly size?: number;
  readonly groups?: readonly LayoutGroup[];
}

/** What `vscode.getEditorLayout` returns and `vscode.setEditorLayout` takes. Orientation 0: columns, 1: rows. */
export interface EditorLayout {
  readonly orientation: number;
  readonly groups: readonly LayoutGroup[];
}

/** The size of the editor area, in pixels. */
export interface Area {
  readonly width: number;
  readonly height: number;
}

/** What can get most of the height beside a lesson. The graph and the editor share the upper group. */
export type Pane = (typeof panes)[number];
const panes = ['graph', 'editor', 'terminal'] as const;

/** In a narrower editor area, the side bars give way to a lesson. */
export const areaWidthMin = 1280;

const lessonShare = 0.385;
const lessonWidthMin = 400;
/** A lesson's text is at most 560 px wide. */
const lessonWidthMax = 610;
const terminalShare = 0.32;
const terminalRowsMin = 12;
/** The terminal's tab and margins. */
const terminalFramePx = 38;
const tallTerminalShare = 0.6;
const lowTerminalRows = 7;
/** A manifest of 25 lines, with the tab, the breadcrumbs and the links above it. */
const manifestPx = 550;
/** VS Code rounds sizes. */
const tolerancePx = 3;

/** Any layout that shows both the width and the height of the editor area to `areaOf`. */
export const probeLayout: EditorLayout = {
  orientation: 0,
  groups: [{ size: 0.4 }, { size: 0.6, groups: [{ size: 0.7 }, { size: 0.3 }] }],
};

/** The number of editor groups. */
export const countGroups = ({ groups }: LayoutGroup): number =>
  groups === undefined ? 1 : groups.reduce((count, group) => count + countGroups(group), 0);

/** The area that a layout of columns fills. Its height is 0 unless the last column has rows. */
export function areaOf({ groups }: EditorLayout): Area {
  const sum = (parts: readonly LayoutGroup[] = []) => parts.reduce((total, { size = 0 }) => total + size, 0);
  return { width: sum(groups), height: sum(groups.at(-1)?.groups) };
}

/** The width of a lesson in an editor area of this width. */
const lessonWidthIn = (width: number): number =>
  Math.round(Math.min(Math.max(width * lessonShare, lessonWidthMin), lessonWidthMax, width / 2));

/** The lesson on the left, and the graph above the terminal on the right. rowPx: the height of a terminal's row. */
export function lessonLayout(
  { width, height }: Area,
  rowPx: number,
  lesson = lessonWidthIn(width),
  pane: Pane = 'graph',
): EditorLayout {
  const terminal = terminalHeight(height, rowPx, pane);
  return {
    orientation: 0,
    groups: [{ size: lesson }, { size: width - lesson, groups: [{ size: height - terminal }, { size: terminal }] }],
  };
}

function terminalHeight(height: number, rowPx: number, pane: Pane): number {
  if (pane === 'terminal') return Math.round(height * tallTerminalShare);
  const usual = Math.min(Math.max(height * terminalShare, terminalRowsMin * rowPx + terminalFramePx), height / 2);
  const low = Math.max(height - manifestPx, lowTerminalRows * rowPx + terminalFramePx);
  return Math.round(pane === 'editor' ? Math.min(usual, low) : usual);
}

/** The terminals' share of the height in a lesson's layout. */
export const terminalShareOf = (layout: EditorLayout): number =>
  (layout.groups[1]?.groups?.[1]?.size ?? 0) / areaOf(layout).height;

/**
 * A lesson's layout with the height for a pane. Undefined if it has that already, or if the learner has dragged or
 * rearranged the rows. lastShare: what the terminals were last given. A resized window keeps that share.
 */
export function withHeightFor(
  layout: EditorLayout,
  pane: Pane,
  rowPx: number,
  lastShare: number,
): EditorLayout | undefined {
  const [lesson, right] = layout.groups;
  const [, terminals] = right?.groups ?? [];
  if (layout.orientation !== 0 || !lesson || !terminals) return undefined;
  if (countGroups(layout) !== 2 + countGroups(terminals)) return undefined;
  const { height } = areaOf(layout);
  const isNow = (px: number): boolean => Math.abs(px - (terminals.size ?? 0)) <= tolerancePx;
  const isOurs = isNow(lastShare * height) || panes.some((each) => isNow(terminalHeight(height, rowPx, each)));
  const size = terminalHeight(height, rowPx, pane);
  if (!isOurs || isNow(size)) return undefined;
  return { ...layout, groups: [lesson, { ...right, groups: [{ size: height - size }, { ...terminals, size }] }] };
}

/** The same columns without their rows. */
export const withoutRows = ({ orientation, groups }: EditorLayout): EditorLayout => ({
  orientation,
  groups: groups.map(({ size = 0 }) => ({ size })),
});

/** A lesson's layout with one or two groups below the graph. Undefined if the learner has made another layout. */
export function withTerminalGroups(layout: EditorLayout, count: 1 | 2): EditorLayout | undefined {
  const [lesson, right] = layout.groups;
  const [graph, terminals] = right?.groups ?? [];
  if (layout.orientation !== 0 || !lesson || !graph || !terminals) return undefined;
  if (countGroups(layout) !== 2 + countGroups(terminals)) return undefined;
  const half = { size: (right?.size ?? 0) / 2 };
  const row = { size: terminals.size ?? 0, ...(count === 2 && { groups: [half, half] }) };
  return { ...layout, groups: [lesson, { ...right, groups: [graph, row] }] };
}
