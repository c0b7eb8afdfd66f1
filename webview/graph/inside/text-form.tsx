import type { JSX } from 'preact';
import {
  type InsideNode,
  type InsidePod,
  type PartId,
  podKeyOf,
  type Replay,
} from '../../../src/editor/graph/index.ts';
import { say, translate } from '../../shared/translate.ts';
import { roleWord } from '../raft/raft-members.ts';
import type { DiagramProps } from './part-box.tsx';
import { foldedWords, nodeWords, planeWords, podWord, wordsOf } from './part-words.ts';

const podsMax = 20;

interface TextProps extends DiagramProps {
  readonly replay: Replay | undefined;
  seek(index: number): void;
}

/** The diagram and all steps of the replay as lists, for keyboards and screen readers. */
export function TextForm({ replay, seek, ...props }: TextProps): JSX.Element {
  const { scene, select } = props;
  const { nodes, folded, waiting } = scene.cluster;
  const others = foldedWords(folded);
  return (
    <div class="text-form">
      <p>{translate('The components of the cluster. They talk only to the API server, and only it talks to etcd.')}</p>
      {replay && <h2>{translate('Steps')}</h2>}
      <ol>
        {replay?.steps.map(({ id, sentence }, index) => (
          <li key={id}>
            <button type="button" aria-current={index === scene.frame?.index && 'step'} onClick={() => seek(index)}>
              {say(sentence)}
            </button>
          </li>
        ))}
      </ol>
      <h2>{planeWords(scene)[0]}</h2>
      <ul>
        {(['api', 'etcd', 'controllers', 'scheduler'] as const).map((part) => (
          <PartItem key={part} {...props} part={part} />
        ))}
        {scene.members.map((member) => (
          <li key={member.name}>{`${member.name}: ${roleWord(member)}`}</li>
        ))}
        <PodItems {...props} pods={waiting} />
      </ul>
      {nodes.map((node) => (
        <section key={node.item.name}>
          <h2>{`${node.item.name}: ${nodeWords(node)[0]}`}</h2>
          <ul>
            {(['kubelet', 'runtime', 'proxy'] as const).map((part) => (
              <PartItem key={part} {...props} part={`${part}/${node.item.name}`} node={node} />
            ))}
            <PodItems {...props} pods={node.pods} />
          </ul>
        </section>
      ))}
      {folded.length > 0 && (
        <button type="button" class="link" onClick={() => select({ type: 'folded' })}>
          {`${others.title}: ${others.pods} ${others.trouble}`}
        </button>
      )}
    </div>
  );
}

function PartItem({
  scene,
  select,
  part,
  node,
}: DiagramProps & { readonly part: PartId; readonly node?: InsideNode }): JSX.Element {
  const { title, now } = wordsOf(scene, part, node);
  return (
    <li>
      <button type="button" class="link" onClick={() => select({ type: 'part', part })}>
        {title}
      </button>
      {`: ${now[0]}`}
    </li>
  );
}

function PodItems({ select, pods }: DiagramProps & { readonly pods: readonly InsidePod[] }): JSX.Element {
  const isPlain = ({ look, isChosen }: InsidePod): number => Number(look === 'ready' && !isChosen);
  const shown = pods.length > podsMax ? pods.toSorted((a, b) => isPlain(a) - isPlain(b)).slice(0, podsMax) : pods;
  return (
    <>
      {shown.map((pod) => (
        <li key={podKeyOf(pod)}>
          <button type="button" class="link" onClick={() => select({ type: 'pod', key: podKeyOf(pod) })}>
            {`Pod ${pod.name}`}
          </button>
          {`: ${podWord(pod)}`}
        </li>
      ))}
      {pods.length > shown.length && <li>{translate('{0} more pods', pods.length - shown.length)}</li>}
    </>
  );
}
