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

/** In a narrower editor area, the side bars give way to a lesson. */
export const areaWidthMin = 1280;

const lessonShare = 0.385;
const lessonWidthMin = 400;
/** A lesson's text is at most 560 px wide. */
const lessonWidthMax = 610;
/** VS Code rounds sizes. */
const tolerancePx = 3;

/** Any layout that shows both the width and the height of the editor area to `areaOf`. */
export const probeLayout: EditorLayout = {
  orientation: 0,
  groups: [{ size: 0.4 }, { size: 0.6, groups: [{ size: 0.7 }, { size: 0.3 }] }],
};

/** True if two sizes differ only by rounding. */
export const isSameSize = (a: number, b: number): boolean => Math.abs(a - b) <= tolerancePx;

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

/** The lesson on the left, and the graph above the terminal on the right. Sizes are in pixels. */
export function lessonLayout({ width, height }: Area, terminal: number, lesson = lessonWidthIn(width)): EditorLayout {
  return {
    orientation: 0,
    groups: [{ size: lesson }, { size: width - lesson, groups: [{ size: height - terminal }, { size: terminal }] }],
  };
}

/** The terminals' height in a lesson's layout. Undefined if they are hidden, or the learner has made another layout. */
export function terminalPxOf(layout: EditorLayout): number | undefined {
  const right = layout.groups[1];
  const terminals = right?.groups?.[1];
  if (layout.orientation !== 0 || !right?.size || !terminals) return undefined;
  return countGroups(layout) === 2 + countGroups(terminals) ? terminals.size : undefined;
}

/** VS Code's narrowest group. Focusing one expands it, and shrinks all others to their minimum. */
const groupWidthMin = 220;

/** True if a column of a lesson's layout is collapsed, though there is room. A reload right after a reading does that. */
export function isCollapsed(layout: EditorLayout): boolean {
  const hasRoom = terminalPxOf(layout) !== undefined && areaOf(layout).width >= 2 * lessonWidthMin;
  return hasRoom && layout.groups.some(({ size = 0 }) => isSameSize(size, groupWidthMin));
}

/** A lesson's layout with this height for its terminals. */
export function withTerminalPx(layout: EditorLayout, size: number): EditorLayout {
  const [lesson = {}, right] = layout.groups;
  const rows = [{ size: areaOf(layout).height - size }, { ...right?.groups?.[1], size }];
  return { ...layout, groups: [lesson, { ...right, groups: rows }] };
}

/** The groups of `layout` with the sizes of `model`, as far as both have them. Undefined if their columns differ. */
export function withSharesOf(layout: EditorLayout, model: EditorLayout): EditorLayout | undefined {
  if (layout.orientation !== model.orientation || layout.groups.length !== model.groups.length) return undefined;
  if (countGroups(layout) === countGroups(model)) return model;
  return { ...layout, groups: layout.groups.map((group, at) => ({ ...group, size: model.groups[at]?.size ?? 0 })) };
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
