import type { App, AppSet } from '../app.ts';
import type { ServiceItem } from '../graph-item.ts';
import { type Column, type Grid, margin, namesOf } from '../node-columns.ts';
import type { Pod } from '../pod-set.ts';
import { faceOfPod, plainPodHeight } from './pod-face.ts';

/** A box in a row, in pixels from the row's top left corner. */
export interface CloseBox {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A pod's box. `isNew` and `isOld` are both false unless its workload has pods of several versions. */
export interface ClosePod extends CloseBox {
  readonly pod: Pod;
  readonly isOld: boolean;
  readonly isNew: boolean;
}

/** A Service's box. Its lines run sideways at `laneY`, and `offset` keeps them apart from its neighbours'. */
export interface CloseService extends CloseBox {
  readonly service: ServiceItem;
  readonly laneY: number;
  readonly offset: number;
}

/** A row at the close level: its Services side by side, and below them a frame with its pods. */
export interface CloseRow {
  readonly services: readonly CloseService[];
  readonly pods: readonly ClosePod[];
  /** Places beside the pods, for pods that were refused. */
  readonly free: readonly CloseBox[];
  /** False if no controller looks after the pods. */
  readonly hasFrame: boolean;
  readonly frameY: number;
  readonly podsY: number;
  readonly podsBottom: number;
  /** Where the pods would end if there were as many as desired, spread evenly. A rollout does not change it. */
  readonly steadyBottom: number;
}

/** The room above a pod for a Service's arrow and the share of requests. */
export const arrowHeight = 18;
/** The room above several Services, in which a call passes the first to reach another. */
export const callLaneHeight = 10;
const inset = 13;
const gap = 6;
const laneGap = 4;
const podWidthMin = 220;
const podWidthMax = 300;
/** A narrower Service has two lines of text. */
const oneLineMin = 620;
const emptyHeight = 22;

/** Places the boxes of an app. Unlike the other levels it looks at each pod, so call it only for small apps. */
export function layOutCloseRow(app: App, grid: Grid): CloseRow {
  const services = placeServices(app, grid);
  const hasFrame = app.workloads.some(({ kind }) => kind !== 'Pod');
  const frameY = (services.at(-1)?.laneY ?? 0) + 4;
  const gapY = services.length > 0 ? arrowHeight : gap;
  const podsY = frameY + (hasFrame || services.length > 0 ? gapY : 0);
  const pods: ClosePod[] = [];
  const free: CloseBox[] = [];
  let stackCount = 0;
  for (const column of grid.columns) {
    const stacks = stacksOf(column, podsY);
    for (const member of membersOn(app, column)) {
      const stack = stacks.reduce((lowest, other) => (other.y < lowest.y ? other : lowest));
      const { height } = faceOfPod(member.pod, stack.width);
      pods.push({ ...member, ...stack, height });
      stack.y += height + gapY;
    }
    if (column.nodes.length === 0) continue;
    stackCount += stacks.length;
    free.push(...stacks.filter(({ y }) => y === podsY).map((stack) => ({ ...stack, height: emptyHeight })));
  }

  const podsBottom = Math.max(hasFrame ? podsY + emptyHeight : frameY, ...pods.map(({ y, height }) => y + height));
  const step = Math.max(plainPodHeight, ...pods.map(({ height }) => height)) + gapY;
  const steadyBottom = podsY + Math.ceil((app.wanted ?? 0) / Math.max(1, stackCount)) * step - gapY;
  return { services, pods, free, hasFrame, frameY, podsY, podsBottom, steadyBottom };
}

/** The corners of the line from a Service to the top of a pod. It passes left of the pods above that one. */
export function routeToPod(
  from: CloseService,
  to: CloseBox,
  { podsY }: CloseRow,
): readonly (readonly [x: number, y: number])[] {
  const endX = to.x + 13 + from.offset;
  const downX = to.y === podsY ? endX : to.x - 4 - from.offset / 4;
  const startX = Math.max(from.x + 6, Math.min(from.x + from.width - 24, downX));
  const turnY = to.y - 12;
  return [
    [startX, from.y + from.height],
    [startX, from.laneY],
    [downX, from.laneY],
    [downX, turnY],
    [endX, turnY],
    [endX, to.y],
  ];
}

/** A Service runs on no node, so the boxes lie across all columns. */
function placeServices({ services }: App, grid: Grid): readonly CloseService[] {
  const width = (grid.width - margin - grid.left + gap) / services.length - gap;
  const hasCallLane = services.length > 1 && grid.left > margin;
  const y = 4 + (hasCallLane ? callLaneHeight : 0);
  const height = width < oneLineMin ? 40 : 25;
  return services.map((service, index) => {
    const laneY = y + height + (services.length === 1 ? 1 : (index + 1) * laneGap);
    return { service, x: grid.left + index * (width + gap), y, width, height, laneY, offset: index * 9 };
  });
}

/** A wide column has several stacks of pods. `y` is where the next pod of a stack goes. */
function stacksOf(column: Column, y: number): readonly { readonly x: number; y: number; readonly width: number }[] {
  const inner = column.width - inset + 3;
  const length = Math.max(1, Math.floor(inner / (podWidthMin + inset)));
  const width = Math.floor(Math.min(podWidthMax, inner / length - inset));
  return Array.from({ length }, (_, index) => ({
    x: Math.round(column.x) + inset + index * (width + inset),
    y,
    width,
  }));
}

/** New versions come first, so that a rollout's news stay in sight. */
function membersOn({ sets }: App, column: Column): readonly Pick<ClosePod, 'pod' | 'isOld' | 'isNew'>[] {
  return sets.flatMap((set) => {
    const versions = versionsOf(set, sets);
    const index = versions.length > 1 ? versions.indexOf(set) : -1;
    return namesOf(column)
      .flatMap((name) => set.pods.cells.get(name)?.slots ?? [])
      .flatMap((pod) => (pod === undefined ? [] : { pod, isNew: index === 0, isOld: index > 0 }));
  });
}

/** The sets of the same workload that have pods, the newest first. The Jobs of a CronJob are no versions. */
export const versionsOf = ({ workload }: AppSet, sets: readonly AppSet[]): readonly AppSet[] =>
  workload.kind === 'CronJob' ? [] : sets.filter((set) => set.workload === workload && set.pods.count > 0);
