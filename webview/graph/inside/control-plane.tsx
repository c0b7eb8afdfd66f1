import type { JSX } from 'preact';
import { apiChecks, type DiagramLayout, type Rect } from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import { roleWord } from '../raft/raft-members.ts';
import { textWidth } from '../../shared/text-width.ts';
import { fitLines } from '../../shared/fit-text.ts';
import type { InsideScene } from './inside-scene.ts';
import { classes, type DiagramProps, PartBox } from './part-box.tsx';
import { checkWords, planeWords, wordsOf } from './part-words.ts';

const memberPitch = 25;
const checkGap = 4;
const roomyWidth = 700;

/** The places in the API server's bar: its name, its checks, and the pods that have no node. */
export function layOutApi(
  scene: InsideScene,
  { api }: DiagramLayout,
): { readonly nameWidth: number; readonly checks: readonly Rect[]; readonly tray: Rect } {
  const isRoomy = api.width >= roomyWidth;
  const hasQuestions = isRoomy && api.height >= 42;
  const widths = apiChecks.map((check) => {
    const { question, term } = checkWords(check, isRoomy);
    return Math.ceil(Math.max(textWidth(term, 'note') + 23, hasQuestions ? textWidth(question, 'note') + 14 : 0));
  });
  const balancer = scene.members.length > 1 ? balancerWidth() + scene.members.length * memberPitch : 0;
  const needed = Math.max(balancer, textWidth(wordsOf(scene, 'api').now.at(-1) ?? '', 'note')) + 20;
  const checksWidth = widths.reduce((sum, width) => sum + width + checkGap, 0);
  const nameWidth = Math.round(Math.max(needed, (api.width - checksWidth) / 2 - (isRoomy ? 0 : 40)));
  const height = hasQuestions ? 32 : 24;
  let x = api.x + nameWidth;
  const checks = widths.map((width) => {
    x += width + checkGap;
    return { x: x - width - checkGap, y: api.y + (api.height - height) / 2, width, height };
  });
  const trayX = x + (isRoomy ? 16 : 2);
  const trayHeight = api.height >= 46 ? 20 : 12;
  const tray = {
    x: trayX,
    y: api.y + (api.height - trayHeight) / 2 + 8,
    width: api.x + api.width - trayX - 6,
    height: trayHeight,
  };
  return { nameWidth, checks, tray };
}

const balancerWidth = (): number => textWidth(translate('Load balancer'), 'note') + 22;

/** The frame of the control plane with its four parts, and the client outside of it. */
export function ControlPlane({ layout, ...props }: DiagramProps & { readonly layout: DiagramLayout }): JSX.Element {
  const { scene } = props;
  const { outer, cornerX } = layout.plane;
  const { nameWidth, checks, tray } = layOutApi(scene, layout);
  const hasSeveral = scene.members.length > 1;
  const [label] = fitLines(planeWords(scene), outer.x + outer.width - cornerX - 20, 1);
  const [trayLabel] = fitLines(
    [translate('Pods without a node'), translate('No node yet'), translate('Pending')],
    tray.width,
    1,
  );
  return (
    <g>
      <text class="note plane-label" x={layout.controllers.x} y={(outer.y + layout.controllers.y) / 2 + 4}>
        {label}
      </text>
      <PartBox {...props} part="client" rect={layout.client} />
      {hasSeveral &&
        [layout.controllers, layout.scheduler, layout.etcd].map((rect) => (
          <path
            key={rect.x}
            class="copies"
            d={`M${rect.x + 5} ${rect.y + rect.height + 2.5}h${rect.width - 10}m-5 2.5h${20 - rect.width}`}
          />
        ))}
      <PartBox {...props} part="controllers" rect={layout.controllers} />
      <PartBox {...props} part="scheduler" rect={layout.scheduler} />
      <PartBox
        {...props}
        part="api"
        rect={layout.api}
        textWidthMax={nameWidth}
        below={hasSeveral ? (x, y) => <Balancer scene={scene} x={x} y={y} /> : undefined}
      >
        {checks.map((rect, index) => (
          <Check key={index} scene={scene} index={index} rect={rect} isRoomy={layout.api.width >= roomyWidth} />
        ))}
        {scene.cluster.waiting.length > 0 && (
          <text class="note" x={tray.x} y={tray.y - 5}>
            {trayLabel}
          </text>
        )}
      </PartBox>
      <PartBox
        {...props}
        part="etcd"
        rect={layout.etcd}
        below={
          hasSeveral
            ? (x, y) => <EtcdMembers scene={scene} x={x} y={y} right={layout.etcd.x + layout.etcd.width} />
            : undefined
        }
      />
    </g>
  );
}

/** The outline of the control plane: an L with round corners. */
export function planePath({ plane: { outer, cornerX, cornerY } }: DiagramLayout): string {
  const [right, bottom] = [outer.x + outer.width, outer.y + outer.height];
  return `M${cornerX + 8} ${outer.y}H${right - 8}q8 0 8 8V${bottom - 8}q0 8-8 8H${outer.x + 8}q-8 0-8-8V${cornerY + 8}q0-8 8-8H${cornerX - 8}q8 0 8-8V${outer.y + 8}q0-8 8-8z`;
}

function Check({
  scene,
  index,
  rect,
  isRoomy,
}: {
  readonly scene: InsideScene;
  readonly index: number;
  readonly rect: Rect;
  readonly isRoomy: boolean;
}): JSX.Element {
  const check = apiChecks[index] ?? 'admission';
  const { question, term } = checkWords(check, isRoomy);
  const { passed = 0, isRefused = false } = scene.steps.findLast(({ checks }) => checks !== undefined)?.checks ?? {};
  const state = index < passed ? 'passed' : index === passed && isRefused ? 'refused' : 'open';
  const hasQuestion = rect.height >= 32;
  const x = rect.x + (rect.width - textWidth(term, 'note') - 13) / 2;
  const y = rect.y + (hasQuestion ? 10 : rect.height / 2);
  const signs = {
    passed: 'm0 0 3 3 5-7',
    refused: 'm.5-3.5 7 7m0-7-7 7',
    open: 'm1.5 0a2.5 2.5 0 1 0 5 0 2.5 2.5 0 1 0-5 0',
  };
  return (
    <g class={`check check-${index} ${state}`}>
      <title>{`${checkWords(check, true).term}: ${question}`}</title>
      <rect class="shape" {...rect} rx={4} />
      <path class="sign" d={`M${x} ${y}${signs[state]}`} />
      <text x={x + 13} y={y + 4}>
        {term}
      </text>
      {hasQuestion && (
        <text class="note middle" x={rect.x + rect.width / 2} y={y + 17}>
          {question}
        </text>
      )}
    </g>
  );
}

interface RowProps {
  readonly scene: InsideScene;
  readonly x: number;
  readonly y: number;
}

function Balancer({ scene, x, y }: RowProps): JSX.Element {
  const end = x + balancerWidth();
  return (
    <g>
      <text class="note" x={x} y={y + 12}>
        {translate('Load balancer')}
      </text>
      <path class="icon" d={`M${end - 18} ${y + 8}h13m-4-3 4 3-4 3`} />
      <Members scene={scene} x={end} y={y} of="api" />
    </g>
  );
}

function EtcdMembers({ scene, x, y, right }: RowProps & { readonly right: number }): JSX.Element {
  const left = x + scene.members.length * memberPitch + 2;
  const leader = translate('★ leader');
  const [legend] = fitLines([`${leader} · ${translate('API server only')}`, leader], right - left - 4, 1);
  return (
    <g>
      <Members scene={scene} x={x} y={y} of="etcd" />
      <text class="note" x={left} y={y + 12}>
        {legend}
      </text>
    </g>
  );
}

/** One box for each control plane. One that is down is crossed out, and etcd's leader is filled. */
function Members({ scene, x, y, of }: RowProps & { readonly of: 'api' | 'etcd' }): JSX.Element {
  const pitch = scene.members.length > 3 ? 21 : memberPitch;
  return (
    <g>
      {scene.members.map((member, index) => {
        const isDown = of === 'api' ? !member.isServing : member.state !== 'Running';
        const isLeader = of === 'etcd' && !isDown && member.role === 'Leader';
        const left = x + index * pitch;
        return (
          <g key={member.name} class={classes('plane-copy', isDown && 'down', isLeader && 'leads')}>
            <title>{`${member.name}: ${of === 'api' && isDown ? translate('left out') : roleWord(member)}`}</title>
            <rect class="shape" x={left} y={y} width={pitch - 3} height={16} rx={3} />
            <text class="middle" x={left + (pitch - 3) / 2} y={y + 12}>
              {isDown ? '✕' : isLeader ? '★' : member.name.replace(/^\D+/, '')}
            </text>
          </g>
        );
      })}
    </g>
  );
}
