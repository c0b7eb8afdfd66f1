import { colourInName, faceOfPod, type Level, type PlacedPod, type PodItem } from '../../../src/editor/graph/index.ts';
import { element, setPixels } from '../../shared/dom.ts';
import { closePodContent } from '../close/pod-content.ts';
import { containersText, describePod, podDetailsText } from '../close/pod-words.ts';
import { objectKey } from '../object-key.ts';
import type { Scene } from '../scene.ts';
import { shortName } from '../state-words.ts';
import { type PodCard, podCardOf, podCardText } from './pod-card.ts';
import { isolationText } from './policy-text.ts';

/** In narrower cards, the state stands below the disc too, so that it is not cut off. */
const slimMax = 128;
/** In a smaller mark there is no room for a cross. */
const shapeMin = 11;

/** One pod on the screen. */
export interface PodView {
  readonly root: HTMLElement;
  update(placed: PlacedPod, level: Level, isOpen: boolean, scene: Scene): void;
}

/** Makes the element of a pod. It is only for eyes and pointers; the row's cells speak for it. */
export function createPodView(uid: string): PodView {
  const root = element('div', { 'aria-hidden': 'true', 'data-pod': uid });
  let seen = '';
  return {
    root,
    update(placed, level, isOpen, scene) {
      const { pod, x, y, width, height, isOld, isNew } = placed;
      const { item } = pod;
      const card = podCardOf(pod, scene);
      const { look, fillPercent } = card;
      const words = level === 'close' ? describePod(item, scene) : undefined;
      const mark = scene.marks.get(objectKey(item));
      const isLit = scene.lit.has(objectKey(item));
      const isolation = isolationText(scene.census.policiesOf(item));
      const containers = words && !faceOfPod(pod, width).isBrief ? '' : containersText(item, scene);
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
        ].join('|') + (words ? JSON.stringify([words, isNew]) : '');
      if (now === seen) return;
      seen = now;
      root.className = `pod ${level} ${look}${isOld ? ' old' : ''}${card.isFaulty ? ' faulty' : ''}${isOpen ? ' open' : ''}${isLit ? ' lit' : ''}${level === 'card' && width < slimMax ? ' slim' : ''}`;
      root.classList.toggle('placeholder', card.isPlaceholder);
      const colour = level === 'mark' ? undefined : colourInName(item.name);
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
        children.push(level === 'card' ? cardContent(item, card) : chipContent(item, card));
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

/** The name and READY, and below them STATUS with a note. */
function cardContent(item: PodItem, { look, ready, status, note }: PodCard): HTMLElement {
  const claim = look === 'ready' && note === '' ? ownClaimOf(item) : undefined;
  return element(
    'span',
    { class: 't' },
    element('span', { class: 'name-line' }, span('name', shortName(item)), span('k ready-count', ready)),
    element('small', {}, span('status', status), span(claim ? 'note claim' : 'note', claim ?? note)),
  );
}

/** STATUS and READY stand beside the name if they fit. The STATUS of a pod in trouble is cut, but stays. */
function chipContent(item: PodItem, { look, ready, status }: PodCard): HTMLElement {
  const word = span('k status', status);
  const more = element('span', { class: 'if-room' }, look === 'ready' && word, span('k ready-count', ready));
  return element('span', { class: 't name-line' }, span('name', shortName(item)), look !== 'ready' && word, more);
}

/** The first claim that a StatefulSet has made for this pod alone. */
function ownClaimOf({ name, owner, uses }: PodItem): string | undefined {
  if (owner?.kind !== 'StatefulSet') return undefined;
  return uses?.find(([kind, used]) => kind === 'PersistentVolumeClaim' && used.endsWith(`-${name}`))?.[1];
}
