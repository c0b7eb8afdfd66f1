import { h, render } from 'preact';
import { type PlacedPod, type PlannedRow, boxYOf, type Span } from '../../../src/editor/graph/index.ts';
import { button, element } from '../../shared/dom.ts';
import { translate } from '../../shared/translate.ts';
import { opensChoices } from '../break-menu.ts';
import { aboutNode } from '../nodes/node-box.ts';
import type { Scene } from '../scene.ts';
import { type BoxButton, type BoxContent, boxContent, workloadOfBox } from './box-content.ts';
import { EventList } from './workload-events.tsx';

/** The box below a row's pods. It pushes the rows below down, and covers nothing. */
export interface BoxView {
  readonly root: HTMLElement;
  /** Its height for the given width, in pixels. Known after the first update. */
  readonly height: number;
  /** Where its buttons and links are, from its top. Known after the first update. */
  readonly actions: Span;
  /** Returns true if the height has changed. */
  update(row: PlannedRow, placed: readonly PlacedPod[], about: string, scene: Scene): boolean;
}

/** Makes an empty box. The grid handles a click on its close button. */
export function createBoxView(): BoxView {
  const notch = element('div', { class: 'notch' });
  const words = element('div', { class: 'words' });
  const actions = element('div', { class: 'actions' });
  const close = element(
    'button',
    { class: 'close-box', title: translate('Close'), 'aria-label': translate('Close') },
    '✕',
  );
  // Below the buttons, which must not move under the pointer when an event comes.
  const eventList = element('div', { class: 'event-list' });
  const parts = [notch, words, actions, eventList, close];
  const inner = element('div', { class: 'box', role: 'gridcell', 'aria-colindex': '1' }, ...parts);
  const root = element('div', { class: 'box-row', role: 'row' }, inner);
  let height = 0;
  let actionsSpan: Span = { top: 0, height: 0 };
  let seen = '';
  let seenEvents = '';
  return {
    root,
    get height() {
      return height;
    },
    get actions() {
      return actionsSpan;
    },
    update(row, placed, about, scene) {
      const { grid } = scene.plan;
      const own = placed.find(({ pod }) => pod.item.uid === about);
      const place = own ?? placeOf(about, scene);
      const isHealthyNode = row.app.kind === 'Node' && scene.reasons.ofOwnRow(row.app) === undefined;
      const content = isHealthyNode ? aboutNode(row.app, scene) : boxContent(row.app, about, scene);
      const width = grid.width - grid.textX - 12;
      root.dataset['boxOf'] = row.app.id;
      root.className = `box-row colour-${scene.colourOf(row.app)}`;
      root.style.transform = `translate(${grid.textX}px, ${row.top + boxYOf(row.shape, grid)}px)`;
      inner.style.width = `${width}px`;
      notch.hidden = place === undefined || (own !== undefined && hasPodBelow(own, placed));
      if (place !== undefined)
        notch.style.left = `${place.x - grid.textX + Math.max(-4, Math.min(9, place.width / 2 - 5))}px`;
      const now = JSON.stringify([content, width, scene.can]);
      const workload = workloadOfBox(row.app, scene);
      const events = (workload && scene.events?.of(workload)) ?? [];
      const nowEvents = JSON.stringify(events);
      if (now === seen && nowEvents === seenEvents) return false;
      if (now !== seen) {
        content.shown?.();
        fill(inner, words, actions, content, scene);
      }
      render(h(EventList, { events }), eventList);
      seen = now;
      seenEvents = nowEvents;
      const before = height;
      height = inner.offsetHeight;
      actionsSpan = { top: actions.offsetTop, height: actions.offsetHeight };
      return height !== before;
    },
  };
}

/** A box that stands outside of the grid. */
export function createPlainBox(content: BoxContent, post: Scene['post']): HTMLElement {
  const words = element('div', { class: 'words' });
  const actions = element('div', { class: 'actions' });
  const box = element('div', {}, words, actions);
  fill(box, words, actions, content, { can: { change: true, break: false, hurry: false }, post });
  return box;
}

/** The notch would seem to point at that pod. */
const hasPodBelow = (own: PlacedPod, placed: readonly PlacedPod[]): boolean =>
  placed.some(({ x, y, width }) => y > own.y && x < own.x + own.width && own.x < x + width);

/** In a row of cells, a pod stands somewhere in its node's column. */
function placeOf(podUid: string, { census, plan }: Scene): { readonly x: number; readonly width: number } | undefined {
  const node = census.podOf(podUid)?.item.node;
  return node === undefined ? undefined : plan.grid.columns.find(({ nodes }) => nodes.includes(node));
}

function fill(
  box: HTMLElement,
  words: HTMLElement,
  actions: HTMLElement,
  { tone, bold, text, proofs, facts = [], buttons, hasMain, links }: BoxContent,
  scene: Pick<Scene, 'can' | 'post'>,
): void {
  const focused = [...actions.children].indexOf(document.activeElement as Element);
  box.className = `box ${tone}`;
  const lines = proofs.map(({ label, parts }) => {
    const code = parts.map((part) => (part.isWrong === true ? element('mark', {}, part.text) : part.text));
    return element('div', { class: 'proof' }, element('span', {}, label), element('code', {}, ...code));
  });
  words.replaceChildren(
    element('p', {}, element('b', {}, bold), text !== '' && ` ${text}`),
    ...lines,
    ...facts.map((fact) => element('div', { class: 'fact' }, fact)),
  );
  actions.replaceChildren(
    ...buttons.map((each, index) =>
      buttonOf(each, hasMain && index === 0 ? 'action primary' : 'action secondary', scene),
    ),
    ...links.map((link) => buttonOf(link, 'link', scene)),
  );
  if (focused >= 0) (actions.children[focused] as HTMLElement | undefined)?.focus();
}

function buttonOf(
  { text, changes, isRunning, choicesOf, run }: BoxButton,
  look: string,
  { can, post }: Pick<Scene, 'can' | 'post'>,
): HTMLElement {
  const made = button(look, text, isRunning ? () => undefined : run, { disabled: changes && !can.change });
  if (isRunning) {
    made.prepend(element('i', { class: 'running' }));
    made.setAttribute('aria-busy', 'true');
    made.setAttribute('aria-disabled', 'true'); // unlike a disabled button, it keeps the focus
  }
  if (choicesOf !== undefined) opensChoices(made, choicesOf, post);
  return made;
}
