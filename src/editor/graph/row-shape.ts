import type { App, AppSet, Workload } from './app.ts';
import { type CloseRow, layOutCloseRow } from './close/lay-out-row.ts';
import { type Column, type Grid, namesOf } from './node-columns.ts';
import type { ServiceItem } from './graph-item.ts';
import { unusedClaimsOf } from './used-objects.ts';

/** How much is shown of a pod: its insides, its name and state, its name, a square, or only how many there are. */
export type Level = 'close' | 'card' | 'chip' | 'mark' | 'cell';

/**
 * How a Service's line looks: it leads to ready pods, it waits for pods that start, or it leads nowhere. A Service stands
 * apart if its pods are not those of the row's request line.
 */
export type LineState = 'live' | 'idle' | 'dead' | 'apart';

export interface ServiceLine {
  readonly service: ServiceItem;
  readonly state: LineState;
  readonly y: number;
}

/** A part of a row. During an update, new pods stand above old ones. Pods that stand alone share one part. */
export interface Band {
  readonly sets: readonly AppSet[];
  readonly y: number;
  readonly height: number;
  readonly isOld: boolean;
}

/** A line of text that says whose pods a band has, or that names a workload without pods. */
export interface BandLabel {
  /** Several only for the band that pods without a controller and CronJobs share. */
  readonly workloads: readonly Workload[];
  readonly band: Band | undefined;
  readonly y: number;
}

/** The heights inside a row, from its top. Except at the close level, they follow from counts alone. */
export interface RowShape {
  readonly level: Level;
  readonly height: number;
  readonly lines: readonly ServiceLine[];
  readonly nameY: number;
  readonly bands: readonly Band[];
  readonly labels: readonly BandLabel[];
  /** Where the request line runs, if there is one. */
  readonly railY: number | undefined;
  /** Where its autoscaler and the settings and volumes of its pods stand, if there are any. */
  readonly usesY?: number;
  /** Where the claims that earlier pods have left stand, if it has any. */
  readonly claimsY?: number;
  /** Where its NetworkPolicies stand, if it has any. */
  readonly policiesY?: number;
  /** The boxes of the close level. */
  readonly close?: CloseRow;
}

/** Sizes of a pod. gapX leaves room for the request line, which comes in from the left. */
const podSizes = {
  card: { height: 38, widthMin: 150, widthMax: 240, gapX: 14, gapY: 6, inset: 13 },
  chip: { height: 18, widthMin: 150, widthMax: 240, gapX: 14, gapY: 3, inset: 13 },
  mark: { height: 11, widthMin: 11, widthMax: 11, gapX: 3, gapY: 3, inset: 7 },
} as const;

/** How the pods of one column stand. */
export interface PodGrid {
  readonly perLine: number;
  readonly width: number;
  readonly height: number;
  readonly stepX: number;
  readonly stepY: number;
  readonly inset: number;
}

/** In narrower columns, marks are smaller. This happens only in a row of cells that the user has unfolded. */
const markColumnMin = 18;

/** Says how pods stand in a column: as many side by side as there is room for. Fewer than that, `count`, are wider. */
export function podGridOf(level: keyof typeof podSizes, { width }: Column, count = 0): PodGrid {
  if (level === 'mark' && width < markColumnMin) {
    const size = Math.max(3, Math.min(podSizes.mark.height, Math.floor(width) - 2));
    return { perLine: 1, width: size, height: size, stepX: size, stepY: size + 2, inset: 1 };
  }
  const { height, widthMin, widthMax, gapX, gapY, inset } = podSizes[level];
  const inner = width - inset - 6;
  const fitting = Math.max(1, Math.floor((inner + gapX) / (widthMin + gapX)));
  const perLine = count === 0 ? fitting : Math.min(count, fitting);
  const podWidth = Math.max(podSizes.mark.widthMin, Math.min(widthMax, (inner - (perLine - 1) * gapX) / perLine));
  return { perLine, width: podWidth, height, stepX: podWidth + gapX, stepY: height + gapY, inset };
}

/** Says how a Service's line looks. */
export type StateOfLine = (service: ServiceItem, app: App) => LineState;

/** At most this many Services of one app have lines of their own. */
const linesMax = 4;
const labelHeight = 18;
/** A line of text in a dense row. */
const denseLineHeight = 15;
/** In a dense row, the pods begin this far above the end of the Service's text, just below its request line. */
const denseLift = 5;

/** True if a row has small lines of text and no padding, so that many apps keep their names and Services. */
export const isDense = (level: Level, { isWide }: Grid): boolean => level === 'chip' && isWide;

/** Computes a row's heights. cellHeight is the height of rows at the level of cells. */
export function shapeRow(app: App, level: Level, grid: Grid, stateOf: StateOfLine, cellHeight: number): RowShape {
  if (level === 'cell')
    return { level, height: cellHeight, lines: [], nameY: 0, bands: [], labels: [], railY: undefined };
  if (level === 'close') return shapeCloseRow(app, grid, stateOf);
  if (isDense(level, grid)) return shapeDenseRow(app, grid, stateOf);
  const isTight = level === 'mark';
  let y = isTight ? 6 : 9;
  const lines: ServiceLine[] = [];
  let nameY = y;
  if (isTight) nameY = grid.isWide ? y - 4 : y - 2;
  else {
    const services = inOrder(app, stateOf);
    // In a narrow row the name shares the first line, unless that must say where its Service leads.
    if (!grid.isWide && services[0]?.state === 'apart') y += 20;
    services.forEach(({ service, state }, index) => {
      lines.push({ service, state, y });
      y += grid.isWide ? 21 : index === services.length - 1 ? 24 : 20;
    });
  }
  if (!grid.isWide && (lines.length === 0 || isTight)) y += isTight ? 17 : 21;
  const { bands, labels, bottom } = placeBands(app, level, grid, y);
  if (grid.isWide && !isTight) nameY = y + (level === 'card' && bands.length === 1 && labels.length === 0 ? 9 : 3);
  const last = lines.findLast(isOnRail);
  return {
    level,
    ...(isTight ? { height: bottom + 7 } : placeFootnotes(app, bottom + 4, 6)),
    lines,
    nameY,
    bands,
    labels,
    railY: last === undefined ? undefined : tipYOf(last, level, grid),
  };
}

function shapeDenseRow(app: App, grid: Grid, stateOf: StateOfLine): RowShape {
  const lines = inOrder(app, stateOf).map((line, index) => ({ ...line, y: 1 + index * denseLineHeight }));
  const last = lines.at(-1);
  const nameY = last === undefined ? 4 : last.y + denseLineHeight - 1;
  // A line that is not the request line has words across the columns.
  const podsY = last === undefined ? 3 : last.y + denseLineHeight + (isOnRail(last) ? -denseLift : 1);
  const { bands, labels, bottom } = placeBands(app, 'chip', grid, podsY);
  const textBottom = app.workloads.length === 0 ? nameY : nameY + denseLineHeight;
  const rail = lines.findLast(isOnRail);
  return {
    level: 'chip',
    ...placeFootnotes(app, Math.max(bottom, textBottom), 2),
    lines,
    nameY,
    bands,
    labels,
    railY: rail && tipYOf(rail, 'chip', grid),
  };
}

/** Where the box below a row's pods begins. It takes the row's padding, which a dense row lacks. */
export const boxYOf = ({ level, height }: RowShape, grid: Grid): number => height + (isDense(level, grid) ? 5 : -2);

/** True for a Service from which the row's request line starts. */
export const isOnRail = ({ state }: Pick<ServiceLine, 'state'>): boolean => state === 'live' || state === 'idle';

/** The height at which requests leave a Service: beside its text, or below it in a narrow row. */
export const tipYOf = ({ y }: ServiceLine, level: Level, grid: Grid): number =>
  y + (isDense(level, grid) ? 7 : grid.isWide ? 9 : 19);

/** Places a row's bands and their labels, from top on. Labels stand beside their bands, or above them in a narrow row. */
function placeBands(
  app: App,
  level: keyof typeof podSizes,
  grid: Grid,
  top: number,
): Pick<RowShape, 'bands' | 'labels'> & { readonly bottom: number } {
  const isTight = level === 'mark';
  const live = together(app.sets.filter(({ pods }) => pods.count > 0));
  const namesWorkloads = !isTight && app.workloads.length > 1 && app.kind !== 'Pod';
  const hasLabels = namesWorkloads || (grid.isWide && !isTight && live.length > 1);
  const bands: Band[] = [];
  const labels: BandLabel[] = [];
  let y = top;

  live.forEach((sets, index) => {
    if (hasLabels && !grid.isWide) y += labelHeight;
    const isOld = live.some((others, at) => at < index && others[0]?.workload === sets[0]?.workload);
    const band = { sets, y, height: heightOf(sets, level, grid), isOld };
    bands.push(band);
    // Beside the first part stand the app's name and the part's own line.
    const labelY = y + (!grid.isWide ? -labelHeight : index === 0 ? 20 : level === 'chip' ? 1 : 3);
    if (hasLabels) labels.push({ workloads: [...new Set(sets.map(({ workload }) => workload))], band, y: labelY });
    const textHeight = !grid.isWide ? 0 : isTight ? 11 : hasLabels && index === 0 ? 38 : level === 'chip' ? 18 : 20;
    y += Math.max(band.height, textHeight) + (index < live.length - 1 ? (isTight ? 3 : 6) : 0);
  });
  if (live.length === 0)
    y += grid.isWide ? (app.workloads.length > 0 ? (isTight ? 11 : 20) : isTight ? 11 : -4) : isTight ? 0 : 2;

  const labelled = new Set(labels.flatMap(({ workloads }) => workloads));
  for (const workload of namesWorkloads ? app.workloads : []) {
    if (labelled.has(workload)) continue;
    labels.push({ workloads: [workload], band: undefined, y: y + 2 });
    y += labelHeight + 2;
  }
  return { bands, labels, bottom: y };
}

function shapeCloseRow(app: App, grid: Grid, stateOf: StateOfLine): RowShape {
  const close = layOutCloseRow(app, grid);
  const { services, podsY, podsBottom, hasFrame } = close;
  const nameY = podsBottom + (hasFrame ? 5 : 2);
  return {
    level: 'close',
    ...placeFootnotes(app, nameY + (hasFrame ? 20 : 0), 4),
    lines: services.map(({ service, y }) => ({ service, state: stateOf(service, app), y })),
    nameY,
    bands: podsBottom > podsY ? [{ sets: app.sets, y: podsY, height: podsBottom - podsY, isOld: false }] : [],
    labels: [],
    railY: undefined,
    close,
  };
}

/** Places the lines of text that end a row, from y on. */
function placeFootnotes(
  app: App,
  y: number,
  padding: number,
): Pick<RowShape, 'height' | 'usesY' | 'claimsY' | 'policiesY'> {
  const isScaled = app.workloads.some(({ autoscaler }) => autoscaler !== undefined);
  const hasUses = isScaled || app.sets.some(({ pods }) => pods.uses.size > 0);
  const hasPolicies = app.policies.length > 0;
  const hasClaims = unusedClaimsOf(app).length > 0;
  const claimsY = y + (hasUses ? 20 : 0);
  const policiesY = claimsY + (hasClaims ? 20 : 0);
  return {
    height: policiesY + (hasPolicies ? 20 : 0) + padding,
    ...(hasUses ? { usesY: y } : {}),
    ...(hasClaims ? { claimsY } : {}),
    ...(hasPolicies ? { policiesY } : {}),
  };
}

/**
 * Services that stand apart come first, where no branch of the request line crosses their text. Then come those that
 * share the line. If lines are short, those that lead nowhere get them.
 */
function inOrder(
  app: App,
  stateOf: StateOfLine,
): readonly { readonly service: ServiceItem; readonly state: LineState }[] {
  const all = app.services.map((service) => ({ service, state: stateOf(service, app) }));
  const working = [...all.filter(isOnRail), ...all.filter(({ state }) => state === 'apart')];
  const dead = all.filter(({ state }) => state === 'dead');
  const shown = working.slice(0, Math.max(1, linesMax - dead.length));
  return [...shown.filter((line) => !isOnRail(line)), ...shown.filter(isOnRail), ...dead].slice(0, linesMax);
}

/** True for the kinds of workloads whose pods stand in one band. */
export const sharesBand = (kind: string): boolean => kind === 'Pod' || kind === 'CronJob';

/** Joins pods that stand alone, each a set of its own. Joins the Jobs of CronJobs too: they are no old and new version. */
function together(sets: readonly AppSet[]): readonly (readonly AppSet[])[] {
  const isJoined = ({ workload }: AppSet) => sharesBand(workload.kind);
  const joined = sets.filter(isJoined);
  const others = sets.filter((set) => !isJoined(set)).map((set) => [set]);
  return joined.length === 0 ? others : [...others, joined];
}

function heightOf(sets: readonly AppSet[], level: keyof typeof podSizes, { columns }: Grid): number {
  let lines = 1;
  let step = 0;
  for (const column of columns) {
    const { perLine, stepY } = podGridOf(level, column);
    step = stepY;
    let slots = 0;
    for (const name of namesOf(column)) for (const { pods } of sets) slots += pods.cells.get(name)?.slots.length ?? 0;
    lines = Math.max(lines, Math.ceil(slots / perLine));
  }
  return lines * step - podSizes[level].gapY;
}
