import {
  type App,
  type AppSet,
  type ContainerState,
  type Fact,
  isFactHidden,
  type PlacedPod,
  type PodItem,
} from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import type { Scene } from '../scene.ts';
import { numberText, withShortHash } from '../state-words.ts';
import { containerStateWord } from '../status-meaning.ts';

/** What the close level says of a pod. A hidden fact is `?` or empty, so the picture and its spoken form agree. */
export interface PodWords {
  readonly labels: string;
  readonly ip: string;
  readonly restarts: string;
  readonly containers: readonly ContainerWords[];
  readonly volumes: readonly Readonly<Record<'type' | 'text', string>>[];
}

interface ContainerWords extends Readonly<Record<'name' | 'image' | 'port' | 'stateWord', string>> {
  /** Undefined in an exercise, because `kubectl get` does not say which container fails. */
  readonly state: ContainerState | undefined;
}

/** Controllers add these labels. */
const generatedLabel = /\/(?!name$)|-(hash|uid|generation)$|^job-name$/;

/** True if the open step or an exercise in this namespace hides a fact. */
export const isHidden = (fact: Fact, namespace: string | undefined, { hiddenFacts, reasons }: Scene): boolean =>
  isFactHidden(fact, namespace, hiddenFacts, reasons.quiet);

/** Labels as a selector is written: `app=shop,tier=web`. */
const labelPairsText = (pairs: readonly (readonly string[])[]): string => pairs.map((pair) => pair.join('=')).join(',');

/** `old` or `new` during a rollout, and otherwise ''. */
export const versionText = ({ isOld, isNew }: PlacedPod): string =>
  isOld ? translate('old') : isNew ? translate('new') : '';

/** `2 containers`, or '' for a pod with one. While a step asks for the number, it only says that there are several. */
export function containersText({ containerCount, namespace }: PodItem, scene: Scene): string {
  if (containerCount === undefined) return '';
  return isHidden('containers', namespace, scene)
    ? translate('multi-container')
    : translate('{0} containers', containerCount);
}

/** The revisions that have pods: `revision 3`, or `revision 2 → 3` during a rollout. '' unless it is a Deployment. */
export function revisionText(sets: readonly AppSet[], { hiddenFacts }: Scene): string {
  const numbers = sets.flatMap(({ pods, revisionNumber }) => (pods.count > 0 && revisionNumber) || []).reverse();
  return numbers.length === 0 || hiddenFacts.includes('revision') ? '' : translate('revision {0}', numbers.join(' → '));
}

/** Puts a pod's details into words. */
export function describePod({ details, namespace, restarts, labels }: PodItem, scene: Scene): PodWords {
  const told = (fact: Fact, text: string, instead = ''): string => (isHidden(fact, namespace, scene) ? instead : text);
  const { ip = '', containers = [], volumes = [] } = details ?? {};
  const isQuiet = scene.reasons.quiet.includes(namespace ?? '');
  return {
    labels: told('labels', labelPairsText(Object.entries(labels).filter(([key]) => !generatedLabel.test(key)))),
    ip: ip === '' ? translate('no IP yet') : told('address', ip, 'IP ?'),
    restarts: told('restarts', restarts === 1 ? translate('1 restart') : translate('{0} restarts', restarts)),
    containers: containers.map(({ name, image, port, role, state }) => ({
      name: role === undefined ? name : `${role}: ${name}`,
      image: told('image', withShortHash(image), translate('image hidden')),
      port: port === undefined ? '' : told('port', translate('port {0}', port)),
      state: isQuiet ? undefined : state,
      stateWord: isQuiet ? '' : containerStateWord(state),
    })),
    volumes: volumes.map(({ type, name, mountPath }) => ({
      type: told('volumes', type),
      text: told('volumes', mountPath === '' ? name : `${name} → ${mountPath}`, translate('volume hidden')),
    })),
  };
}

/** The same in one line, for the tooltip and for screen readers. */
export function podDetailsText({ ip, restarts, labels, containers, volumes }: PodWords): string {
  return [
    ip,
    restarts,
    labels,
    ...containers.flatMap(({ name, stateWord, image, port }) => [
      `${translate('container')} ${name}`,
      stateWord,
      image,
      port,
    ]),
    ...volumes.map(({ type, text }) => `${type} ${text}`.trim()),
  ]
    .filter((text) => text !== '')
    .join(', ');
}

/**
 * `52% · 21 connections`: a pod's part of what Services have sent to the app's present pods. '' before its first one,
 * because the lab does not count what came another way, or before the graph was opened.
 */
export function shareText(pod: PodItem, { sets }: App, scene: Scene): string {
  const { traffic } = scene.census;
  const all = sets
    .flatMap(({ pods }) => [...pods.cells.values()].flatMap(({ slots }) => slots))
    .reduce((sum, each) => sum + (each === undefined || each.isDeleted ? 0 : traffic.requestsTo(each.item)), 0);
  const count = traffic.requestsTo(pod);
  if (count === 0 || isHidden('share', pod.namespace, scene)) return '';
  const connections = count === 1 ? translate('1 connection') : translate('{0} connections', numberText(count));
  return `${Math.max(1, Math.round((100 * count) / all))}% · ${connections}`;
}
