import type { JSX } from 'preact';
import { type PartId, podKeyOf } from '../../../src/editor/graph/index.ts';
import type { GraphPanelMessage, ObjectRef } from '../../../src/editor/protocol/index.ts';
import { translate } from '../../shared/translate.ts';
import { lessonOfKind } from '../lesson-links.ts';
import { lessonOfPart } from './part-lessons.ts';
import type { InsideScene, Selection } from './inside-scene.ts';
import { foldedWords, kindOfPart, nodeOfPart, nodeWords, podWord, roleOf, wordsOf } from './part-words.ts';

/** A link below a caption, with the message that it sends. */
type Link = readonly [label: string, message: GraphPanelMessage];

interface Details {
  readonly title: string;
  readonly text: string;
  readonly links: readonly Link[];
}

interface CaptionProps {
  readonly scene: InsideScene;
  readonly selection: Selection;
  post(message: GraphPanelMessage): void;
  showNode(name: string): void;
}

/** Says what the clicked thing is for, and leads to its log and its lesson. */
export function SelectionCaption({ scene, selection, post, showNode }: CaptionProps): JSX.Element {
  const { title, text, links } = detailsOf(scene, selection);
  return (
    <>
      <p class="sentence">
        <b>{title}</b> · {text}
      </p>
      <p class="more">
        {links.map(([label, message]) => (
          <button key={label} type="button" class="link" onClick={() => post(message)}>
            {label}
          </button>
        ))}
        {selection.type === 'folded' && (
          <select
            aria-label={translate('Show a node')}
            value=""
            onChange={({ currentTarget }) => showNode(currentTarget.value)}
          >
            <option value="">{translate('Show a node')}</option>
            {scene.cluster.folded.map((node) => (
              <option key={node.item.name} value={node.item.name}>{`${node.item.name}: ${nodeWords(node)[0]}`}</option>
            ))}
          </select>
        )}
      </p>
    </>
  );
}

const describe = (label: string, ref: ObjectRef): Link => [label, { type: 'action', action: 'details', ref }];
const openLog = (label: string, { namespace = '', name }: Pick<ObjectRef, 'namespace' | 'name'>): Link => [
  label,
  { type: 'action', action: 'logs', ref: { apiVersion: 'v1', kind: 'Pod', namespace, name } },
];
const learn = (passage: { readonly lesson: string; readonly topic: string }): Link => [
  translate('Open its lesson'),
  { type: 'learn', ...passage },
];
const nodeRef = (name: string): ObjectRef => ({ apiVersion: 'v1', kind: 'Node', name });

function detailsOf(scene: InsideScene, selection: Selection): Details {
  const { nodes, folded, waiting } = scene.cluster;
  const all = [...nodes, ...folded];
  switch (selection.type) {
    case 'part':
      return partDetails(scene, selection.part);
    case 'folded':
      return {
        title: foldedWords(folded).title,
        text: translate('Each has its own kubelet, runtime and kube-proxy.'),
        links: [],
      };
    case 'node': {
      const node = all.find(({ item }) => item.name === selection.name);
      if (node === undefined) return { title: selection.name, text: translate('Deleted'), links: [] };
      const links = [
        node.isOutside ? shellOn(selection.name) : describe(translate('Describe'), nodeRef(selection.name)),
        learn({ lesson: node.isSilent ? 'node-down' : 'cluster-tour', topic: 'Node' }),
      ];
      return {
        title: selection.name,
        text: translate('A computer that runs pods. Now: {0}.', nodeWords(node)[0] ?? ''),
        links,
      };
    }
    case 'pod': {
      const pod = [waiting, ...all.map(({ pods }) => pods)].flat().find((each) => podKeyOf(each) === selection.key);
      if (pod === undefined) return { title: selection.key, text: translate('Deleted'), links: [] };
      const { namespace, name, item } = pod;
      const ref = { apiVersion: 'v1', kind: 'Pod', namespace, name };
      const lesson = lessonOfKind('Pod');
      return {
        title: name,
        text: `${podWord(pod)}. ${translate('The scheduler chooses a pod’s node, and the kubelet there runs it.')}`,
        links: [
          ...(item === undefined ? [] : [openLog(translate('Open log'), ref), describe(translate('Describe'), ref)]),
          ...(lesson === undefined ? [] : [learn({ lesson, topic: 'Pod' })]),
        ],
      };
    }
  }
}

const shellOn = (name: string): Link => [
  translate('Shell on {0}', name),
  { type: 'action', action: 'shell', ref: nodeRef(name) },
];

function partDetails(scene: InsideScene, part: PartId): Details {
  const [kind, node] = [kindOfPart(part), nodeOfPart(part)];
  const { title, now, state } = wordsOf(scene, part);
  const pods = scene.cluster.componentPods.get(part) ?? [];
  const logs = pods.map((pod, index) =>
    openLog(pods.length === 1 ? translate('Open log') : translate('Log {0}', index + 1), pod),
  );
  const isOutside = scene.cluster.absent.has(`kubelet/${node}`);
  // These two run in no pod. What they have to say is in the events of their node.
  const events =
    node !== undefined && kind !== 'proxy' && !isOutside
      ? [describe(translate('Events of {0}', node), nodeRef(node))]
      : [];
  const ref = scene.cluster.explained.get(part);
  const repairs: readonly Link[] = ref ? [[translate('Why?'), { type: 'askWhy', ref }]] : restartLinks(kind);
  return {
    title: state === 'stopped' || state === 'untold' ? `${title} (${now[0]})` : title,
    text: roleOf(part),
    links: [...(state === 'stopped' ? repairs : []), ...logs, ...events, learn(lessonOfPart[kind])],
  };
}

/** The parts of a node are started again in its menu, in the tab *Apps*. */
function restartLinks(kind: string): readonly Link[] {
  if (kind !== 'scheduler' && kind !== 'controllers') return [];
  const name = kind === 'scheduler' ? 'kube-scheduler' : 'kube-controller-manager';
  const ref = { apiVersion: 'v1', kind: 'ComponentStatus', name };
  return [[translate('Start it again'), { type: 'choose', ref, id: `repair/ComponentStopped/${name}` }]];
}
