import {
  placeMissing,
  placePods,
  type PlacedPod,
  type PlannedRow,
  railPath,
  railStart,
  wantedOf,
} from '../../src/graph/index.ts';
import { element, svg } from '../shared/dom.ts';
import { isStill } from '../shared/motion.ts';
import { translate } from '../shared/translate.ts';
import { createCells, drawCells } from './cells.ts';
import { createPodView, type PodView } from './pod-view.ts';
import { policyText } from './policy-text.ts';
import { isQuiet, podAt, squaresOf } from './quiet-marks.ts';
import { autoscalerText, nowhereText, rowText, usesText } from './row-text.ts';
import { objectKey, type Scene } from './scene.ts';
import { progressText } from './state-words.ts';
import { cellText } from './speech.ts';

/** With more columns, only the cell that has the focus is an element. */
const spotsMax = 30;
/** How long a pod takes to appear, and to disappear. */
const arriveMs = 200;
const leaveMs = 200;
const arrival = [{ opacity: 0, scale: 0.8 }, {}];

/** One app's row on the screen. */
export interface RowView {
  readonly root: HTMLElement;
  /** The pods that are drawn, for the requests that fly to them. */
  readonly placed: readonly PlacedPod[];
  /** Draws the row again if something in it has changed. */
  update(row: PlannedRow, index: number, scene: Scene): void;
  /** The element of a cell, by its column; -1 is the row's name. */
  spot(column: number): HTMLElement;
}

/** Makes a row. Pods that are there from the start don't fade in. */
export function createRowView(): RowView {
  const name = element('div', { role: 'rowheader', class: 'spot', tabindex: '-1', 'aria-colindex': '1' });
  const texts = element('div', { class: 'texts', 'aria-hidden': 'true' });
  const wires = svg('svg');
  const quiet = svg('path', { class: 'quiet' });
  const missing = element('div', { 'aria-hidden': 'true' });
  const number = element('div', { class: 'count', 'aria-hidden': 'true' });
  const root = element('div', { class: 'row', role: 'row' }, name, texts, wires, missing, number);
  const spots = new Map<number, HTMLElement>();
  const pods = new Map<string, PodView>();
  let cells: HTMLCanvasElement | undefined;
  let placed: readonly PlacedPod[] = [];
  let last: { readonly row: PlannedRow; readonly scene: Scene } | undefined;
  /** The mark under the pointer gets an element, which has its name and can be clicked. */
  let pointed: string | undefined;
  let seen = '';
  let textVersion = -1;

  const spot = (column: number): HTMLElement => {
    if (column < 0) return name;
    let cell = spots.get(column);
    if (cell === undefined) {
      cell = element('div', { role: 'gridcell', class: 'spot', tabindex: '-1', 'aria-colindex': String(column + 2) });
      cell.dataset['column'] = String(column);
      spots.set(column, cell);
      root.insertBefore(cell, texts);
      if (last !== undefined) placeSpot(cell, column, last.row, last.scene);
    }
    return cell;
  };
  /** Pods that were refused have no node, but they are wanted: their places are dotted. */
  const drawMissing = ({ app, count, shape }: PlannedRow, scene: Scene) => {
    const isRefused = scene.reasons.ofMissingPods(app) !== undefined;
    const places = isRefused ? placeMissing(shape, scene.plan.grid, (wantedOf(app) ?? 0) - count.pods) : [];
    missing.replaceChildren(
      ...places.map(({ x, y, width, height }) => {
        const place = element('div', { class: 'missing' }, translate('refused'));
        place.style.translate = `${x}px ${y}px`;
        place.style.width = `${width}px`;
        place.style.height = place.style.lineHeight = `${height - 2}px`;
        return place;
      }),
    );
  };
  const drawPods = (row: PlannedRow, scene: Scene, isFirst: boolean) => {
    const before = new Set(placed.map(({ pod }) => pod.item.uid));
    const squares: PlacedPod[] = [];
    placed = placePods(row.shape, scene.plan.grid);
    const open = scene.open.get(row.app.id);
    const left = new Set(pods.keys());
    for (const place of placed) {
      const { uid } = place.pod.item;
      let view = pods.get(uid);
      left.delete(uid);
      if (row.shape.level === 'mark' && uid !== open && uid !== pointed && isQuiet(place, scene)) {
        squares.push(place);
        view?.root.remove();
        pods.delete(uid);
        continue;
      }
      if (view === undefined) {
        pods.set(uid, (view = createPodView(uid)));
        root.append(view.root);
        if (!isFirst && !before.has(uid) && !isStill()) view.root.animate(arrival, arriveMs);
      }
      view.update(place, row.shape.level, open === uid, scene);
    }
    quiet.setAttribute('d', squaresOf(squares));
    for (const uid of left) {
      const leaving = pods.get(uid)?.root;
      pods.delete(uid);
      if (leaving === undefined) continue;
      leaving.classList.add('gone');
      setTimeout(() => leaving.remove(), leaveMs);
    }
  };
  const point = ({ clientX, clientY }: PointerEvent) => {
    if (last?.row.shape.level !== 'mark') return;
    const { left, top } = root.getBoundingClientRect();
    const uid = podAt(placed, clientX - left, clientY - top);
    if (uid === pointed) return;
    pointed = uid;
    drawPods(last.row, last.scene, false);
  };
  for (const type of ['pointerover', 'pointermove'] as const) root.addEventListener(type, point);
  return {
    root,
    get placed() {
      return placed;
    },
    spot,
    update(row, index, scene) {
      const { app, shape, top, height, heading, isFolded } = row;
      const now = [
        scene.version,
        scene.census.versionOf(app),
        height,
        shape.level,
        index,
        scene.open.get(app.id),
        Math.round(scene.census.rateOf(app)),
        policyText(app, scene),
      ].join();
      root.style.transform = `translateY(${top}px)`;
      if (now === seen && last?.row.app === app) return;
      seen = now;
      const isFirst = last === undefined;
      last = { row, scene };
      const { grid } = scene.plan;
      const ownReason = scene.reasons.ofOwnRow(app);
      root.className = `row ${shape.level} colour-${scene.colourOf(app)}${isFolded ? ' folded' : ''}${ownReason === undefined ? '' : ' own'}${isLit(row, scene) ? ' lit' : ''}`;
      root.dataset['app'] = app.id;
      root.style.height = `${height}px`;
      root.style.setProperty('--left', `${grid.left}px`);
      root.dataset['heading'] = heading ?? '';
      root.setAttribute('aria-rowindex', String(index + 2));
      if (shape.level !== 'cell' || scene.version !== textVersion) texts.replaceChildren(...rowText(row, scene));
      textVersion = scene.version;
      name.setAttribute(
        'aria-label',
        [
          app.name,
          app.kind === '' ? 'Service' : app.kind,
          ownReason?.short ?? progressText(app, row.count),
          scene.reasons.ofMissingPods(app)?.short ?? [],
          [autoscalerText(app), shape.usesY === undefined ? '' : usesText(app, scene), policyText(app, scene)].filter(
            (text) => text !== '',
          ),
        ]
          .flat()
          .join(', '),
      );
      drawPods(row, scene, isFirst);
      drawMissing(row, scene);
      drawWires(wires, row, scene, placed);
      if (shape.level === 'mark') wires.append(quiet);
      if (shape.level === 'cell') {
        if (cells === undefined) root.append((cells = createCells()));
        drawCells(cells, row, scene);
        const { pods: all, ready, broken } = row.count;
        const isShort = broken > 0;
        number.textContent = isShort && grid.isWide ? translate('{0} of {1}', ready, all) : String(ready);
        number.classList.toggle('bad', isShort);
      } else {
        cells?.remove();
        cells = undefined;
        number.textContent = '';
      }
      if (grid.columns.length <= spotsMax) grid.columns.forEach((_, column) => spot(column));
      for (const [column, cell] of spots) {
        if (column < grid.columns.length) placeSpot(cell, column, row, scene);
        else {
          cell.remove();
          spots.delete(column);
        }
      }
      placeName(name, row, scene);
    },
  };
}

/** True if a lesson's text points at the app, and not only at one of its pods. */
const isLit = ({ app }: PlannedRow, { lit }: Scene): boolean =>
  lit.size > 0 && [...app.workloads, ...app.services].some((object) => lit.has(objectKey(object)));

function placeName(name: HTMLElement, { shape }: PlannedRow, { plan }: Scene): void {
  const [first] = plan.grid.columns;
  const { isWide, left } = plan.grid;
  name.style.left = `${left + 5}px`;
  name.style.width = `${isWide || shape.level === 'cell' ? (first?.x ?? 0) - left - 8 : plan.grid.width - left - 17}px`;
  name.style.top = '1px';
  name.style.height = `${isWide || shape.level === 'cell' ? shape.height - 2 : (shape.bands[0]?.y ?? shape.height) - 4}px`;
}

function placeSpot(cell: HTMLElement, index: number, row: PlannedRow, scene: Scene): void {
  const column = scene.plan.grid.columns[index];
  if (column === undefined) return;
  const top = row.shape.bands[0]?.y ?? 1;
  cell.style.left = `${column.x + 2}px`;
  cell.style.width = `${column.width - 3}px`;
  cell.style.top = `${Math.max(1, top - 3)}px`;
  cell.style.height = `${row.shape.height - Math.max(1, top - 3) - 2}px`;
  const text = cellText(row, column, scene);
  if (cell.getAttribute('aria-label') !== text) cell.setAttribute('aria-label', text);
}

/** Draws the lines from the app's Services to the pods that get requests. */
function drawWires(
  root: SVGElement,
  { shape, app }: PlannedRow,
  { plan, census }: Scene,
  placed: readonly PlacedPod[],
): void {
  const parts: SVGElement[] = [];
  const { grid } = plan;
  const start = railStart(grid);
  if (shape.railY !== undefined) {
    const served = placed.filter(({ pod }) => census.traffic.isServed(pod.item) && census.lookOf(pod) === 'ready');
    parts.push(svg('path', { class: 'rail', d: railPath(served, shape.railY, grid) }));
    parts.push(svg('circle', { class: 'tip', cx: start, cy: shape.railY, r: 3 }));
  }
  for (const { state, y } of shape.lines) {
    if (state !== 'dead') continue;
    const at = y + (grid.isWide ? 9 : 19);
    parts.push(svg('path', { class: 'dead', d: `M${start} ${at}h52` }));
    parts.push(svg('circle', { class: 'tip', cx: start, cy: at, r: 3 }));
    parts.push(svg('path', { class: 'cross', d: `M${start + 58} ${at - 4}l8 8m0 -8l-8 8` }));
    if (!grid.isWide) continue; // there it stands in the text above the line
    const text = svg('text', { class: 'nowhere', x: start + 74, y: at + 4 });
    text.textContent = nowhereText(app);
    parts.push(text);
  }
  root.replaceChildren(...parts);
}
