import { placePods } from './place-pods.ts';
import { headingHeight, type Plan, type PlannedRow, rowsBetween } from './plan-rows.ts';

/** A part of the rows, in pixels from their top. */
export interface Span {
  readonly top: number;
  readonly height: number;
}

/** The room above a pod for its outline and its number. */
const podMargin = 3;
/** Below the last row, where there is room. */
const endMargin = 12;

/**
 * The scroll position that shows the first of `wanted`, and as many of the others as fit with it, in their order. It is
 * the stop that is nearest to `screen`, if one of them shows all that.
 */
export function scrollTopShowing(plan: Plan, wanted: readonly Span[], screen: Span): number {
  const [first] = wanted;
  if (first === undefined) return screen.top;
  let top = first.top;
  let bottom = top + Math.min(first.height, screen.height);
  for (const span of wanted) {
    const newTop = Math.min(top, span.top);
    const newBottom = Math.max(bottom, span.top + span.height);
    if (newBottom - newTop > screen.height) continue;
    top = newTop;
    bottom = newBottom;
  }

  const least = Math.max(0, bottom - screen.height);
  const nearest = Math.max(least, Math.min(top, screen.top));
  const byDistance = (a: number, b: number): number => Math.abs(a - nearest) - Math.abs(b - nearest);
  const starts = rowsBetween(plan, least, top + headingHeight).map(startOf);
  const wholeRows = starts.filter((start) => start >= least && start <= top);
  return (wholeRows.length > 0 ? wholeRows : stopsBetween(plan, least, top)).sort(byDistance)[0] ?? nearest;
}

/** Where scrolling from `from` to `screen` comes to rest: at the next stop in its direction, unless that is far away. */
export function scrollTopAtRest(plan: Plan, from: number, { top, height }: Span): number {
  const reach = height / 2;
  const stop =
    top > from ? stopsBetween(plan, top - 1, top + reach)[0] : stopsBetween(plan, top - reach, top + 1).at(-1);
  return stop ?? top;
}

/** The height of the rows with the room below them. It lets the last scroll position be a stop. */
export function scrollHeightOf(plan: Plan, screenHeight: number): number {
  const hidden = plan.height - screenHeight;
  if (hidden <= 0) return Math.min(plan.height + endMargin, screenHeight);
  return screenHeight + (stopsBetween(plan, hidden, hidden + screenHeight / 2)[0] ?? hidden);
}

/** The scroll positions that cut nothing at the screen's top, in ascending order: where a row, a line of pods or a box begins. */
function stopsBetween(plan: Plan, top: number, bottom: number): number[] {
  return rowsBetween(plan, top, bottom + headingHeight)
    .flatMap((row) => [startOf(row), ...stopsInRow(row, plan).map((y) => row.top + y)])
    .filter((stop) => stop >= top && stop <= bottom)
    .sort((a, b) => a - b);
}

const startOf = ({ top, heading }: PlannedRow): number => top - (heading === undefined ? 0 : headingHeight);

function stopsInRow({ shape, height }: PlannedRow, { grid }: Plan): readonly number[] {
  const box = height > shape.height ? [shape.height - 2] : [];
  if (shape.level === 'mark' || shape.level === 'cell') return box;
  const pods = placePods(shape, grid);
  // Beside the first line of pods stand the row's texts.
  const textsBottom = shape.close === undefined ? Math.max(shape.nameY, ...shape.labels.map(({ y }) => y)) + 15 : 0;
  const tops = new Set(pods.map(({ y }) => y - podMargin).filter((y) => y >= textsBottom));
  const cutsNoPod = (stop: number): boolean => pods.every(({ y, height }) => y >= stop || y + height <= stop);
  return [...[...tops].filter(cutsNoPod), ...box];
}
