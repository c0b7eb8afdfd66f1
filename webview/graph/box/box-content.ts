import {
  type App,
  type GraphItem,
  isKind,
  isWorkload,
  lineToPod,
  makerOf,
  type Pod,
  type PodLine,
  type ServiceItem,
  settingsAndClaimsOf,
} from '../../../src/editor/graph/index.ts';
import { mayServePages, memberOf, type ProofPart } from '../../../src/why/index.ts';
import { type GraphAction, type GraphReason, menuWords, type ObjectRef } from '../../../src/editor/protocol/index.ts';
import { isOtherCluster } from '../../shared/cluster-state.ts';
import { translate } from '../../shared/translate.ts';
import { offersCloseUp } from '../close/close-up.ts';
import { kindLinks, lessonLinks } from '../lesson-links.ts';
import { podRef } from '../object-key.ts';
import { workloadProgressTexts } from '../rows/shared-row-text.ts';
import type { Scene } from '../scene.ts';
import { countText, mayHaveLog, stateWord, taskOf } from '../state-words.ts';
import { browserButton, changeButtons, historyLinks } from './workload-actions.ts';

/** A button of a box. It changes something, or opens something to read, or opens a menu. */
export interface BoxButton {
  /** It opens a lesson. */
  readonly isLesson?: true;
  readonly text: string;
  readonly changes?: true;
  /** The button was pressed, and what it does has not ended yet. */
  readonly isRunning?: true;
  /** The button opens the menu of what can be broken about this object. */
  readonly choicesOf?: ObjectRef;
  run(): void;
}

/** What the box below a row's pods says: one sentence, its proof, and the ways out. */
export interface BoxContent {
  readonly tone: 'error' | 'warning' | 'calm';
  readonly bold: string;
  readonly text: string;
  readonly proofs: readonly { readonly label: string; readonly parts: readonly ProofPart[] }[];
  /** What the lab has seen, one line each. */
  readonly facts?: readonly string[] | undefined;
  readonly buttons: readonly BoxButton[];
  /** True if the first button is the way out. */
  readonly hasMain: boolean;
  readonly links: readonly BoxButton[];
  /** Call this when the user sees the box. */
  readonly shown?: () => void;
}

/** The content of the box that is open in an app's row. about: the uid of a pod, the key of a reason, or ''. */
export function boxContent(app: App, about: string, scene: Scene): BoxContent {
  const pod = scene.census.podOf(about);
  if (pod === undefined) {
    const reason = scene.reasons.ofRow(app, about);
    const content = reason === undefined ? aboutApp(app, scene) : withWayBack(ofReason(reason, scene), app, scene);
    return withImage(content, workloadOfBox(app, scene), app.workloads.length > 1);
  }
  const look = scene.census.lookOf(pod);
  const isThere = look !== 'lost' && look !== 'ending' && look !== 'deleted';
  const reason = scene.reasons.ofPod(pod.item) ?? (look === 'ready' ? undefined : scene.reasons.ofApp(app));
  const isShown = isThere || (look === 'ending' && reason?.class === 'stop-wait');
  return reason !== undefined && isShown ? ofReason(reason, scene) : aboutPod(app, pod, scene);
}

/** The first workload of an app, if the app's own box is open. That box has the workload's image and events. */
export function workloadOfBox({ id, workloads }: App, { open, census }: Scene): GraphItem | undefined {
  return open.get(id) === '' ? census.ofUid(workloads[0]?.uid)?.item : undefined;
}

/** Adds the images of a workload or a pod, unless the box quotes them already. isNamed: it is one of several. */
export function withImage(content: BoxContent, item: GraphItem | undefined, isNamed = false): BoxContent {
  const image = isWorkload(item) || isKind(item, 'Pod') ? item.image : undefined;
  const isQuoted = content.proofs.some(({ parts }) => parts.map(({ text }) => text).join('') === image);
  if (!image || isQuoted) return content;
  const label = isNamed ? `${translate('Image')} (${item?.name})` : translate('Image');
  return { ...content, proofs: [...content.proofs, code(label, image)] };
}

/** The card of a workload in trouble also leads to its history, because its last rollout may be the cause. */
function withWayBack(content: BoxContent, app: App, scene: Scene): BoxContent {
  const workload = workloadOfBox(app, scene);
  if (workload === undefined || app.workloads.length > 1) return content;
  const { apiVersion = '', kind, name, namespace = '' } = workload;
  return { ...content, links: [...content.links, ...historyLinks({ apiVersion, kind, name, namespace }, scene.post)] };
}

/** What a reason says, and its ways out. */
export function ofReason(reason: GraphReason, { post }: Pick<Scene, 'post'>): BoxContent {
  const { id, object, proof, lesson } = reason;
  const buttons = reason.fixes.map((text, fix) => ({
    text,
    changes: true as const,
    ...(fix === reason.running ? { isRunning: true as const } : {}),
    run: () => post({ type: 'fix', reason: id, object, fix }),
  }));
  const more = reason.isRefused !== true && describe(object, post);
  return {
    tone: reason.health === 'none' ? 'calm' : reason.health,
    bold: reason.sentence,
    text: reason.more ?? '',
    proofs: proof === undefined ? [] : [proof],
    facts: reason.facts,
    buttons: buttons.slice(0, 2),
    hasMain: reason.health !== 'none',
    links: [
      ...buttons.slice(2),
      ...(more === false || reason.describeIndex !== undefined || reason.down !== undefined ? [] : [more]),
      ...lessonLinks(lesson, post),
    ],
    shown: () => post({ type: 'locate', reason: id, object }),
  };
}

const describe = (ref: ObjectRef, post: Scene['post']): BoxButton => ({
  text: translate('Describe'),
  run: () => post({ type: 'action', action: 'details', ref }),
});

const followPacket = (ref: ObjectRef, post: Scene['post']): BoxButton => ({
  text: translate('Follow a packet…'),
  changes: true,
  run: () => post({ type: 'askPacket', ref }),
});

const askWhy = (ref: ObjectRef, post: Scene['post']): BoxButton => ({
  text: translate('Not working?'),
  changes: true,
  run: () => post({ type: 'askWhy', ref }),
});

function closeUpLinks(app: App, scene: Scene): readonly BoxButton[] {
  const isOffered = scene.plan.rows.some((row) => row.app === app && offersCloseUp(row, scene));
  return isOffered ? [{ text: translate('Show up close'), run: () => scene.openCloseUp?.(app) }] : [];
}

const code = (label: string, text: string) => ({ label, parts: [{ text }] });

function aboutPod(app: App, pod: Pod, scene: Scene): BoxContent {
  const { item } = pod;
  const { labels, restarts } = item;
  const uses = settingsAndClaimsOf(item).map(([kind, name]) => `${kind} ${name}`);
  const look = scene.census.lookOf(pod);
  const message = look === 'lost' || look === 'deleted' ? undefined : item.message;
  const ref = podRef(item);
  const act = (text: string, action: GraphAction): BoxButton => ({
    text,
    ...(action === 'delete' ? { changes: true } : {}),
    run: () => scene.post({ type: 'action', action, ref }),
  });
  const isGone = look === 'deleted';
  const proofs = [
    ...(message === undefined ? [] : [code(translate('Kubernetes says'), message)]),
    ...(isGone || message !== undefined ? [] : [code(translate('Labels'), labelText(labels))]),
    ...(restarts === 0 ? [] : [code(translate('Restarts'), String(restarts))]),
    ...(uses.length === 0 || message !== undefined ? [] : [code(translate('Uses'), uses.join(', '))]),
  ];
  const runs = look === 'ready' || look === 'notReady';
  const buttons: readonly (BoxButton | false)[] = [
    ...(look === 'lost' ? nodeRepairs(item.node, scene) : []),
    mayHaveLog(item) && act(translate('Open log'), 'logs'),
    runs && act(translate('Shell'), 'shell'),
    act(translate('Delete'), 'delete'),
    scene.can.break &&
      look !== 'ending' && { text: translate('Break…'), changes: true, choicesOf: ref, run: () => undefined },
  ];
  const showRaft = () => scene.post({ type: 'begin', with: 'showRaft' });
  const links: readonly (BoxButton | false)[] = [
    memberOf(ref) !== undefined && { text: translate('Show etcd and Raft'), run: showRaft },
    runs && !isOtherCluster() && followPacket(ref, scene.post),
    describe(ref, scene.post),
    ...closeUpLinks(app, scene),
    ...kindLinks('Pod', scene.post),
  ];
  return {
    tone: look === 'broken' ? 'error' : look === 'notReady' || look === 'waiting' ? 'warning' : 'calm',
    ...sentencesOf(app, pod, scene),
    proofs: proofs.filter(({ parts }) => parts[0]?.text !== ''),
    buttons: isGone ? [] : buttons.filter((button) => button !== false),
    hasMain: false,
    links: isGone ? [] : links.filter((link) => link !== false),
  };
}

/** The buttons that bring an unreachable node back. */
function nodeRepairs(node: string | undefined, scene: Scene): readonly BoxButton[] {
  const row = scene.reasons.rowOfNode(node);
  const reason = row && scene.reasons.ofOwnRow(row);
  return reason === undefined
    ? []
    : ofReason(reason, scene).buttons.filter((_, index) => index !== reason.describeIndex);
}

function sentencesOf(app: App, pod: Pod, { census }: Scene): Pick<BoxContent, 'bold' | 'text'> {
  const { services } = app;
  const lineOf = (each: ServiceItem): PodLine | undefined => lineToPod(each, pod.item, app, census);
  const service = services.find((each) => lineOf(each) === 'sends') ?? services.find(lineOf);
  const { item } = pod;
  const { name, node = '' } = item;
  const look = census.lookOf(pod);

  switch (look) {
    case 'ready':
      return {
        bold: translate('{0} runs on {1}.', name, node),
        text:
          service === undefined ? translate('No Service selects it yet.') : servedText(service.name, lineOf(service)),
      };
    case 'lost':
      return {
        bold: translate('{0} is unreachable, so the status of {1} is unknown.', node, name),
        text: [
          translate('kubectl still shows its last state: {0}.', item.status),
          makerOf(item) === undefined
            ? translate('After 5 minutes, Kubernetes deletes it, and no controller replaces it.')
            : translate('After 5 minutes, Kubernetes replaces it.'),
        ].join(' '),
      };
    case 'ending':
      return {
        bold: translate('{0} was deleted and is terminating.', name),
        text:
          item.graceSeconds === undefined
            ? ''
            : translate('Its program gets up to {0} s to finish.', item.graceSeconds),
      };
    case 'deleted':
      return { bold: translate('{0} was deleted.', name), text: '' };
    case 'waiting':
      return { bold: translate('{0} is waiting to be scheduled to a node.', name), text: '' };
    case 'notReady':
      return {
        bold: translate('{0} is running but not ready.', name),
        text: service ? servedText(service.name, lineOf(service)) : '',
      };
    case 'starting':
      return { bold: translate('{0} is starting on {1}.', name, node), text: item.status };
    case 'done':
      return { bold: translate('{0} has finished its work.', name), text: '' };
    case 'broken':
      return { bold: translate('{0} is not running:', name), text: stateWord(look, item) };
  }
}

function servedText(service: string, line: PodLine | undefined): string {
  if (line === 'lists') return translate('The headless Service {0} lists its address in DNS.', service);
  return line === 'sends'
    ? translate('It gets its share of the requests to {0}.', service)
    : translate('{0} does not send it requests.', service);
}

function aboutApp(app: App, scene: Scene): BoxContent {
  const [workload] = app.workloads;
  const [service] = app.services;
  const main = workload ?? service;
  const ref = (object: typeof main): ObjectRef => ({
    apiVersion: object?.apiVersion ?? 'v1',
    kind: object?.kind ?? '',
    name: object?.name ?? '',
    namespace: object?.namespace ?? '',
  });
  // The labels and the buttons are those of the first workload, so a row of several says which one that is.
  const ofMain = (text: string): string => (app.workloads.length > 1 ? `${text} (${main?.name})` : text);
  const act = (text: string, action: GraphAction, object = main): BoxButton => ({
    text: ofMain(text),
    ...(action === 'scale' || action === 'delete' ? { changes: true } : {}),
    run: () => scene.post({ type: 'action', action, ref: ref(object) }),
  });
  const words = menuWords(workload?.kind ?? '');
  const canScale = words.includes('scalable');
  const hasLogs = words.includes('logs');
  const count = countText(app, scene.census.isLost, true);
  const readiness = taskOf(app) === undefined && app.kind !== 'Pod' ? `${count} ${translate('ready')}` : count;
  const state =
    workload === undefined
      ? translate('This Service has no pods.')
      : [readiness, ...workloadProgressTexts(app, scene)].join(' · ');
  const advice = scene.reasons.adviceOf(app, scene.census);
  const site = webServiceOf(app);
  const fixes = advice === undefined || advice.describeIndex === 0 ? [] : ofReason(advice, scene).buttons.slice(0, 1);
  return {
    tone: 'calm',
    bold: app.name,
    text: advice === undefined ? state : `${state} · ${advice.sentence} ${advice.more ?? ''}`.trimEnd(),
    facts: advice?.facts,
    proofs: [
      ...(advice?.proof === undefined ? [] : [advice.proof]),
      ...(workload === undefined ? [] : [code(ofMain(translate('Labels')), labelText(workload.labels))]),
      ...(service?.selector === undefined
        ? []
        : [code(translate('{0} selects', `Service ${service.name}`), service.selector.text)]),
    ],
    buttons: [
      ...fixes,
      ...(site === undefined ? [] : [browserButton(ref(site), scene.post)]),
      ...(hasLogs ? [act(translate('Open log'), 'logs')] : []),
      ...changeButtons(ref(main), scene.post, ofMain),
      ...(canScale ? [act(translate('Scale'), 'scale')] : []),
      act('YAML', 'openYaml'),
      act(translate('Delete'), 'delete'),
    ],
    hasMain: fixes.length > 0,
    links: [
      ...historyLinks(ref(main), scene.post, ofMain),
      askWhy(ref(main), scene.post),
      describe(ref(main), scene.post),
      ...closeUpLinks(app, scene),
      ...(advice === undefined
        ? [workload, service].flatMap((object) => kindLinks(object?.kind, scene.post))
        : lessonLinks(advice.lesson, scene.post)),
    ],
  };
}

/** The Service through which a browser may reach an app's pods. One with a node port needs no port-forward. */
function webServiceOf({ kind, services }: App): ServiceItem | undefined {
  const webPortsOf = ({ address }: ServiceItem) =>
    address.ports.filter(({ port, protocol }) => (protocol || 'TCP') === 'TCP' && mayServePages(Number(port)));
  const sites = kind === '' ? [] : services.filter((service) => webPortsOf(service).length > 0);
  return sites.find((service) => webPortsOf(service).some(({ nodePort }) => nodePort !== '')) ?? sites[0];
}

/** Without the long ids that controllers add. */
const labelText = (labels: Readonly<Record<string, string>>): string =>
  Object.entries(labels)
    .filter(([key]) => !/^(pod-template-hash|(batch\.kubernetes\.io\/)?controller-uid)$/.test(key))
    .map(([key, value]) => `${key}=${value}`)
    .join('  ');
