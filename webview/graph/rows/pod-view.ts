import {
  type App,
  colourInName,
  faceOfPod,
  type Level,
  type PlacedPod,
  type PodItem,
} from '../../../src/editor/graph/index.ts';
import { element, setPixels } from '../../shared/dom.ts';
import { textWidth } from '../../shared/text-width.ts';
import { closePodContent } from '../close/pod-content.ts';
import { containersText, describePod, podDetailsText } from '../close/pod-words.ts';
import { objectKey } from '../object-key.ts';
import type { Scene } from '../scene.ts';
import { shortName } from '../state-words.ts';
import { type PodCard, podCardOf, podCardText } from './pod-card.ts';
import { isolationText } from './policy-text.ts';
import { textGap } from './row-text.ts';

/** In narrower cards, the state stands below the disc too, so that it is not cut off. */
const slimMax = 128;
/** What a card's border, padding and disc take from its width. */
const cardMargins = 30;
const chipMargins = 30;
const slimMargins = 13;
/** What a chip's disc takes. */
const discWidth = 13;
/** The letters of a long STATUS move at most this much closer together. */
const squeezePxMax = 0.5;
/** In a smaller mark there is no room for a cross. */
const shapeMin = 11;

/** One pod on the screen. */
export interface PodView {
  readonly root: HTMLElement;
  update(placed: PlacedPod, app: App, level: Level, isOpen: boolean, scene: Scene): void;
}

/** Makes the element of a pod. It is only for eyes and pointers; the row's cells speak for it. */
export function createPodView(uid: string): PodView {
  const root = element('div', { 'aria-hidden': 'true', 'data-pod': uid });
  let seen = '';
  return {
    root,
    update(placed, app, level, isOpen, scene) {
      const { pod, x, y, width, height, isOld, isNew, workload } = placed;
      const { item } = pod;
      const card = podCardOf(pod, scene);
      const { look, fillPercent } = card;
      const words = level === 'close' ? describePod(item) : undefined;
      const mark = scene.marks.get(objectKey(item));
      const isLit = scene.lit.has(objectKey(item));
      const isolation = isolationText(scene.census.policiesOf(item));
      const containers = words && !faceOfPod(pod, width).isBrief ? '' : containersText(item);
      const colour =
        level === 'mark' ? undefined : (colourInName(item.name) ?? (workload && scene.colourOf(app, workload)));
      const now =
        [
          look,
          podCardText(card),
          item.name,
          x,
          y,
          width,
          height,
          isOld,
          level,
          isOpen,
          mark,
          isLit,
          isolation,
          containers,
          colour,
        ].join('|') + (words ? JSON.stringify([words, isNew]) : '');
      if (now === seen) return;
      seen = now;
      root.className = `pod ${level} ${look}${isOld ? ' old' : ''}${card.isFaulty ? ' faulty' : ''}${isOpen ? ' open' : ''}${isLit ? ' lit' : ''}`;
      const isSlim = level === 'card' && (width < slimMax || textWidth(card.status, 'note') > width - cardMargins);
      root.classList.toggle('slim', isSlim);
      root.classList.toggle('placeholder', card.isPlaceholder);
      if (colour !== undefined) root.classList.add(`colour-${colour}`);
      root.style.transform = `translate(${x}px, ${y}px)`;
      setPixels(root, { width, height });
      root.classList.toggle('measured', fillPercent !== undefined && level !== 'mark');
      root.style.setProperty('--fill', `${fillPercent ?? 0}%`);
      const facts = [item.name, card.note, containers, isolation, words ? podDetailsText(words) : ''];
      root.title = `${facts.filter((text) => text !== '').join(' · ')}\n${card.meaning}`.trimEnd();
      const hasShape = level !== 'mark' || (look === 'broken' && width >= shapeMin);
      const children: Node[] = hasShape && !words ? [element('i', {})] : [];
      if (words) children.push(...closePodContent(placed, words, card, isolation !== ''));
      else if (level !== 'mark') {
        children.push(level === 'card' ? cardContent(item, card, width) : chipContent(item, card, width));
        if (isolation !== '') children.push(element('span', { class: 'shield' }));
      }
      root.classList.toggle('several', containers !== '');
      if (containers !== '' && level !== 'mark' && card.ready === '')
        children.push(element('span', { class: 'container-count' }, containers));
      if (mark !== undefined) children.push(element('span', { class: 'number' }, String(mark)));
      root.replaceChildren(...children);
    },
  };
}

const span = (look: string, text: string): HTMLElement | false => text !== '' && element('span', { class: look }, text);

/** How much closer the letters of a STATUS must stand to fit a room, in pixels. Negative if it fits. */
const squeezePxOf = (status: string, room: number): number => (textWidth(status, 'note') - room) / status.length;

/** A STATUS such as `CreateContainerConfigError` is set tighter before it is cut. */
function statusIn(look: string, status: string, room: number): HTMLElement {
  const word = element('span', { class: look }, status);
  const px = squeezePxOf(status, room);
  if (px > 0) word.style.letterSpacing = `${-Math.min(squeezePxMax, px)}px`;
  return word;
}

/** True if a pod's name and some small texts fit into one line. */
const fitBesideName = (name: string, texts: readonly string[], room: number): boolean =>
  texts.reduce((sum, text) => sum + textGap + textWidth(text, 'note'), textWidth(name, 'name')) <= room;

/** The name and READY, and below them STATUS with a note. A note that needs the whole line sends STATUS up. */
function cardContent(item: PodItem, { look, ready, status, note }: PodCard, width: number): HTMLElement {
  const name = shortName(item);
  const room = width - cardMargins;
  const claim = look === 'ready' && note === '' ? ownClaimOf(item) : undefined;
  const remark = claim ?? note;
  const fitsBelow = remark === '' || fitBesideName('', [status, remark], room - (claim ? 12 : 0));
  const isUp = !fitsBelow && fitBesideName(name, [status, ready], room) && textWidth(remark, 'note') <= room;
  return element(
    'span',
    { class: 't' },
    element(
      'span',
      { class: 'name-line' },
      span('name', name),
      isUp && span('k status', status),
      span('k ready-count', ready),
    ),
    element(
      'small',
      {},
      !isUp && statusIn('status', status, width - slimMargins),
      (fitsBelow || isUp) && span(claim ? 'note claim' : 'note', remark),
    ),
  );
}

/** STATUS and READY stand beside the name if they fit. The STATUS of a pod in trouble goes before its name and disc. */
function chipContent(item: PodItem, { look, ready, status }: PodCard, width: number): HTMLElement {
  const name = shortName(item);
  const count = span('k ready-count', ready);
  const line = (...parts: readonly (HTMLElement | false)[]) => element('span', { class: 't name-line' }, ...parts);
  if (look === 'ready')
    return line(span('name', name), element('span', { class: 'if-room' }, span('k status', status), count));

  const room = width - chipMargins;
  const besideName = room - textWidth(name, 'name') - textGap;
  const hasName = squeezePxOf(status, besideName) <= squeezePxMax;
  const hasDisc = squeezePxOf(status, room) <= squeezePxMax;
  const word = statusIn(
    hasDisc ? 'k status' : 'k status alone',
    status,
    hasName ? besideName : room + (hasDisc ? 0 : discWidth),
  );
  return line(hasName && span('name', name), word, element('span', { class: 'if-room' }, count));
}

/** The first claim that a StatefulSet has made for this pod alone. */
function ownClaimOf({ name, owner, uses }: PodItem): string | undefined {
  if (owner?.kind !== 'StatefulSet') return undefined;
  return uses?.find(([kind, used]) => kind === 'PersistentVolumeClaim' && used.endsWith(`-${name}`))?.[1];
}
