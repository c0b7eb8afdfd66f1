import {
  isDense,
  isHeadless,
  isOnRail,
  isOnRailOf,
  placeMissing,
  type PlacedPod,
  placeSubject,
  type PlannedRow,
  railPath,
  railStart,
  tipYOf,
  wantedOf,
} from '../../../src/editor/graph/index.ts';
import { element, setPixels, svg } from '../../shared/dom.ts';
import { translate } from '../../shared/translate.ts';
import { drawCloseUpButton } from '../close/close-up.ts';
import { revisionText } from '../close/pod-words.ts';
import { closeRowBoxes, serviceDetailsText } from '../close/row-boxes.ts';
import { serviceLines, shareLabels } from '../close/service-lines.ts';
import { objectKey } from '../object-key.ts';
import type { Scene } from '../scene.ts';
import { cellText } from '../screen-reader-texts.ts';
import { describeRoutes, routeText } from '../service-words.ts';
import { kindText, progressText } from '../state-words.ts';
import { createCells, drawCells } from './cells.ts';
import { failuresOf, failureText } from './failure-text.ts';
import { policyText } from './policy-text.ts';
import { createRowPods } from './row-pods.ts';
import { autoscalerText, nowhereText, rowText, unusedClaimsText, usesText } from './row-text.ts';
import { reachText, workloadProgressTexts } from './shared-row-text.ts';

/** With more columns, only the cell that has the focus is an element. */
const spotsMax = 30;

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

/** Makes an empty row. */
export function createRowView(): RowView {
  const name = element('div', { role: 'rowheader', class: 'spot', tabindex: '-1', 'aria-colindex': '1' });
  const texts = element('div', { class: 'texts', 'aria-hidden': 'true' });
  const wires = svg('svg');

  const missing = element('div', { 'aria-hidden': 'true' });
  const number = element('div', { class: 'count', 'aria-hidden': 'true' });
  const root = element('div', { class: 'row', role: 'row' }, name, texts, wires, missing, number);
  const spots = new Map<number, HTMLElement>();
  const pods = createRowPods(root);
  let cells: HTMLCanvasElement | undefined;

  let last: { readonly row: PlannedRow; readonly scene: Scene } | undefined;
  let subject: Element | undefined;
  let seen = '';
  let textVersion = '';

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
  return {
    root,
    get placed() {
      return pods.placed;
    },
    spot,
    update(row, index, scene) {
      const { app, shape, top, height, heading, isFolded } = row;
      const { close } = shape;
      const failures = failuresOf(app, scene).map(({ failure, service, pod }) => `${failure} ${service} ${pod}`);
      const now = [
        scene.version,
        scene.census.versionOf(app),
        height,
        shape.level,
        index,
        scene.open.get(app.id),
        Math.round(scene.census.rateOf(app)),
        policyText(app, scene),
        failures,
        close?.pods.map(({ pod }) => scene.census.traffic.requestsTo(pod.item)),
      ].join();
      root.style.transform = `translateY(${top}px)`;
      if (now === seen && last?.row.app === app) return;
      seen = now;

      subject?.removeAttribute('data-subject');
      last = { row, scene };
      const { grid } = scene.plan;
      const ownReason = scene.reasons.ofOwnRow(app);
      root.className = `row ${shape.level} colour-${scene.colourOf(app)}${isFolded ? ' folded' : ''}${ownReason === undefined ? '' : ' own'}${isLit(row, scene) ? ' lit' : ''}`;
      root.classList.toggle('unready', row.count.pods > 0 && row.count.ready === 0);
      root.classList.toggle('dense', isDense(shape.level, grid));
      root.dataset['app'] = app.id;
      root.style.height = `${height}px`;
      root.style.setProperty('--left', `${grid.left}px`);
      root.dataset['heading'] = heading ?? '';
      root.setAttribute('aria-rowindex', String(index + 2));
      const textsNow = `${scene.version} ${failures}`;
      if (close) replaceChanged(texts, [...closeRowBoxes(row, close, scene), ...shareLabels(app, close, scene)]);
      else if (shape.level !== 'cell' || textsNow !== textVersion) texts.replaceChildren(...rowText(row, scene));
      textVersion = textsNow;
      name.setAttribute('aria-label', spokenName(row, scene));
      // Some screen readers announce a header by its content only.
      if (name.firstChild === null) name.append(element('span', { class: 'sr-only' }, row.app.name));
      pods.draw(row, scene);
      missing.replaceChildren(...missingPods(row, scene));
      if (close) wires.replaceChildren(...serviceLines(app, close, scene));
      else drawWires(wires, row, scene, pods.placed);
      if (shape.level === 'mark') wires.append(pods.quiet);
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
      drawCloseUpButton(name, row, scene);
      subject = subjectIn(root, row, scene);
      subject?.setAttribute('data-subject', '');
    },
  };
}

/** The element that shows a step's subject, if this is its row. */
function subjectIn(root: HTMLElement, row: PlannedRow, { subject, plan }: Scene): Element | undefined {
  if (subject?.app !== row.app) return undefined;
  const uid = CSS.escape(placeSubject(subject.ref, row, plan.grid).uid ?? '');
  const shape = root.querySelector(`[data-pod="${uid}"]:not(.gone), [data-service="${uid}"]`);
  return shape ?? root.querySelector('.text:has(b)') ?? root.querySelector('.text') ?? root;
}

/** Keeps the children that look the same, so that counted requests don't take a box from under a click. */
function replaceChanged(parent: HTMLElement, children: readonly HTMLElement[]): void {
  const old = [...parent.children];
  children.forEach((child, index) => {
    const before = old[index];
    if (before === undefined) parent.append(child);
    else if (!before.isEqualNode(child)) before.replaceWith(child);
  });
  for (const rest of old.slice(children.length)) rest.remove();
}

/** True if a lesson's text points at the app, and not only at one of its pods. */
const isLit = ({ app }: PlannedRow, { lit }: Scene): boolean =>
  lit.size > 0 && [...app.workloads, ...app.services].some((object) => lit.has(objectKey(object)));

/** What a screen reader says of the row's name. */
function spokenName({ app, shape }: PlannedRow, scene: Scene): string {
  const more = [
    ...workloadProgressTexts(app, scene),
    ...shape.lines.flatMap(({ service }) => [
      ...describeRoutes(service, app).map(routeText),
      `Service ${service.name} ${serviceDetailsText(service)}`,
    ]),
    ...shape.lines
      .filter(({ state }) => state === 'apart')
      .map(({ service }) => [service.name, reachText(service, app, scene) || nowhereText(app, scene)])
      .map(([name, reach]) => `Service ${name}: ${reach}`),
    failureText(failuresOf(app, scene)),
    shape.close && app.workloads.length === 1 ? revisionText(app.sets) : '',
    autoscalerText(app),
    shape.usesY === undefined ? '' : usesText(app, scene),
    unusedClaimsText(app),
    policyText(app, scene),
  ];
  return [
    app.name,
    kindText(app) || 'Service',
    scene.reasons.ofOwnRow(app)?.short ?? progressText(app, scene.census.isLost),
    scene.reasons.ofMissingPods(app)?.short ?? [],
    more.filter((text) => text !== ''),
  ]
    .flat()
    .join(', ');
}

/** Pods that were refused have no node, but they are wanted: their places are dotted. */
function missingPods({ app, count, shape }: PlannedRow, { reasons, plan }: Scene): readonly HTMLElement[] {
  if (reasons.ofMissingPods(app) === undefined) return [];
  return placeMissing(shape, plan.grid, (wantedOf(app) ?? 0) - count.pods).map(({ x, y, width, height }) => {
    const place = element('div', { class: 'missing' }, translate('refused'));
    place.style.translate = `${x}px ${y}px`;
    place.style.lineHeight = `${height - 2}px`;
    return setPixels(place, { width, height: height - 2 });
  });
}

function placeName(name: HTMLElement, { shape }: PlannedRow, { plan }: Scene): void {
  const { isWide, left, width, columns } = plan.grid;
  if (shape.close !== undefined) {
    const top = shape.close.hasFrame ? shape.nameY : 0;
    setPixels(name, { left: left - 2, top, width: width - left - 8, height: shape.height - top - 2 });
    return;
  }
  const isBeside = isWide || shape.level === 'cell';
  setPixels(name, {
    left: left + 5,
    top: 1,
    width: isBeside ? (columns[0]?.x ?? 0) - left - 8 : width - left - 17,
    height: isBeside ? shape.height - 2 : (shape.bands[0]?.y ?? shape.height) - 4,
  });
}

function placeSpot(cell: HTMLElement, index: number, row: PlannedRow, scene: Scene): void {
  const column = scene.plan.grid.columns[index];
  if (column === undefined) return;
  const top = Math.max(1, (row.shape.bands[0]?.y ?? 1) - 3);
  setPixels(cell, { left: column.x + 2, top, width: column.width - 3, height: row.shape.height - top - 2 });
  const text = cellText(row, column, scene);
  if (cell.getAttribute('aria-label') !== text) cell.setAttribute('aria-label', text);
}

/** Draws the lines from the app's Services to the pods that get requests. */
function drawWires(root: SVGElement, { shape, app }: PlannedRow, scene: Scene, placed: readonly PlacedPod[]): void {
  const { plan, census, failing } = scene;
  const parts: SVGElement[] = [];
  const { grid } = plan;
  const start = railStart(grid);
  if (shape.railY !== undefined) {
    const apart = new Set(shape.lines.flatMap(({ service, state }) => (state === 'apart' ? service.name : [])));
    const served = placed.filter(({ pod }) => isOnRailOf(shape, pod, census));
    const calls = failing.get(app.id)?.filter(({ service }) => service !== '' && !apart.has(service)) ?? [];
    const failed = served.filter(({ pod }) => calls.some((call) => call.pod === pod.item.name));
    const working = served.filter((place) => !failed.includes(place));
    if (failed.length > 0) parts.push(svg('path', { class: 'rail failing', d: railPath(failed, shape.railY, grid) }));
    for (const { x, y, height } of failed)
      parts.push(svg('path', { class: 'cross failing', d: `M${x - 10} ${y + height / 2 - 4}l8 8m0 -8l-8 8` }));
    const isListing = shape.lines.filter(isOnRail).every(({ service }) => isHeadless(service.address));
    parts.push(svg('path', { class: isListing ? 'rail listed' : 'rail', d: railPath(working, shape.railY, grid) }));
    parts.push(svg('circle', { class: 'tip', cx: start, cy: shape.railY, r: 3 }));
  }
  for (const line of shape.lines) {
    const at = tipYOf(line, shape.level, grid);
    if (grid.isWide && isOnRail(line) && at < (shape.railY ?? 0))
      parts.push(
        svg('path', { class: 'rail', d: `M${start} ${at}V${shape.railY}` }),
        svg('circle', { class: 'tip', cx: start, cy: at, r: 3 }),
      );
    if (line.state !== 'dead') continue;
    parts.push(svg('path', { class: 'dead', d: `M${start} ${at}h52` }));
    parts.push(svg('circle', { class: 'tip', cx: start, cy: at, r: 3 }));
    parts.push(svg('path', { class: 'cross', d: `M${start + 58} ${at - 4}l8 8m0 -8l-8 8` }));
    if (!grid.isWide) continue; // there it stands in the text above the line
    parts.push(svg('text', { class: 'nowhere', x: start + 74, y: at + 4 }, nowhereText(app, scene)));
  }
  root.replaceChildren(...parts);
}
