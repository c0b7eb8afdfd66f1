import type { JSX } from 'preact';
import {
  familyOf,
  glyphOf,
  type OverviewEdge,
  type OverviewLayout,
  type PlacedEdge,
  type PlacedNode,
  type Point,
} from '../../../src/editor/graph/index.ts';
import { cutEnd } from '../../shared/fit-text.ts';
import { Memo } from '../../shared/memo.tsx';
import { translate } from '../../shared/translate.ts';
import { StateSign, Why } from '../objects/box-shape.tsx';
import { type LegendEntry, toLegendEntry } from '../objects/legend.tsx';
import { crossOf, headOf } from '../objects/line-shape.tsx';
import {
  describeNode,
  factsText,
  nameLineHeight,
  nameLinesOf,
  type OverviewWording,
  summaryOfNode,
  textX,
} from './overview-words.ts';

/** What is drawn, and what stands out. */
export interface OverviewPictureProps {
  readonly layout: OverviewLayout;
  readonly wording: OverviewWording;
  /** Only what lies between these heights is drawn. */
  readonly range: readonly [top: number, bottom: number];
  /** The key of the box or line under the pointer or with the focus. The other lines fade. */
  readonly pointed?: string | undefined;
  /** The key of the box that the Tab key reaches. */
  readonly tabStop?: string | undefined;
}

const styles = { routes: 'requests', exposes: 'requests', calls: 'calls', mentions: 'uses' } as const;
const claimGlyph = glyphOf({ apiVersion: 'v1', kind: 'PersistentVolumeClaim' });

/** The lines and boxes of the overview, for an `svg` element. */
export function OverviewPicture({
  layout,
  wording,
  range: [top, bottom],
  pointed,
  tabStop,
}: OverviewPictureProps): JSX.Element {
  const isLit = ({ key, from, to }: OverviewEdge): boolean => [key, from.key, to.key].includes(pointed ?? '');
  const isInRange = ({ curve }: PlacedEdge): boolean =>
    curve.some(([, y]) => y >= top) && curve.some(([, y]) => y <= bottom);
  return (
    <>
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it takes the focus */}
      <g aria-hidden="true" class={layout.edges.some(({ edge }) => isLit(edge)) ? 'ov-edges ov-pointing' : 'ov-edges'}>
        {layout.edges.filter(isInRange).map((placed) => (
          <Memo
            key={placed.edge.key}
            values={[placed.edge.kind, placed.edge.state, placed.curve.join(), isLit(placed.edge)]}
            draw={() => <EdgeShape placed={placed} isLit={isLit(placed.edge)} />}
          />
        ))}
      </g>
      {layout.nodes
        .filter(({ node, y, height }) => node.key === tabStop || (y <= bottom && y + height >= top))
        .map((placed) => (
          <NodeShape key={placed.node.key} placed={placed} wording={wording} isTabStop={placed.node.key === tabStop} />
        ))}
    </>
  );
}

/** The looks of lines that an overview has. */
export function legendOfOverview({ edges }: OverviewLayout): readonly LegendEntry[] {
  const used = new Set(edges.map(({ edge }) => `${styles[edge.kind]} ${edge.state}`));
  const all = [
    ['requests', 'fine', translate('route from outside')],
    ['requests', 'idle', translate('gets no requests')],
    ['requests', 'broken', translate('has no target')],
    ['calls', 'fine', translate('was seen calling')],
    ['calls', 'idle', translate('earlier call')],
    ['calls', 'broken', translate('failing call')],
    ['uses', 'fine', translate('its settings name this Service')],
  ] as const;
  return all.filter(([style, state]) => used.has(`${style} ${state}`)).map(toLegendEntry);
}

function EdgeShape({
  placed: { edge, curve },
  isLit,
}: {
  readonly placed: PlacedEdge;
  readonly isLit: boolean;
}): JSX.Element {
  const path = `M${curve[0]}C${curve.slice(1).join(' ')}`;
  const tip = curve.at(-1) as Point;
  const before = curve.at(-2) as Point;
  return (
    <g class={`ob-line ob-${styles[edge.kind]} ob-${edge.state}${isLit ? ' ov-lit' : ''}`} data-edge={edge.key}>
      <path class="ob-hit" d={path} />
      <path class="ob-stroke" d={path} />
      {edge.state === 'broken' ? (
        <path class="ob-cross" d={crossOf([tip[0] + 7 * Math.sign(before[0] - tip[0]), tip[1]])} />
      ) : (
        <path class="ob-head" d={headOf(tip, before)} />
      )}
    </g>
  );
}

interface NodeProps {
  readonly placed: PlacedNode;
  readonly wording: OverviewWording;
  readonly isTabStop: boolean;
}

function NodeShape({ placed: { node, x, y, width, height }, wording, isTabStop }: NodeProps): JSX.Element {
  const { main, hasClaim } = node;
  const words = describeNode(node, wording);
  const names = nameLinesOf(node);
  const factsY = 17 + names.length * nameLineHeight;
  const family = main === undefined ? 'policy' : node.workloads.length > 0 ? 'workload' : familyOf(main);
  const form = main?.items.length === 0 ? main.form : 'object';
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button
    <g
      class={`ov-node ob-box ob-${family} ob-${form} ob-${words.tone}`}
      style={{ transform: `translate(${x}px, ${y}px)` }}
      role="button"
      tabindex={isTabStop ? 0 : -1}
      data-node={node.key}
    >
      <title>{summaryOfNode(node, wording)}</title>
      <rect class="ob-card ob-front" width={width} height={height} rx={6} />
      <rect class="ob-halo" x={-2} y={-2} width={width + 4} height={height + 4} rx={8} />
      <path class="ob-glyph" d={glyphOf(main ?? { apiVersion: '', kind: '' })} transform="translate(7 6)" />
      {names.map((line, at) => (
        <text key={at} class="ob-name" x={textX} y={17 + at * nameLineHeight}>
          {line}
        </text>
      ))}
      <g transform={`translate(0 ${factsY - 15})`}>
        <StateSign tone={words.tone} x={14} />
      </g>
      <text class="ob-state" x={textX} y={factsY + 1}>
        {cutEnd(factsText(words), 'note', width - textX - (hasClaim ? 22 : 4))}
      </text>
      {wording.showsNamespaces && main?.namespace && (
        <text class="ob-note" x={textX} y={factsY + nameLineHeight}>
          {main.namespace}
        </text>
      )}
      {hasClaim && (
        <path class="ob-glyph ob-storage" d={claimGlyph} transform={`translate(${width - 20} ${factsY - 10})`} />
      )}
      {(words.tone === 'error' || words.tone === 'warning') && node.boxes.some((box) => wording.reasonOf(box)) && (
        <Why text={translate('Why?')} right={width - 5} top={-8} />
      )}
    </g>
  );
}
