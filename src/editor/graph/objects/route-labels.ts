import type { Column, Columns } from './columns.ts';
import type { Line } from './diagram.ts';
import { routeRuleText } from '../relations/read-routes.ts';

/** The room for a line's text, in pixels. No box and no other label is in it. */
export interface LineLabel {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** The hosts and paths of a route. Other lines show their verb. */
  readonly rows?: readonly string[];
}

/** Where a route arrives at its Service. */
export interface Inlet {
  readonly label: LineLabel;
  /** The height at which the line leaves its gutter. */
  readonly y: number;
}

/** The inlets of one Service, with heights that count from the top of the first label. */
export interface Inlets {
  readonly byLine: ReadonlyMap<Line, Inlet>;
  readonly height: number;
}

/** The width of a label's text, in pixels. */
export type MeasureText = (text: string) => number;

/** Of one row of a label. */
export const labelRowHeight = 14;
/** From a Service's corner to an arrow that comes from above. */
export const dropInset = 8;
const rulesShownMax = 3;

/** Stacks the labels of the routes to one Service: beside it if the columns have room for that, and else above it. */
export function stackInlets(
  routes: readonly Line[],
  { all, sides, labelWidth }: Columns,
  measure: MeasureText,
): Inlets {
  const byLine = new Map<Line, Inlet>();
  let y = 0;
  for (const line of routes) {
    const column = all[sides] as Column;
    const [x, width] =
      labelWidth > 0
        ? [column.x + column.width + 8, labelWidth - 4]
        : [column.x + dropInset + 3, column.width - 2 * dropInset - 9];
    const rows = rowsOf(line, (text) => measure(text) <= width);
    const height = Math.max(1, rows.length) * labelRowHeight;
    byLine.set(line, { label: { x, y: y + 2, width, height, rows }, y: y + (labelWidth > 0 ? height + 6 : 6) });
    y += height + 6;
  }
  return { byLine, height: y && y + (labelWidth > 0 ? 12 : 2) };
}

/** A rule that is too long breaks after its host. */
function rowsOf({ rules = [] }: Line, fits: (text: string) => boolean): readonly string[] {
  const rows = rules.slice(0, rulesShownMax).flatMap((rule) => {
    const text = routeRuleText(rule);
    return rule.host === '' || fits(text) ? text : [rule.host, text.slice(rule.host.length)];
  });
  return rules.length > rulesShownMax ? [...rows, '…'] : rows;
}
