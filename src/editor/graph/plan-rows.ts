import type { App } from './app.ts';
import type { Census } from './census.ts';
import { chooseLevel, unfoldedLevel } from './choose-level.ts';
import { canDrawClose, fitCloseUp, fitsClose } from './close/close-fit.ts';
import { type AppCount, countApp } from './count-app.ts';
import type { ServiceItem } from './graph-item.ts';
import { holdLevel, type LevelChoice } from './level-hold.ts';
import { type Grid, gridOf } from './node-columns.ts';
import { type Level, type LineState, type RowShape, shapeRow, type StateOfLine } from './row-shape.ts';
import { servicesOnRail } from './service-reach.ts';

/** The height of a namespace's name above its apps. */
export const headingHeight = 24;
/** The gap between a row's pods and the box below them. */
export const boxGap = 8;
/** A lesson speaks of pods by name, so its chips may scroll up to this height before they lose their names. */
const lessonHeight = 900;
/** The close level begins only if it also fits beside a scroll bar, which it may cause itself. */
const scrollBarWidth = 16;
const cellHeightMin = 15;
const cellHeightMax = 18;

export interface PlannedRow {
  readonly app: App;
  readonly count: AppCount;
  readonly shape: RowShape;
  readonly top: number;
  /** With the box that is open below the pods. */
  readonly height: number;
  /** The name of the namespace, if it stands above this row. */
  readonly heading: string | undefined;
  /** Beside a lesson, apps that it does not speak of are folded. */
  readonly isFolded: boolean;
}

/** Where all rows stand. */
export interface Plan {
  readonly grid: Grid;
  readonly level: Level;
  /** The level that fits, whatever the user has chosen. */
  readonly choice: LevelChoice;
  readonly canBeClose: boolean;
  readonly rows: readonly PlannedRow[];
  readonly height: number;
}

export interface PlanWishes {
  readonly width: number;
  /** The height of the screen part for the rows. */
  readonly height: number;
  /** The level that the user has chosen. */
  readonly level: Level | undefined;
  /** The choice of the last plan. */
  readonly before?: LevelChoice | undefined;
  /** Default: true. */
  readonly allowsClose?: boolean;
  /** The app that the user has opened up close. It must have details, and be the only one that is shown. */
  readonly closeUp?: App | undefined;
  readonly hasCalls: boolean;
  readonly nowMs: number;
  isShown(app: App): boolean;
  /** True for apps that are drawn as one line, undefined if no app is. */
  readonly isFolded: ((app: App) => boolean) | undefined;
  /** True for apps that show more than the others, because the user has asked for it. */
  isUnfolded(app: App): boolean;
  /** More rows, for things that belong to no app. They stand below the apps of their namespace. */
  readonly ownRows: readonly App[];
  /** The height of the box that is open in an app's row, or 0. */
  boxHeight(app: App): number;
  /** The height of the box that has opened by itself. Pods become smaller, down to chips, so that it fits with them. */
  readonly causeHeight?: number;
  /** The width of the longest text that would stand beside the pods of these apps. */
  longestTextOf?(apps: readonly App[]): number;
}

/** Places all rows. In a large cluster it looks at counts only, so the time does not depend on the number of pods. */
export function planRows(census: Census, wishes: PlanWishes): Plan {
  const { height, isFolded } = wishes;
  const apps = withOwnRows(census.apps, wishes.ownRows).filter((app) => wishes.isShown(app));
  if (isFolded !== undefined) apps.sort((a, b) => Number(isFolded(a)) - Number(isFolded(b))); // the lesson's come first
  const nodes = census.nodes.map(({ name }) => name);
  const hasWaiting = census.hasWaiting(wishes.nowMs) && apps.some(({ sets }) => sets.some(hasWaitingPods));
  const longestText = wishes.longestTextOf?.(apps);
  const gridAt = (level: Level, width = wishes.width) =>
    gridOf({
      width,
      nodes,
      hasWaiting,
      hasCalls: wishes.hasCalls,
      isCells: level === 'cell',
      isClose: level === 'close',
      longestText,
      ...(wishes.closeUp && fitCloseUp(wishes.closeUp, nodes, width, hasWaiting)),
    });
  const stateOf = createStateOfLine(census);

  const hasHeadings = new Set(apps.map(({ namespace }) => namespace).filter((name) => name !== '')).size > 1;
  const unfolded = apps.filter((app) => isFolded?.(app) !== true);
  // The rows of problems come and go, and must not change the level.
  const lasting = unfolded.filter((app) => !wishes.ownRows.includes(app));
  const canBeClose = wishes.allowsClose !== false && canDrawClose(lasting, census.nodes, gridAt('close'));
  const before = canBeClose || wishes.before?.level !== 'close' ? wishes.before : undefined;
  const headings = hasHeadings ? new Set(lasting.map(({ namespace }) => namespace)).size * headingHeight : 0;
  const room = height - (wishes.causeHeight ?? 0);
  const heightOf = (level: Level): number =>
    level === 'card' ? room - headings : isFolded ? Math.max(height, lessonHeight) : height;
  const closeGrid = gridAt('close', wishes.width - (before?.level === 'close' ? 0 : scrollBarWidth));
  const isClose = canBeClose && fitsClose(lasting, closeGrid, room - headings);
  const fitting = isClose ? 'close' : chooseLevel(unfolded, gridAt, heightOf, stateOf);
  const choice = holdLevel(before, lasting, { level: fitting, width: wishes.width, height: room });
  const chosen = wishes.level === 'close' && !canBeClose ? undefined : wishes.level;
  const level = wishes.closeUp ? 'close' : (chosen ?? choice.level);
  const grid = gridAt(level);
  const cellHeight = Math.min(cellHeightMax, Math.max(cellHeightMin, Math.floor(height / apps.length)));
  const rows: PlannedRow[] = [];
  let y = 0;
  let last: string | undefined;
  for (const app of apps) {
    const heading = hasHeadings && app.namespace !== last && app.namespace !== '' ? app.namespace : undefined;
    last = app.namespace;
    if (heading !== undefined) y += headingHeight;
    const isUnfolded = wishes.isUnfolded(app);
    const folded = !isUnfolded && isFolded?.(app) === true;
    const usual = level === 'close' && !lasting.includes(app) ? 'card' : level;
    const own = isUnfolded && usual !== 'close' ? unfoldedLevel(grid) : folded && level !== 'cell' ? 'mark' : usual;
    const shape = shapeRow(app, own, grid, stateOf, cellHeight);
    const box = wishes.boxHeight(app);
    const rowHeight = shape.height + (box === 0 ? 0 : box + boxGap);
    rows.push({
      app,
      count: countApp(app, census.isLost),
      shape,
      top: y,
      height: rowHeight,
      heading,
      isFolded: folded,
    });
    y += rowHeight;
  }
  return { grid, level, choice, canBeClose, rows, height: y };
}

function withOwnRows(apps: readonly App[], ownRows: readonly App[]): readonly App[] {
  if (ownRows.length === 0) return apps;
  const all = [...apps];
  for (const row of ownRows) all.splice(all.findLastIndex(({ namespace }) => namespace <= row.namespace) + 1, 0, row);
  return all;
}

/** Says how lines look, for one plan. It compares the Services of each app only once. */
function createStateOfLine(census: Census): StateOfLine {
  const rails = new Map<App, ReadonlySet<ServiceItem>>();
  return (service, app) => {
    const state = lineState(census, service, app);
    if (state === 'dead') return state;
    const rail = rails.get(app) ?? servicesOnRail(app, census.endpoints);
    rails.set(app, rail);
    return rail.has(service) ? state : 'apart';
  };
}

/** How the line of a Service looks. While its pods start, it does not yet lead nowhere. */
function lineState(census: Census, service: ServiceItem, { sets }: App): LineState {
  if (service.address.type === 'ExternalName' || census.endpoints.readyCount(service) > 0) return 'live';
  return sets.some(({ pods }) => [...pods.cells.values()].some(({ starting }) => starting > 0)) ? 'idle' : 'dead';
}

const hasWaitingPods = ({ pods }: App['sets'][number]): boolean => (pods.cells.get('')?.count ?? 0) > 0;

/** The rows that a part of the picture shows. */
export function rowsBetween({ rows }: Plan, top: number, bottom: number): readonly PlannedRow[] {
  let low = 0;
  let high = rows.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const row = rows[middle] as PlannedRow;
    if (row.top + row.height < top) low = middle + 1;
    else high = middle;
  }
  const found: PlannedRow[] = [];
  for (let at = low; at < rows.length && (rows[at] as PlannedRow).top <= bottom; at++)
    found.push(rows[at] as PlannedRow);
  return found;
}
