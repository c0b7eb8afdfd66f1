import { addTo } from '../../../base/index.ts';
import type { Columns } from './columns.ts';
import type { Line } from './diagram.ts';
import { Gutter, newTrunk, type Trunk } from './gutter.ts';
import { bundleSpans, entersRow, type LineStyle, styleOf, type Span, spansOf } from './line-spans.ts';
import { bandGap, indentWidth, type PlacedBox, type Placement } from './place-boxes.ts';
import { dropInset, labelRowHeight, type LineLabel } from './route-labels.ts';

export type Point = readonly [x: number, y: number];

/** A line and its corners, from its start to its arrowhead. All its parts are horizontal or vertical. */
export interface RoutedLine {
  readonly line: Line;
  readonly points: readonly Point[];
  readonly label: LineLabel | undefined;
  readonly top: number;
  readonly bottom: number;
}

/** Below a box's top: where a line meets it, unless another line is there. */
const ports: Readonly<Record<LineStyle, number>> = {
  owns: 20,
  requests: 20,
  names: 20,
  uses: 32,
  controls: 41,
  calls: 49,
};
/** Lines keep away from the round corners of a box. */
const cornerSize = 6;

/** Finds a path for each line that crosses no box and runs along no unrelated line. */
export function routeLines(lines: readonly Line[], placement: Placement, columns: Columns): readonly RoutedLine[] {
  return new LineRouter(placement, columns).route(spansOf(lines, placement, columns));
}

function routed({ line }: Span, points: readonly Point[], label?: LineLabel): RoutedLine {
  const heights = points.map(([, y]) => y);
  return { line, points, label, top: Math.min(...heights), bottom: Math.max(...heights) };
}

const fromLeft = ({ left, from }: Span, points: Point[]): Point[] => (left === from ? points : points.reverse());

/** A line whose heights are chosen. Call it when the lanes are chosen too. */
type PendingLine = () => RoutedLine;

interface Bundle {
  readonly spans: readonly Span[];
  readonly trunk: Trunk;
  /** Where its lines meet each box. */
  readonly ends: Map<PlacedBox, Point>;
}

class LineRouter {
  private readonly columns: Columns;
  private readonly inlets: Placement['inlets'];
  private readonly gutters: readonly Gutter[];
  /** The boxes of one band in one column, from the top. */
  private readonly cells = new Map<string, PlacedBox[]>();
  /** By a band's top: that of the next one. */
  private readonly nextBand = new Map<number, number>();
  /** The tops of the bands that have a call in the gap above them. */
  private readonly bridged = new Set<number>();

  constructor({ boxes, inlets }: Placement, columns: Columns) {
    this.columns = columns;
    this.inlets = inlets;
    this.gutters = columns.gutters.map((room) => new Gutter(room));
    for (const [index, placed] of boxes.entries()) {
      addTo(this.cells, `${placed.bandTop} ${placed.column}`, placed);
      this.nextBand.set(placed.bandTop, boxes[index + 1]?.bandTop ?? Number.NaN);
    }
  }

  route(all: readonly Span[]): readonly RoutedLine[] {
    const direct: RoutedLine[] = [];
    const others: Span[] = [];
    for (const span of all) {
      const line = this.elbow(span) ?? this.toNextTier(span);
      if (line === undefined) others.push(span);
      else direct.push(line);
    }
    const bundles = bundleSpans(others).map((spans): Bundle => ({ spans, trunk: newTrunk(), ends: new Map() }));
    for (const { spans, trunk } of bundles)
      for (const { line, gutter } of spans) {
        const inlet = this.inlets.get(line);
        if (inlet !== undefined) this.gutters[gutter]?.branch(trunk, inlet.y);
      }
    // Lines that can be straight choose first, and calls last, so that a new call moves no other line's end.
    const turnOf = ({ line, from, to }: Span): number => (line.relation === 'calls' ? 2 : Number(from.y !== to.y));
    const pending = new Map<Span, PendingLine>();
    for (const turn of [0, 1, 2])
      for (const bundle of bundles)
        for (const span of bundle.spans) if (turnOf(span) === turn) pending.set(span, this.plan(span, bundle));
    for (const gutter of this.gutters) gutter.assignLanes();
    return [...direct, ...others.map((span) => (pending.get(span) as PendingLine)())];
  }

  /** To a box that is indented under the other. An arrow that points up does not share the path of the others. */
  private elbow(span: Span): RoutedLine | undefined {
    const { left, right, from } = span;
    if (right.under !== left.box) return undefined;
    const x = left.x + (from === right ? indentWidth - 4 : 4);
    const y = right.y + ports.owns + (from === right ? 6 : 0);
    this.gutters[right.column]?.occupy(newTrunk(), y);
    return routed(
      span,
      fromLeft(span, [
        [x, left.y + left.height],
        [x, y],
        [right.x, y],
      ]),
    );
  }

  /** A call to the app just below goes down through the gap between the two, if no box is in its path. */
  private toNextTier(span: Span): RoutedLine | undefined {
    const { line, from, to } = span;
    if (line.relation !== 'calls' || this.nextBand.get(from.bandTop) !== to.bandTop) return undefined;
    const isClear = this.cell(from, from.column).at(-1) === from && this.cell(to, to.column)[0] === to;
    if (!isClear || from.column !== this.columns.pods || this.bridged.has(to.bandTop)) return undefined;
    this.bridged.add(to.bandTop);
    const y = to.bandTop - bandGap / 2 - 2;
    const start = from.x + Math.round(from.width / 2);
    const isBelowLabel = to.y > to.bandTop && to.column === this.columns.sides;
    const end = to.x + (isBelowLabel ? dropInset : Math.round(to.width / 2));
    for (const gutter of this.gutters) gutter.occupy(newTrunk(), y);
    const label = { x: start + 4, y: y - labelRowHeight / 2, width: 54, height: labelRowHeight };
    return routed(
      span,
      [
        [start, from.y + from.height],
        [start, y],
        [end, y],
        [end, to.y],
      ],
      label,
    );
  }

  private plan(span: Span, bundle: Bundle): PendingLine {
    const { line, from, to, left, right, gutter } = span;
    const { trunk } = bundle;
    // A Service on the owners' side keeps its arrows apart from theirs.
    const isBesideOwners = line.relation === 'selects' && from.column < to.column;
    const port = isBesideOwners ? ports.controls : ports[styleOf(line)];
    const join = (start: Point, end: Point): Point[] => [start, [trunk.x, start[1]], [trunk.x, end[1]], end];
    const inlet = this.inlets.get(line);
    if (inlet !== undefined) {
      const isOpposite = inlet.y >= from.y + cornerSize && inlet.y <= from.y + from.height - cornerSize;
      const start = this.attach(from, gutter, bundle, isOpposite ? inlet.y : from.y + port);
      const isAbove = inlet.y < to.y;
      const x = to.x + to.width - (isAbove ? dropInset : 0);
      const drop: readonly Point[] = isAbove ? [[x, to.y]] : [];
      return () => routed(span, [...join(start, [x, inlet.y]), ...drop], inlet.label);
    }
    if (entersRow(span)) return this.dropOnAccount(span, bundle, port);
    if (this.isBlocked(span)) return this.detour(span, bundle, port);
    const start = this.attach(left, gutter, bundle, left.y + port);
    const end = this.attach(right, gutter, bundle, left.y === right.y ? start[1] : right.y + port);
    const hasVerb = (line.relation === 'owns' || line.relation === 'selects') && start[1] === end[1];
    return () => {
      const hasRoom = hasVerb && trunk.hasHeadroom && trunk.top === end[1] && end[1] === right.y + port;
      const { x = 0, width = 0 } = this.columns.gutters[gutter] ?? {};
      const label =
        hasRoom && gutter <= this.columns.sides ? { x, y: end[1] - 18, width, height: labelRowHeight } : undefined;
      return routed(span, fromLeft(span, join(start, end)), label);
    };
  }

  /** The line arrives from above, because the account's line to its binding leaves at the side. */
  private dropOnAccount(span: Span, bundle: Bundle, port: number): PendingLine {
    const { from, to, gutter } = span;
    const { trunk } = bundle;
    const start = this.attach(from, gutter, bundle, from.y + port);
    const crossed = this.gutters.slice(Math.min(gutter, to.column + 1), Math.max(gutter, to.column) + 1);
    const y = Gutter.freeHeight(crossed, trunk, to.y - 17, to.y - bandGap + 4, to.y - 8);
    for (const each of crossed) each.occupy(trunk, y);
    this.gutters[gutter]?.branch(trunk, y);
    const x = to.x + Math.round(to.width / 2);
    return () => routed(span, [start, [trunk.x, start[1]], [trunk.x, y], [x, y], [x, to.y]]);
  }

  /** A blocked line goes round through the gap above the band of its left end. */
  private detour(span: Span, bundle: Bundle, port: number): PendingLine {
    const { left, right, gutter } = span;
    const [out, { trunk }] = [newTrunk(), bundle];
    const start = this.attach(left, left.column + 1, { trunk: out, ends: new Map() }, left.y + cornerSize);
    const end = this.attach(right, gutter, bundle, right.y + port);
    const crossed = this.gutters.slice(left.column + 1, gutter + 1);
    const y = Gutter.freeHeight(crossed, out, left.bandTop - 5, left.bandTop - bandGap + 4, left.bandTop - 3);
    for (const each of crossed) each.occupy(out, y);
    crossed[0]?.branch(out, y);
    crossed.at(-1)?.branch(trunk, y);
    return () =>
      routed(span, fromLeft(span, [start, [out.x, start[1]], [out.x, y], [trunk.x, y], [trunk.x, end[1]], end]));
  }

  /** Where the lines of a trunk meet a box. */
  private attach(placed: PlacedBox, gutter: number, { trunk, ends }: Omit<Bundle, 'spans'>, wanted: number): Point {
    const known = ends.get(placed);
    if (known !== undefined) return known;
    const crossed = this.gutters.slice(Math.min(gutter, placed.column + 1), gutter + 1);
    const y = Gutter.freeHeight(crossed, trunk, wanted, placed.y + cornerSize, placed.y + placed.height - cornerSize);
    for (const each of crossed) each.occupy(trunk, y);
    crossed.at(-1)?.branch(trunk, y);
    const end: Point = [placed.column < gutter ? placed.x + placed.width : placed.x, y];
    ends.set(placed, end);
    return end;
  }

  /** True if a box or a label may stand between the left end and the column of the right one. */
  private isBlocked({ left, right }: Span): boolean {
    for (let column = left.column + 1; column < right.column; column++) {
      if (column >= this.columns.pods) return true;
      if (this.cell(left, column).some(({ y, height }) => y < left.y + left.height && y + height > left.y)) return true;
    }
    return false;
  }

  private cell({ bandTop }: PlacedBox, column: number): readonly PlacedBox[] {
    return this.cells.get(`${bandTop} ${column}`) ?? [];
  }
}
