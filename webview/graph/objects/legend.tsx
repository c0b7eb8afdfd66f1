import type { JSX } from 'preact';
import { type Layout, type Line, type LineStyle, styleOf } from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import { textWidth } from '../../shared/text-width.ts';
import { ChipShape } from './box-shape.tsx';

/** A look of lines, and what it means. */
export interface LegendEntry {
  readonly style: LineStyle;
  /** planned, matched: it is about boxes, not lines. */
  readonly state: Line['state'] | 'planned' | 'matched';
  readonly text: string;
  readonly width: number;
}

/** The looks that a picture has. */
export function legendOf({ lines, boxes }: Layout): readonly LegendEntry[] {
  const used = new Set<string>();
  for (const { line } of lines) {
    if (line.state === 'idle' && line.relation === 'selects' && !line.to.isGone) used.add('idle');
    if (line.relation === 'calls') used.add(`calls ${line.state}`);
    else if (line.state === 'broken') used.add('broken');
    else if (line.state === 'fine' || line.relation !== 'selects') used.add(styleOf(line));
  }
  const hasIdleRoute = lines.some(
    ({ line }) => line.state === 'idle' && line.relation === 'routes' && !line.from.isGone && !line.to.isGone,
  );
  if (hasIdleRoute) used.add('idle');
  if (boxes.some(({ box }) => box.form === 'planned')) used.add('planned');
  if (boxes.some(({ box }) => box.labels?.some(({ isMatched }) => isMatched))) used.add('matched');
  const hasMissingPort = lines.some(({ line }) => line.relation === 'calls' && line.value !== '');
  const all = [
    ['owns', 'fine', translate('creates and owns')],
    ['requests', 'fine', translate('sends requests to')],
    ['requests', 'idle', translate('gets no requests')],
    ['names', 'fine', translate('listed in DNS')],
    ['calls', 'fine', translate('was seen calling')],
    ['calls', 'idle', translate('earlier call')],
    ['calls', 'broken', hasMissingPort ? translate('failing call') : translate('blocked by a policy')],
    ['uses', 'fine', translate('uses')],
    ['controls', 'fine', translate('applies to')],
    ['uses', 'broken', translate('has no target')],
    ['owns', 'planned', translate('not created yet')],
    ['owns', 'matched', translate('selector and label match')],
  ] as const;
  return all
    .filter(([style, state]) => used.has(style === 'calls' ? `calls ${state}` : state === 'fine' ? style : state))
    .map(toLegendEntry);
}

/** Measures an entry. */
export function toLegendEntry([style, state, text]: readonly [LineStyle, LegendEntry['state'], string]): LegendEntry {
  return { style, state, text, width: Math.ceil(textWidth(text, 'note')) + 40 };
}

/** A short line and its meaning, for an `svg` element. It is 16 px high. */
export function LegendShape({ entry: { style, state, text } }: { readonly entry: LegendEntry }): JSX.Element {
  return (
    <g class={`ob-line ob-${style} ob-${state}`}>
      {state === 'planned' ? (
        <rect class="ob-card ob-workload" x={1} y={2} width={22} height={12} rx={3} />
      ) : state === 'matched' ? (
        <ChipShape chip={{ text: '', x: 5, width: 19, isMatched: true }} />
      ) : (
        <path class="ob-stroke" d="M0,8H20" />
      )}
      {state === 'broken' && <path class="ob-cross" d="M15,4l8,8m0,-8l-8,8" />}
      {(state === 'fine' || state === 'idle') && <path class="ob-head" d="M24,8l-7,-3.5v7z" />}
      <text class="ob-note" x={29} y={12}>
        {text}
      </text>
    </g>
  );
}
