import {
  colourInName,
  cpuOf,
  faceOfPod,
  type Level,
  type PlacedPod,
  type PodItem,
  type PodLook,
} from '../../../src/editor/graph/index.ts';
import type { GraphReason } from '../../../src/editor/protocol/index.ts';
import { element, setPixels } from '../../shared/dom.ts';
import { closePodContent } from '../close/pod-content.ts';
import { containersText, describePod, podDetailsText } from '../close/pod-words.ts';
import { objectKey } from '../object-key.ts';
import type { Scene } from '../scene.ts';
import { faultWord, shortName, stateWord } from '../state-words.ts';
import { failuresOf, failureText } from './failure-text.ts';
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
      const reason = scene.reasons.ofPod(item);
      const own = scene.census.lookOf(pod);
      const look = reason === undefined ? own : lookWith(reason.health, own);
      const fault = scene.census.faultOf(item);
      const isThere = look !== 'ending' && look !== 'lost' && look !== 'deleted';
      const cause = !isThere ? undefined : fault !== undefined ? faultWord(fault) : reason?.short;
      const cpu = look === 'ready' && cause === undefined ? cpuOf(item, scene.cpu) : undefined;
      const failure = level === 'close' && look === 'ready' ? directFailureOf(item, scene) : undefined;
      const words = level === 'close' ? describePod(item, scene) : undefined;
      const word = cause ?? failure ?? cpu?.text ?? stateWord(look, item);
      const mark = scene.marks.get(objectKey(item));
      const isLit = scene.lit.has(objectKey(item));
      const isolation = isolationText(scene.census.policiesOf(item));
      const containers = words && !faceOfPod(pod, width).isBrief ? '' : containersText(item, scene);
      const now =
        [look, word, item.name, x, y, width, height, isOld, level, isOpen, mark, isLit, isolation, containers].join(
          '|',
        ) + (words ? JSON.stringify([words, isNew]) : '');
      if (now === seen) return;
      seen = now;
      root.className = `pod ${level} ${look}${isOld ? ' old' : ''}${(fault ?? failure) === undefined ? '' : ' faulty'}${isOpen ? ' open' : ''}${isLit ? ' lit' : ''}${level === 'card' && width < slimMax ? ' slim' : ''}`;
      root.classList.toggle('placeholder', look === 'ready' && reason?.id === 'placeholder');
      const colour = level === 'mark' ? undefined : colourInName(item.name);
      if (colour !== undefined) root.classList.add(`colour-${colour}`);
      root.style.transform = `translate(${x}px, ${y}px)`;
      setPixels(root, { width, height });
      root.classList.toggle('measured', cpu !== undefined && level !== 'mark');
      root.style.setProperty('--fill', `${cpu?.fillPercent ?? 0}%`);
      root.title = [item.name, word, containers, isolation, words ? podDetailsText(words) : '']
        .filter((text) => text !== '')
        .join(' · ');
      const hasShape = level !== 'mark' || (look === 'broken' && width >= shapeMin);
      const children: Node[] = hasShape && !words ? [element('i', {})] : [];
      if (words) children.push(...closePodContent(placed, words, word, isolation !== ''));
      else if (level !== 'mark') {
        const name = element('span', { class: 'name' }, shortName(item));
        const claim = look === 'ready' && (cause ?? cpu) === undefined ? ownClaimOf(item) : undefined;
        const below = claim === undefined ? element('small', {}, word) : element('small', { class: 'claim' }, claim);
        children.push(element('span', { class: 't' }, name, level === 'card' && below));
        if (isolation !== '') children.push(element('span', { class: 'shield' }));
      }
      root.classList.toggle('several', containers !== '');
      if (containers !== '' && level !== 'mark')
        children.push(element('span', { class: 'container-count' }, containers));
      if (mark !== undefined) children.push(element('span', { class: 'number' }, String(mark)));
      root.replaceChildren(...children);
    },
  };
}

/** How the calls to a pod's own address fail. No Service's line can show that. */
function directFailureOf(item: PodItem, scene: Scene): string | undefined {
  const app = scene.census.appOf(item);
  const calls = app ? failuresOf(app, scene).filter(({ pod, service }) => pod === item.name && service === '') : [];
  return failureText(calls) || undefined;
}

/** The first claim that a StatefulSet has made for this pod alone. */
function ownClaimOf({ name, owner, uses }: PodItem): string | undefined {
  if (owner?.kind !== 'StatefulSet') return undefined;
  return uses?.find((used) => used.startsWith('PersistentVolumeClaim ') && used.endsWith(`-${name}`))?.split(' ')[1];
}

/** A reason knows more than the pod's own state. */
function lookWith(health: GraphReason['health'], own: PodLook): PodLook {
  if (health === 'none' || own === 'lost' || own === 'ending' || own === 'deleted') return own;
  return health === 'error' ? 'broken' : own === 'starting' ? 'notReady' : own;
}
