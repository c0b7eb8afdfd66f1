import { placePods, type Points } from './place-pods.ts';
import type { Plan } from './plan-rows.ts';

/** A pod, by its name. */
interface PodName {
  readonly pod?: string;
  readonly namespace?: string;
}

/** What the picture needs of a packet. */
export interface PacketWay {
  readonly from: PodName;
  readonly destination: PodName & { readonly node?: string };
  readonly stops: readonly { readonly at: 'sender' | 'node' | 'receiver'; readonly node: string }[];
}

/** The line of a packet. It rises from its pod to a lane below the heads of the nodes, and comes down to the other pod. */
export interface PlacedPacket {
  readonly points: Points;
  /** For each stop: where it is, and how far along the line. */
  readonly stops: readonly { readonly x: number; readonly y: number; readonly distance: number }[];
}

/** The line keeps this distance from the edge of a column. */
const edge = 4;
/** It touches a pod this far beyond its upper right corner, where its number covers no text. */
const outset = 2;

/** Places a packet's way. laneY is above the first row. A stop in a pod that is not shown stands in the lane. */
export function placePacket(
  { from, destination, stops }: PacketWay,
  { rows, grid }: Plan,
  laneY: number,
): PlacedPacket {
  const podOf = ({ pod, namespace }: PodName) =>
    rows
      .flatMap(({ shape, top }) => placePods(shape, grid).map((placed) => ({ ...placed, y: top + placed.y })))
      .find(({ pod: { item } }) => item.name === pod && item.namespace === namespace);
  const pods = { sender: podOf(from), receiver: podOf(destination), node: undefined };
  const columnOf = (node: string) =>
    grid.columns.find(({ nodes }) => nodes.includes(node)) ?? { x: grid.left, width: 0 };
  const isLeftwards = columnOf(destination.node ?? stops.at(-1)?.node ?? '').x < columnOf(stops[0]?.node ?? '').x;
  /** A place in a column: 0 is where the packet enters it, 1 where it leaves. */
  const across = ({ x, width }: { readonly x: number; readonly width: number }, part: number) =>
    x + edge + (width - 2 * edge) * (isLeftwards ? 1 - part : part);

  const points: (readonly [number, number])[] = [];
  let distance = 0;
  const lineTo = (x: number, y: number) => {
    const [lastX, lastY] = points.at(-1) ?? [x, y];
    distance += Math.hypot(x - lastX, y - lastY);
    points.push([x, y]);
    return { x, y, distance };
  };
  const placed = stops.map((stop) => {
    const column = columnOf(stop.node);
    const pod = pods[stop.at];
    if (pod === undefined) {
      const inLane = stops.filter(({ at, node }) => pods[at] === undefined && columnOf(node) === column);
      return lineTo(across(column, (inLane.indexOf(stop) + 1) / (inLane.length + 1)), laneY);
    }
    const [x, y] = [pod.x + pod.width + outset, pod.y];
    if (stop.at === 'receiver') {
      if (points.length > 0) for (const cornerY of [laneY, y]) lineTo(across(column, 1), cornerY);
      return lineTo(x, y);
    }
    const start = lineTo(x, y);
    for (const cornerY of [y, laneY]) lineTo(across(column, 0), cornerY);
    return start;
  });
  return { points, stops: placed };
}
