import type { JSX } from 'preact';
import {
  type InsideNode,
  type InsidePod,
  isInTrouble,
  type NodeLayout,
  placeInsidePods,
  podKeyOf,
  type Rect,
} from '../../../src/editor/graph/index.ts';
import { Memo } from '../../shared/memo.tsx';
import { textWidth } from '../../shared/text-width.ts';
import { fitLines, fitName } from '../../shared/fit-text.ts';
import { isSelected } from './inside-scene.ts';
import { classes, type DiagramProps, Icon, PartBox, ShapeButton } from './part-box.tsx';
import { foldedWords, nodeWords, podWord } from './part-words.ts';

interface NodeProps extends DiagramProps {
  readonly node: InsideNode;
  readonly layout: NodeLayout;
}

/** The frame of a node, with its name and state at the foot. It lies below the wires. */
export function NodeFrame({ node, layout: { name, frame, foot }, ...props }: NodeProps): JSX.Element {
  const words = nodeWords(node);
  const title = fitName(name, foot.width * 0.6 - 20, 'title');
  const [state] = fitLines(words, foot.width - textWidth(title, 'title') - 28, 1);
  const { about } = props.scene;
  const look = classes(
    'node',
    isInTrouble(node) && 'troubled',
    node.isSilent && 'silent',
    node.isOutside === true && 'absent',
  );
  return (
    <ShapeButton
      {...props}
      selection={{ type: 'node', name }}
      look={look}
      label={`${name}: ${words[0]}`}
      isSubject={about?.kind === 'Node' && about.name === name}
    >
      <rect class="shape" {...frame} rx={8} />
      <Icon of={isInTrouble(node) ? 'cross' : 'node'} x={foot.x + 1} y={foot.y + 3} />
      <text class="title" x={foot.x + 20} y={foot.y + 14}>
        {title}
      </text>
      <text class="note end" x={foot.x + foot.width - 2} y={foot.y + 14}>
        {state}
      </text>
    </ShapeButton>
  );
}

/** The three components of a node. */
export function NodeParts({ node, layout, ...props }: NodeProps): JSX.Element {
  return (
    <g>
      {(['kubelet', 'proxy', 'runtime'] as const).map((part) => (
        <PartBox key={part} {...props} part={`${part}/${layout.name}`} rect={layout[part]} node={node} />
      ))}
    </g>
  );
}

/** The box for the nodes that have no room. */
export function FoldedNodes({ rect, ...props }: DiagramProps & { readonly rect: Rect }): JSX.Element {
  const { title, pods, trouble } = foldedWords(props.scene.cluster.folded);
  const [x, y] = [rect.x + rect.width / 2, rect.y + rect.height / 2];
  return (
    <ShapeButton
      {...props}
      selection={{ type: 'folded' }}
      look="node others"
      label={`${title}: ${pods} ${trouble}`.trim()}
    >
      <rect class="shape" {...rect} rx={8} />
      <Icon of="node" x={x - 7} y={y - 32} />
      <text class="title middle" x={x} y={y}>
        {title}
      </text>
      <text class="note middle" x={x} y={y + 16}>
        {pods}
      </text>
      <text class="note middle trouble" x={x} y={y + 31}>
        {trouble}
      </text>
    </ShapeButton>
  );
}

/** All pods are in one list, so that a pod slides from the API server to its node. */
export function Pods({
  areas,
  ...props
}: DiagramProps & { readonly areas: readonly (readonly [readonly InsidePod[], Rect])[] }): JSX.Element {
  const placed = areas.map(([pods, area]) => placeInsidePods(pods, area));
  const { selection } = props.scene;
  return (
    <g>
      {placed.flatMap(({ level, pods }) =>
        pods.map(({ pod, rect }) => (
          <Memo
            key={podKeyOf(pod)}
            values={[pod.item, pod.look, pod.isChosen, pod.isSubject, level, selection, ...Object.values(rect)]}
            draw={() => <PodShape {...props} pod={pod} rect={rect} hasName={level === 'chip'} />}
          />
        )),
      )}
      {placed.map(
        ({ rest }, index) =>
          rest && (
            <text key={index} class="note rest" x={rest.rect.x + 1} y={rest.rect.y + 10}>
              +{rest.count}
            </text>
          ),
      )}
    </g>
  );
}

interface PodProps extends DiagramProps {
  readonly pod: InsidePod;
  readonly rect: Rect;
  readonly hasName: boolean;
}

/** The sign of each state, around the origin. They are those of the tab *Apps*. */
const disc = 'M-3 0a3 3 0 1 0 6 0 3 3 0 1 0-6 0';
const signs: Partial<Record<InsidePod['look'], string>> = { broken: 'M-3-3l6 6M3-3l-6 6', done: 'M-3 0l2 3 4-6' };

/** Pods are for eyes and pointers. The text form has a button for each. */
function PodShape({ scene, select, pod, rect, hasName }: PodProps): JSX.Element {
  const selection = { type: 'pod', key: podKeyOf(pod) } as const;
  const look = classes(
    'inside-pod',
    `is-${pod.look}`,
    pod.isChosen && 'chosen',
    pod.isSubject === true && 'is-about',
    isSelected(scene, selection) && 'selected',
  );
  const at = `translate(${hasName ? 9 : rect.width / 2} ${rect.height / 2})`;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the text form is the way for the keyboard
    <g
      class={look}
      data-subject={pod.isSubject}
      style={{ transform: `translate(${rect.x}px, ${rect.y}px)` }}
      onClick={() => select(selection)}
    >
      <title>{`${pod.name}: ${podWord(pod)}`}</title>
      <rect class="shape" width={rect.width} height={rect.height} rx={hasName ? 10 : 3} />
      <path class="sign" d={signs[pod.look] ?? disc} transform={at} />
      {pod.look === 'starting' && <path class="half" d="M0-3a3 3 0 0 0 0 6z" transform={at} />}
      {hasName && (
        <text x={16} y={14}>
          {podLabel(pod.name, rect.width - 21)}
        </text>
      )}
    </g>
  );
}

/** The name, after its kind if there is room for both. */
function podLabel(name: string, width: number): string {
  const kindWidth = textWidth('Pod ', 'note');
  return width - kindWidth >= textWidth('…mmxxx', 'note')
    ? `Pod ${fitName(name, width - kindWidth, 'note')}`
    : fitName(name, width, 'note');
}
