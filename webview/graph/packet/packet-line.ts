import { placePacket } from '../../../src/editor/graph/index.ts';
import { element, svg } from '../../shared/dom.ts';
import { translate } from '../../shared/translate.ts';
import type { Scene } from '../scene.ts';
import { laneHeight } from './packet-styles.ts';

/** The middle of the lane between the heads of the nodes and the first row. */
const laneY = -laneHeight / 2;

/** The height that the rows have between the lane and the list of stops. The style sheet limits the grid's share. */
export function roomAbovePacket(grid: HTMLElement, heads: HTMLElement): number {
  const share = Number.parseFloat(getComputedStyle(grid).maxHeight) / 100;
  return window.innerHeight * share - heads.offsetHeight - laneHeight;
}

/** Makes the line of a packet, which lies over the rows. It is only for eyes: the list of stops speaks for it. */
export function createPacketLine(): { readonly root: HTMLElement; draw(scene: Scene): void } {
  const line = svg('svg');
  const marks = element('div', {});
  const packet = element('div', { class: 'parcel' });
  const label = element('div', { class: 'lane k' });
  const root = element(
    'div',
    { class: 'packet-line', 'aria-hidden': 'true', hidden: true },
    label,
    line,
    packet,
    marks,
  );
  /** The stop that was last scrolled into view. */
  let revealed: Scene['packet'];
  return {
    root,
    draw({ packet: shown, plan }) {
      root.hidden = shown === undefined;
      if (shown === undefined) return;
      const { points, stops } = placePacket(shown.way, plan, laneY);
      const path = `M${points.map(([x, y]) => `${x} ${y}`).join('L')}`;
      label.textContent = plan.grid.isWide ? translate('The network of the nodes') : '';
      label.style.left = `${plan.grid.textX}px`;
      line.replaceChildren(svg('path', { d: path }));
      packet.style.offsetPath = `path("${path}")`;
      packet.style.offsetDistance = `${stops[shown.stop]?.distance ?? 0}px`;
      marks.replaceChildren(
        ...stops.map(({ x, y }, index) => {
          const mark = stopMark(index, stops.length, shown.way.hasArrived);
          mark.style.translate = `${x}px ${y}px`;
          return mark;
        }),
      );
      // The rows get their height later in this frame.
      if (shown !== revealed)
        requestAnimationFrame(() => marks.children[shown.stop]?.scrollIntoView({ block: 'nearest' }));
      revealed = shown;
    },
  };
}

/** The number of a stop. Where a packet is stopped, it is a cross. */
export function stopMark(index: number, count: number, hasArrived: boolean): HTMLElement {
  const isStopped = index === count - 1 && !hasArrived;
  return element(
    'span',
    { class: isStopped ? 'hop-mark stopped' : 'hop-mark', 'aria-hidden': 'true' },
    isStopped ? '✕' : String(index + 1),
  );
}
