import type { Workload } from './app.ts';
import { type Grid, namesOf } from './node-columns.ts';
import type { Pod } from './pod-set.ts';
import { podGridOf, type RowShape } from './row-shape.ts';

/** Where a pod stands in its row. */
export interface PlacedPod {
  readonly pod: Pod;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly isOld: boolean;
  /** Only the close level marks the new pods of a rollout too. */
  readonly isNew?: boolean;
  /** The workload of its band. The close level has frames instead. */
  readonly workload?: Workload | undefined;
}

/** Places the pods of one row. Called only for rows on the screen. */
export function placePods({ level, bands, close }: RowShape, { columns }: Grid): readonly PlacedPod[] {
  if (level === 'close') return close?.pods ?? [];
  const placed: PlacedPod[] = [];
  if (level === 'cell') return placed;
  for (const column of columns) {
    for (const { sets, y, isOld } of bands) {
      const slots = namesOf(column).flatMap((name) => sets.flatMap(({ pods }) => pods.cells.get(name)?.slots ?? []));
      const { perLine, width, height, stepX, stepY, inset } = podGridOf(level, column, slots.length);
      slots.forEach((pod, slot) => {
        if (pod === undefined) return;
        const x = column.x + inset + (slot % perLine) * stepX;
        placed.push({
          pod,
          x,
          y: y + Math.floor(slot / perLine) * stepY,
          width,
          height,
          isOld,
          workload: sets[0]?.workload,
        });
      });
    }
  }
  return placed;
}

/** A place where a pod would stand. */
export type FreePlace = Omit<PlacedPod, 'pod' | 'isOld'>;

/**
 * Finds free places beside an app's new pods, for pods that were refused: at most as many as there is room for. Rows
 * with small pods have none.
 */
export function placeMissing(
  { level, bands, nameY, close }: RowShape,
  { columns, isWide }: Grid,
  count: number,
): readonly FreePlace[] {
  if (level === 'mark' || level === 'cell' || count <= 0) return [];
  if (level === 'close') return close?.free.slice(0, count) ?? [];
  const [band] = bands;
  if (band === undefined && !isWide) return []; // below the name, there is no room
  const free = columns.flatMap((column) => {
    if (column.nodes.length === 0) return [];
    const taken = namesOf(column)
      .flatMap((name) => band?.sets.map(({ pods }) => pods.cells.get(name)?.slots.length ?? 0) ?? [])
      .reduce((sum, slots) => sum + slots, 0);
    const { perLine, width, height, stepX, stepY, inset } = podGridOf(level, column, taken);
    const placeOf = (slot: number) => ({ x: column.x + inset + (slot % perLine) * stepX, width });
    if (band === undefined)
      return Array.from({ length: perLine }, (_, slot) => ({ ...placeOf(slot), y: nameY - 1, height: 20 }));
    const lines = Math.max(1, Math.ceil(band.height / stepY));
    return Array.from({ length: Math.max(0, lines * perLine - taken) }, (_, at) => {
      const slot = taken + at;
      return { ...placeOf(slot), y: band.y + Math.floor(slot / perLine) * stepY, height };
    });
  });
  return free.toSorted((a, b) => a.y - b.y || a.x - b.x).slice(0, count);
}

/** A line from a Service to its pods, as points. */
export type Points = readonly (readonly [x: number, y: number])[];

/** How far left of a pod the request line comes down. */
const tapLength = 7;

/** Where the request line of a row begins. */
export const railStart = ({ isWide, columns, textX }: Grid): number => (isWide ? (columns[0]?.x ?? 0) - 14 : textX);

/** The way of a request from the start of the line to a pod. */
export function wayTo({ x, y, height }: PlacedPod, railY: number, grid: Grid): Points {
  const down = x - tapLength;
  return [
    [railStart(grid), railY],
    [down, railY],
    [down, y + height / 2],
    [x, y + height / 2],
  ];
}

/** The request line of a row as an SVG path: one branch for each column of pods, one tap for each pod in `served`. */
export function railPath(served: readonly PlacedPod[], railY: number, grid: Grid): string {
  let start = railStart(grid);
  let end = start + 8;
  const branches = new Map<number, number>();
  let path = '';
  for (const { x, y, height } of served) {
    const down = x - tapLength;
    const middle = y + height / 2;
    start = Math.min(start, down);
    end = Math.max(end, down);
    branches.set(down, Math.max(branches.get(down) ?? 0, middle));
    path += `M${down} ${middle - 3}q0 3 3 3H${x}`;
  }
  for (const [down, bottom] of branches) path += `M${down} ${railY}V${bottom - 3}`;
  return `M${start} ${railY}H${end}${path}`;
}
