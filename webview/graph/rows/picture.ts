import { type App, type PlannedRow, rowsBetween, scrollHeightOf, type Span } from '../../../src/editor/graph/index.ts';
import { element, setPixels, svg } from '../../shared/dom.ts';
import { createBoxView, type BoxView } from '../box/box-view.ts';
import { createPacketLine } from '../packet/packet-line.ts';
import type { Scene } from '../scene.ts';
import { callLines } from './call-lines.ts';
import { createRowView, type RowView } from './row-view.ts';

/** Rows are also drawn this far above and below the screen, so that scrolling finds them there. */
const beyondPixels = 200;
/** With more columns, only those of lost nodes have an element. */
const linesMax = 40;

/** The rows on the screen. */
export interface Picture {
  readonly root: HTMLElement;
  readonly drawn: readonly {
    readonly row: PlannedRow;
    readonly root: HTMLElement;
    readonly placed: RowView['placed'];
  }[];
  /** Draws what is on the screen. Returns true if a box has another height than planned. */
  draw(scene: Scene, screen: Span): boolean;
  boxHeight(appId: string): number;
  /** Where the actions of an app's box are, from the box's top. Undefined until the box is drawn. */
  actionsOfBox(appId: string): Span | undefined;
  /** Opens the menu in an app's box. */
  openMenu(app: App): void;
  /** The element of a cell. Its row must be drawn. */
  spot(appId: string, column: number): HTMLElement | undefined;
}

/** Makes the picture. Rows keep their elements while they are on the screen. */
export function createPicture(): Picture {
  const lines = element('div', { class: 'columns', 'aria-hidden': 'true' });
  const calls = svg('svg', { class: 'calls', 'aria-hidden': 'true' });
  const packet = createPacketLine();
  const root = element('div', { class: 'rows', role: 'rowgroup' }, lines, packet.root, calls);
  const rows = new Map<string, RowView>();
  const boxes = new Map<string, BoxView>();
  let drawn: Picture['drawn'] = [];
  let linesSeen = '';

  const drawLines = ({ plan, census }: Scene) => {
    const { columns } = plan.grid;
    const lost = columns.map(({ nodes }) => nodes.some(census.isSilent));
    const now = JSON.stringify([columns.map(({ x, nodes }) => [x, nodes.length]), lost, columns[0]?.width]);
    if (now === linesSeen) return;
    linesSeen = now;
    lines.replaceChildren(
      ...columns.flatMap(({ x, width, nodes }, index) => {
        if (columns.length > linesMax && lost[index] !== true) return [];
        const line = element('div', { class: lost[index] === true ? 'column lost' : 'column' });
        line.classList.toggle('no-node', nodes.length === 0);
        return setPixels(line, { left: x, width });
      }),
    );
  };
  return {
    root,
    get drawn() {
      return drawn;
    },
    openMenu: ({ id }) => boxes.get(id)?.root.querySelector<HTMLElement>('[aria-haspopup=menu]')?.click(),
    boxHeight: (appId) => boxes.get(appId)?.height ?? 0,
    actionsOfBox: (appId) => boxes.get(appId)?.actions,
    spot: (appId, column) => rows.get(appId)?.spot(column),
    draw(scene, { top, height }) {
      // Above the stops of a packet, the grid is as high as its rows.
      root.style.height = `${scene.packet ? scene.plan.height + 2 : scrollHeightOf(scene.plan, height)}px`;
      drawLines(scene);
      calls.replaceChildren(...callLines(scene.calls, scene));
      packet.draw(scene);
      const planned = rowsBetween(scene.plan, top - beyondPixels, top + height + beyondPixels);
      const left = new Map(rows);
      let hasChanged = false;
      let previous: Element = calls;
      const place = (part: HTMLElement) => {
        if (previous.nextSibling !== part) previous.after(part);
        previous = part;
      };
      drawn = planned.map((row) => {
        const { id } = row.app;
        let view = rows.get(id);
        if (view === undefined) rows.set(id, (view = createRowView()));
        left.delete(id);
        place(view.root);
        view.update(row, scene.plan.rows.indexOf(row), scene);
        const pod = scene.open.get(id);
        if (pod !== undefined) {
          let box = boxes.get(id);
          if (box === undefined) boxes.set(id, (box = createBoxView()));
          place(box.root);
          if (box.update(row, view.placed, pod, scene)) hasChanged = true;
        }
        return { row, root: view.root, placed: view.placed };
      });
      for (const [id, view] of left) {
        // The focus stays where it is, also while its row is scrolled away.
        if (view.root.contains(document.activeElement) && scene.plan.rows.some(({ app }) => app.id === id)) continue;
        view.root.remove();
        rows.delete(id);
      }
      for (const [id, box] of boxes) {
        if (scene.open.has(id) && scene.plan.rows.some(({ app }) => app.id === id)) {
          if (!rows.has(id)) box.root.remove();
          continue;
        }
        box.root.remove();
        boxes.delete(id);
        hasChanged = true;
      }
      return hasChanged;
    },
  };
}
