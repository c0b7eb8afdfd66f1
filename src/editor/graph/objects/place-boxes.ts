import { addTo } from '../../../base/index.ts';
import type { AccessRow } from './access-rows.ts';
import type { Column, ColumnNeeds, Columns } from './columns.ts';
import type { Box, Frame, Line } from './diagram.ts';
import { type Band, type Grouping, isPodBox, type Tree } from './group-boxes.ts';
import { type Inlet, type Inlets, type MeasureText, stackInlets } from './route-labels.ts';

/** A box and its place, in pixels. */
export interface PlacedBox {
  readonly box: Box;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly column: number;
  /** The namespace of its frame. */
  readonly frame: string;
  /** The top of its band. No box is in the gap above it. */
  readonly bandTop: number;
  /** The box that it is indented under. */
  readonly under: Box | undefined;
  /** For a pod without an owner: the side on which other pods of the frame have theirs. above: for all tiles. */
  readonly vacantSide: 'left' | 'right' | 'above' | undefined;
  /** For a box in a row of RBAC that is not of the frame's namespace: the side on which the outline leaves it out. */
  readonly outsideOn?: 'left' | 'right' | undefined;
  /** For the claim of a StatefulSet's pod. */
  readonly isOwnClaim?: boolean;
}

/** The sizes that depend on the font. */
export interface Measures {
  /** The height that a box needs at a width, in the frame of a namespace. */
  boxHeight(box: Box, width: number, frame: string): number;
  readonly textWidth: MeasureText;
}

/** The places of a frame's boxes, and of the labels of its routes. */
export interface Placement {
  readonly boxes: readonly PlacedBox[];
  readonly inlets: ReadonlyMap<Line, Inlet>;
  readonly bottom: number;
  /** The bottom of the boxes that stand outside of the frame, below it. */
  readonly outsideBottom: number;
}

/** Between two bands. A call and its label fit in, so that nothing moves when one comes. */
export const bandGap = 26;
const boxGap = 8;
/** Half of the gap between two rows of RBAC, so that their notches in the outline meet. */
export const notchMargin = 8;
/** For a box that stands under its parent, because there is no column beside it. */
export const indentWidth = 14;
const indentsMax = 2;
/** Without a column of their own, so many Ingresses stand above all apps. More stand above their own app each. */
const routersOnTopMax = 3;
const tileWidthMin = 136;
/** A tile's icon, state and padding, and how much wider its bold name is than plain text. */
const tileExtras = { width: 44, scale: 1.25 } as const;

/** How many columns the boxes could fill. A Deployment or CronJob keeps one for what it is about to make. */
export function columnNeedsOf({ bands, loose, access }: Grouping): ColumnNeeds {
  const levelsOf = (trees: readonly Tree[]): readonly (readonly Tree[])[] => {
    const levels: (readonly Tree[])[] = [];
    for (let level = trees; level.length > 0; level = level.flatMap(({ children }) => children)) levels.push(level);
    return levels;
  };
  const main = levelsOf(bands.flatMap(({ owners }) => owners)).flat();
  const isOwner = ({ box }: Tree): boolean => !isPodBox(box) && !isScaler(box);
  const owners = main.filter(isOwner);
  const hasChain = owners.some(
    ({ box, children }) => box.kind === 'Deployment' || box.kind === 'CronJob' || children.some(isOwner),
  );
  const routers = levelsOf(bands.flatMap((band) => band.routers));
  const hasClaims = main.some(({ claims }) => claims.length > 0);
  const tiles = bands.flatMap((band) => band.tiles ?? []);
  return {
    access: access.length > 0 ? 3 : 0,
    hasClaims,
    owners: hasChain ? 2 : Math.min(1, owners.length),
    pods: Number(main.some(({ box }) => isPodBox(box))),
    sides: Math.max(
      levelsOf(bands.flatMap(({ sides }) => sides)).length,
      routers.length && routers.length + 1,
      Number(hasClaims),
    ),
    loose: Math.max(
      Math.min(3, tiles.length),
      levelsOf(loose).length,
      loose.filter(({ children }) => children.length === 0).length,
    ),
    routers: routers[1]?.some(isGateway) ? 2 : Math.min(1, routers.length),
  };
}

/** Places the boxes of a frame from `top` on. The places of a band depend on the bands above only by their height. */
export function placeBoxes(
  frame: Frame,
  { bands, loose, access }: Grouping,
  columns: Columns,
  top: number,
  measures: Measures,
): Placement {
  const { sides, all } = columns;
  const placer = new Placer(frame.namespace, columns, top, measures, inletsOf(frame, bands, columns, measures));
  const routers = bands.flatMap((band) => band.routers);
  const routersStand = all.length > sides + 1 ? 'beside' : routers.length > routersOnTopMax ? 'above' : 'onTop';
  if (routersStand === 'onTop') placer.placeRouterBand(routers);
  for (const band of bands) {
    if (routersStand === 'above') placer.placeRouterBand(band.routers);
    if (routersStand === 'beside') for (const tree of band.routers) placer.placeSide(tree, sides + 1, undefined);
    if (band.tiles === undefined) placer.placeApp(band, routers.length > 0);
    else placer.placeTiles(band.tiles);
  }
  const singles = loose.filter(({ children }) => children.length === 0);
  for (const tree of loose) if (tree.children.length > 0) placer.placeSide(tree, 0, undefined);
  placer.endBand();
  for (const [index, tree] of singles.entries()) {
    const column = index % all.length; // a frame with routes is mirrored later
    placer.placeSide(tree, routers.length > 0 ? all.length - 1 - column : column, undefined);
  }
  placer.endBand();
  placer.placeAccess(access, frame, routers.length > 0);
  const bottom = Math.max(top, placer.bandTop - bandGap);
  placer.placeOutside(frame, bottom + bandGap);
  return { boxes: placer.boxes, inlets: placer.inlets, bottom, outsideBottom: placer.bandTop - bandGap };
}

function inletsOf(
  { lines }: Frame,
  bands: readonly Band[],
  columns: Columns,
  { textWidth }: Measures,
): ReadonlyMap<Box, Inlets> {
  const routers = new Set(bands.flatMap((band) => band.routers.map(({ box }) => box)));
  const sides = new Set(bands.flatMap((band) => band.sides.map(({ box }) => box)));
  const routes = new Map<Box, Line[]>();
  for (const line of lines)
    if (line.rules && routers.has(line.from) && sides.has(line.to)) addTo(routes, line.to, line);
  return new Map([...routes].map(([box, all]) => [box, stackInlets(all, columns, textWidth)]));
}

const isGateway = ({ box }: Tree): boolean => box.kind === 'Gateway';
const isHeadless = ({ box, children }: Tree): boolean =>
  box.items[0]?.address?.clusterIp === 'None' && children.length === 0;
const hasOwnClaims = ({ claims, children }: Tree): boolean => claims.length > 0 || children.some(hasOwnClaims);
const isScaler = ({ kind }: Box): boolean => kind === 'HorizontalPodAutoscaler';

/** Fills columns from the top. A parent stands level with its first child, so it stays when more children come. */
class Placer {
  readonly boxes: PlacedBox[] = [];
  readonly inlets = new Map<Line, Inlet>();
  bandTop: number;
  private readonly frame: string;
  private readonly columns: Columns;
  private readonly measures: Measures;
  private readonly inletsByBox: ReadonlyMap<Box, Inlets>;
  /** Where each column has room. */
  private readonly free: number[];

  constructor(frame: string, columns: Columns, top: number, measures: Measures, inlets: ReadonlyMap<Box, Inlets>) {
    this.frame = frame;
    this.columns = columns;
    this.measures = measures;
    this.inletsByBox = inlets;
    this.bandTop = top;
    this.free = columns.all.map(() => top);
  }

  endBand(): void {
    const bottom = Math.max(...this.free);
    if (bottom > this.bandTop) this.bandTop = bottom - boxGap + bandGap;
    this.free.fill(this.bandTop);
  }

  /** Above the Services. A Gateway stands above its route, and a Secret beside its Ingress. */
  placeRouterBand(routers: readonly Tree[]): void {
    const { sides } = this.columns;
    const place = ({ box, children }: Tree): void => {
      for (const child of children) if (isGateway(child)) place(child);
      const placed = this.put(box, sides, sides, undefined);
      for (const child of children) if (!isGateway(child)) this.placeSide(child, Math.max(0, sides - 1), placed);
    };
    for (const tree of routers) place(tree);
    this.endBand();
  }

  /** Claims take the places beside their pods, so a headless Service stands below its StatefulSet, if no route needs it. */
  placeApp({ owners, sides }: Band, hasRoutes: boolean): void {
    const hasClaims = owners.some(hasOwnClaims);
    // The first pod stays level with a Service that has labels above it.
    if (sides[0] !== undefined && !hasClaims)
      this.free.fill(this.bandTop + this.roomAbove(sides[0].box), 0, this.columns.sides);
    for (const tree of owners) this.placeOwner(tree, this.columnOfRoot(tree), undefined);
    for (const tree of sides)
      this.placeSide(tree, hasClaims && !hasRoutes && isHeadless(tree) ? 0 : this.columns.sides, undefined);
    this.endBand();
  }

  /** Fills a grid of its own, row by row. A pod with a long name takes several cells, and comes first. */
  placeTiles(tiles: readonly Box[]): void {
    const { x: left, width: room } = this.spanFrom(0);
    const cellCount = Math.max(1, Math.floor((room + boxGap) / (tileWidthMin + boxGap)));
    const step = (room + boxGap) / cellCount;
    const sized = tiles.map((box) => {
      const needed = this.measures.textWidth(box.name) * tileExtras.scale + tileExtras.width + boxGap;
      return { box, cells: Math.min(cellCount, Math.ceil(needed / step)) };
    });

    let column = 0;
    let y = this.bandTop;
    for (const [index, { box, cells }] of sized.sort((a, b) => b.cells - a.cells).entries()) {
      if (column + cells > cellCount) {
        column = 0;
        y = Math.max(...this.free);
      }
      const width = Math.floor(cells * step) - boxGap;
      const height = this.measures.boxHeight(box, width, this.frame);
      const vacantSide = index === 0 && this.boxes.length > 0 ? 'above' : undefined;
      this.putAt({ box, x: left + Math.round(column * step), y, width, height, column, vacantSide });
      column += cells;
    }
    this.endBand();
  }

  /** Subject, binding and role stand level, from left to right also in a frame that is mirrored later. */
  placeAccess(bands: Grouping['access'], { boxes, lines }: Frame, isMirrored: boolean): void {
    if (bands.length === 0) return;
    const { all } = this.columns;
    const roles = new Set(bands.flat().map(([, , role]) => role));
    const isLast = this.boxes.length + bands.flat(2).filter(Boolean).length === boxes.length;
    const hasOtherLines = lines.some(
      ({ from, to, relation }) => relation !== 'grants' && (roles.has(from) || roles.has(to)),
    );
    // A role's verbs get the rest of the row, if no line has to pass there.
    const isRoleWide = isLast && !hasOtherLines && !isMirrored;
    const places = [0, 1, 2].map((at) => {
      const column = isMirrored ? all.length - 1 - at : at;
      return { ...(at === 2 && isRoleWide ? this.spanFrom(at) : (all[column] as Column)), column };
    });
    // The outline may have to pass between the frame's label and the first row.
    if (this.boxes.length === 0) this.free.fill(this.bandTop + notchMargin);
    for (const rows of bands) {
      for (const [index, row] of rows.entries())
        this.placeAccessRow(row, places, Math.max(...this.free) + (index === 0 ? 0 : 2 * notchMargin - boxGap));
      this.endBand();
    }
  }

  private placeAccessRow(
    row: AccessRow,
    places: readonly Pick<PlacedBox, 'x' | 'width' | 'column'>[],
    y: number,
  ): void {
    const cells = places.flatMap((place, at) => {
      const box = row[at];
      if (box === undefined) return [];
      const isAtHome = (box.namespace ?? '') === this.frame;
      return { ...place, box, outsideOn: isAtHome ? undefined : at === 0 ? 'left' : 'right' } as const;
    });
    const height = Math.max(...cells.map(({ box, width }) => this.measures.boxHeight(box, width, this.frame)));
    for (const cell of cells) this.putAt({ ...cell, y, height, vacantSide: undefined });
  }

  /** A column together with all that follow it. */
  private spanFrom(column: number): Column {
    const { x } = this.columns.all[column] as Column;
    return { x, width: (this.columns.gutters.at(-1) as Column).x - x };
  }

  /** Puts a box into a row that goes across all columns. */
  private putAt(place: Omit<PlacedBox, 'frame' | 'bandTop' | 'under'>): void {
    this.boxes.push({ ...place, frame: this.frame, bandTop: this.bandTop, under: undefined });
    this.free.fill(Math.max(...this.free, place.y + place.height + boxGap));
  }

  /** Places the boxes that are in no tree, each in the column of the first box that it has a line with. */
  placeOutside({ boxes, lines }: Frame, top: number): void {
    this.bandTop = top;
    this.free.fill(top);
    const rest = new Set(boxes);
    for (const { box } of this.boxes) rest.delete(box);
    const neighbours = new Map<Box, Box[]>();
    for (const { from, to } of lines) {
      if (rest.has(to)) addTo(neighbours, from, to);
      if (rest.has(from)) addTo(neighbours, to, from);
    }

    // The loop also reaches the boxes that it adds.
    for (const { box, column } of this.boxes)
      for (const other of neighbours.get(box) ?? []) if (rest.delete(other)) this.put(other, column, column, undefined);
    for (const box of rest) this.put(box, 0, 0, undefined);
    this.endBand();
  }

  private roomAbove(box: Box): number {
    return this.columns.labelWidth > 0 ? 0 : (this.inletsByBox.get(box)?.height ?? 0);
  }

  /** A ReplicaSet or a Job has the same column with and without an owner. */
  private columnOfRoot({ box }: Tree): number {
    const { pods } = this.columns;
    return isPodBox(box) ? pods : box.kind === 'ReplicaSet' || box.kind === 'Job' ? pods - 1 : 0;
  }

  private placeOwner({ box, children, claims }: Tree, column: number, parent: PlacedBox | undefined): void {
    const { pods, sides } = this.columns;
    const standsByClaims = isPodBox(box) && claims.length > 0;
    const placed = this.put(box, column, isScaler(box) ? column : standsByClaims ? sides : pods, parent);
    const columnOf = (child: Tree): number => {
      if (isPodBox(child.box)) return pods;
      const staysLeft = ['Deployment', 'CronJob', 'HorizontalPodAutoscaler'].includes(child.box.kind);
      return staysLeft ? column : Math.max(column, pods - 1);
    };
    for (const child of children.toSorted(
      (a, b) => columnOf(b) - columnOf(a) || Number(isScaler(b.box)) - Number(isScaler(a.box)),
    ))
      this.placeOwner(child, columnOf(child), placed);
    for (const claim of claims) this.put(claim.box, sides, sides, placed, true);
  }

  placeSide({ box, children }: Tree, column: number, parent: PlacedBox | undefined): void {
    const last = this.columns.all.length - 1;
    const standsAbove = (child: Tree): boolean => parent === undefined && column === last && isGateway(child);
    for (const child of children) if (standsAbove(child)) this.placeSide(child, column, undefined);
    const placed = this.put(box, column, children.length === 0 ? column : last, parent);
    for (const child of children) if (!standsAbove(child)) this.placeSide(child, Math.min(last, column + 1), placed);
  }

  /** The pods of a first ReplicaSet begin beside the Deployment above it, and so level with their Service. */
  private topBeside(box: Box, parent: PlacedBox | undefined): number {
    if (parent === undefined) return 0;
    if (!isPodBox(box) || parent.under === undefined || parent.column !== this.columns.pods - 1) return parent.y;
    if (this.boxes.at(-1) !== parent) return 0; // it follows the pod before it
    const above = this.boxes.slice(-3, -1).findLast((each) => !isScaler(each.box));
    return above?.box === parent.under ? above.y : parent.y;
  }

  /** Puts a box below all that is in its column and in the next ones, up to `reach`. */
  private put(box: Box, column: number, reach: number, parent: PlacedBox | undefined, isOwnClaim = false): PlacedBox {
    const { x: left, width: full } = this.columns.all[column] as Column;
    const isUnder = parent?.column === column;
    const indent = isUnder ? Math.min(parent.x - left + indentWidth, indentsMax * indentWidth) : 0;
    const top = Math.max(this.topBeside(box, parent), ...this.free.slice(column, reach + 1));
    const y = top + this.roomAbove(box);
    const width = full - indent;
    const inlets = this.inletsByBox.get(box);
    const height = Math.max(this.measures.boxHeight(box, width, this.frame), top + (inlets?.height ?? 0) - y);
    for (const [line, { label, y: arrival }] of inlets?.byLine ?? [])
      this.inlets.set(line, { label: { ...label, y: top + label.y }, y: top + arrival });
    const under = isUnder && left + indent > parent.x ? parent.box : undefined;
    const isOrphan = box.kind === 'Pod' && box.items.length > 0 && box.items[0]?.owner === undefined;
    const vacantSide = isOrphan && column > 0 ? 'left' : undefined;
    const placed: PlacedBox = {
      box,
      x: left + indent,
      y,
      width,
      height,
      column,
      frame: this.frame,
      bandTop: this.bandTop,
      under,
      vacantSide,
      isOwnClaim,
    };
    this.boxes.push(placed);
    this.free[column] = y + height + boxGap;
    // The row of a pod without an owner stays empty, and so does the way from an owner to its first pod.
    if (isPodBox(box))
      for (let at = parent ? parent.column + 1 : 0; at < column; at++) this.free[at] = y + height + boxGap;
    return placed;
  }
}
