import type { JSX } from 'preact';
import {
  type Box,
  containerGlyph,
  familyOf,
  glyphOf,
  type PlacedBox,
  type PodState,
} from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import { type Face, kindX, lineHeight, padding, type Row } from './box-face.ts';
import { textWidth } from '../../shared/text-width.ts';
import { cutEnd } from '../../shared/fit-text.ts';
import { chipPadding, type PlacedChip, tickWidth } from './chips.ts';
import { podTones, type Tone } from './words.ts';

/** A box, and how it stands out. */
export interface BoxProps {
  readonly placed: PlacedBox;
  readonly face: Face;
  readonly label: string;
  /** The lesson speaks of it, or the user has chosen it. */
  readonly standsOut: boolean;
  readonly isSubject: boolean;
  readonly isTabStop: boolean;
  /** ① or ② of a lesson's text. */
  readonly number: number | undefined;
  /** How many pods the tally of a stack has room for. */
  readonly wanted: number;
  /** Its position in the layout, by which events find it. */
  readonly index: number;
}

/** A box: icon, kind and state, the name, and one more fact or the containers. */
export function BoxShape({
  placed,
  face,
  label,
  standsOut,
  isSubject,
  isTabStop,
  number,
  wanted,
  index,
}: BoxProps): JSX.Element {
  const { box, x, y, width, height } = placed;
  const { kindLines, nameLines, corner, tone } = face;
  const hasKind = kindLines.length > 0;
  const isEmptied = box.kind === 'ReplicaSet' && box.items[0]?.wanted === 0;
  const looks = [
    `ob-box ob-${familyOf(box)} ob-${box.form} ob-${tone}`,
    box.isGone && 'ob-gone',
    isEmptied && 'ob-emptied',
    !hasKind && 'ob-compact',
    box.isSelected && 'ob-selected',
  ];
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button
    <g
      class={looks.filter(Boolean).join(' ')}
      style={{ transform: `translate(${x}px, ${y}px)` }}
      role="button"
      tabindex={isTabStop ? 0 : -1}
      data-box={index}
      data-key={box.key}
      data-subject={isSubject || undefined}
    >
      <title>{label}</title>
      {box.form === 'stack' && <rect class="ob-card" x={4} y={4} width={width - 8} height={height} rx={6} />}
      <rect class="ob-card ob-front" width={width} height={height} rx={6} />
      <rect
        class={standsOut ? 'ob-halo ob-on' : 'ob-halo'}
        x={-2}
        y={-2}
        width={width + 4}
        height={height + 4}
        rx={8}
      />
      <path class="ob-glyph" d={glyphOf(box)} transform={`translate(${padding} 5)`} />
      {kindLines.map((line, at) => (
        <text key={at} class="ob-kind" x={kindX} y={16 + at * lineHeight}>
          {line}
        </text>
      ))}
      {corner !== undefined && (
        <>
          <StateSign tone={tone} x={width - padding - textWidth(corner, 'note') - 7} />
          <text class="ob-state" x={width - padding} y={16} text-anchor="end">
            {corner}
          </text>
        </>
      )}
      {nameLines.map((line, at) => (
        <text
          key={at}
          class="ob-name"
          x={hasKind ? padding : kindX}
          y={hasKind ? 17.5 + (kindLines.length + at) * lineHeight : 16}
        >
          {line}
        </text>
      ))}
      {face.rows.map((row) => (
        <BoxRow key={row.y} row={row} box={box} room={width - 2 * padding} wanted={wanted} />
      ))}
      {face.why !== undefined && <Why text={face.why.text} right={width - 5} top={face.why.y} />}
      {box.isSelected && (
        <g class="ob-flag" transform={`translate(${width - 21} ${height - 9})`}>
          <rect width={24} height={15} rx={4} />
          <text x={12} y={11.5} text-anchor="middle">
            -l
          </text>
        </g>
      )}
      {number !== undefined && (
        <g class="ob-number" transform="translate(-1 -1)">
          <circle r={8} />
          <text y={4} text-anchor="middle">
            {number}
          </text>
        </g>
      )}
    </g>
  );
}

/** Each tone has a shape of its own. */
export function StateSign({ tone, x }: { readonly tone: Tone; readonly x: number }): JSX.Element | null {
  if (tone === 'none') return null;
  return (
    <g class="ob-sign" transform={`translate(${x} 12)`}>
      {tone === 'error' ? <path d="M-3-3 3 3M3-3-3 3" /> : <circle r={3} />}
      {tone === 'busy' && <path class="ob-half" d="M0-3a3 3 0 0 0 0 6z" />}
    </g>
  );
}

/** The pill that offers a cause. */
export function Why({ text, right, top }: { text: string; right: number; top: number }): JSX.Element {
  const width = textWidth(text, 'note') + 12;
  return (
    <g class="ob-why" transform={`translate(${right - width} ${top})`}>
      <rect width={width} height={14} rx={7} />
      <text x={width / 2} y={11} text-anchor="middle">
        {text}
      </text>
    </g>
  );
}

interface RowProps {
  readonly row: Row;
  readonly box: Box;
  readonly room: number;
  readonly wanted: number;
}

function BoxRow({ row, box, room, wanted }: RowProps): JSX.Element {
  if (row.type === 'container') return <Container {...row} room={room} />;
  if (row.type === 'port') return <Port {...row} room={room} />;
  if (row.type === 'chips')
    return (
      <g transform={`translate(${padding} ${row.y + 1})`}>
        {row.chips.map((chip) => (
          <ChipShape key={chip.x} chip={chip} />
        ))}
      </g>
    );
  if (row.type === 'tally') return <Tally row={row} box={box} room={room} wanted={wanted} />;
  return (
    <text class={row.isState ? 'ob-state' : 'ob-note'} x={padding} y={row.y + 11.5}>
      {row.text}
    </text>
  );
}

/** A matched chip has a tick, and one that `-l` has selected is inverted. So neither depends on a colour. */
export function ChipShape({ chip }: { readonly chip: PlacedChip }): JSX.Element {
  const { text, x, width, isPlain, isMatched, isSelected } = chip;
  if (isPlain)
    return (
      <text class="ob-note" x={x} y={11.5}>
        {text}
      </text>
    );
  const looks = ['ob-chip', isMatched && 'ob-chip-matched', isSelected && 'ob-chip-selected'];
  return (
    <g class={looks.filter(Boolean).join(' ')} transform={`translate(${x} 0)`}>
      <rect width={width} height={15} rx={7.5} />
      {isMatched && <path d="M5.5 8l2.5 2.5 4.5-6" />}
      <text x={chipPadding + (isMatched ? tickWidth : 0)} y={11.5}>
        {text}
      </text>
    </g>
  );
}

function Port({ text, y, isBesideName, room }: Extract<Row, { type: 'port' }> & { room: number }): JSX.Element {
  const width = textWidth(text, 'note') + 8;
  return (
    <g class="ob-port" transform={`translate(${padding + (isBesideName ? room + 3 - width : -3)} ${y + 1})`}>
      <rect width={width} height={15} rx={3} />
      <text x={4} y={11.5}>
        {text}
      </text>
    </g>
  );
}

function Container({
  container,
  y,
  ready,
  room: whole,
}: Extract<Row, { type: 'container' }> & { room: number }): JSX.Element {
  const { role, state } = container;
  const end = ready ?? (state === 'completed' ? '✓' : '');
  const room = whole - (end === '' ? 0 : textWidth(end, 'note') + 6);
  const word = role ?? translate('container');
  const wordWidth = textWidth(word, 'note') + 4;
  // The name goes before the word, which the icon repeats.
  const hasWord = role !== undefined || wordWidth + textWidth(container.name, 'note') <= room - 15;
  const nameX = 18 + (hasWord ? wordWidth : 0);
  return (
    <g class={`ob-container ob-is-${state ?? 'hidden'}`} transform={`translate(${padding - 3} ${y + 1})`}>
      <rect width={whole + 6} height={16} rx={3} />
      <path class="ob-glyph" d={containerGlyph} transform="translate(4 2)" />
      {hasWord && (
        <text class="ob-note" x={18} y={12}>
          {word}
        </text>
      )}
      <text x={nameX} y={12}>
        {cutEnd(container.name, 'note', room + 3 - nameX)}
      </text>
      {end !== '' && (
        <text class="ob-note" x={whole + 2} y={12} text-anchor="end">
          {end}
        </text>
      )}
    </g>
  );
}

const cellsMax = 30;

/** One cell for each pod, or for each share of many. Empty cells are the pods that the workload has elsewhere or lacks. */
function Tally({ row, box, room, wanted }: RowProps): JSX.Element {
  const total = Math.max(wanted, box.items.length);
  const count = Math.min(total, cellsMax);
  const filled = (Object.keys(podTones) as PodState[]).flatMap((state) => {
    const share = ((box.counts?.get(state) ?? 0) * count) / total;
    return Array<PodState>(share === 0 ? 0 : Math.max(1, Math.round(share))).fill(state);
  });
  const cells = filled.slice(-count); // one broken pod among thousands keeps its cell
  const step = room / count;
  return (
    <g transform={`translate(${padding} ${row.y + 2})`}>
      {Array.from({ length: count }, (_, at) => (
        <rect
          key={at}
          class={`ob-cell ob-cell-${cells[at] ?? 'free'}`}
          x={at * step}
          width={step - 1.5}
          height={7}
          rx={1}
        />
      ))}
    </g>
  );
}
