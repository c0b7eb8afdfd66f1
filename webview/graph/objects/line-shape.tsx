import type { JSX } from 'preact';
import { labelRowHeight, type Line, type Point, type RoutedLine, styleOf } from '../../../src/editor/graph/index.ts';
import { cutMiddle } from '../../shared/fit-text.ts';
import { translate } from '../../shared/translate.ts';
import { textWidth } from '../../shared/text-width.ts';

const cornerRadius = 5;

/** Only lines that own or carry requests are solid. */
export const isDashed = (line: Line): boolean =>
  line.state !== 'fine' || ['uses', 'controls', 'names'].includes(styleOf(line));

/** An arrow. index: its position in the layout, by which events find it. */
export function LineShape({
  routed,
  isLit,
  index,
}: {
  routed: RoutedLine;
  isLit: boolean;
  index: number;
}): JSX.Element {
  const { line, points } = routed;
  const path = pathOf(points);
  const [tip, before] = [points.at(-1), points.at(-2)] as [Point, Point];
  const isBroken = line.state === 'broken';
  const [loose, next] =
    isBroken && line.holder === line.to ? ([points[0], points[1]] as [Point, Point]) : [tip, before];
  return (
    <g class={`ob-line ob-${styleOf(line)} ob-${line.state}${isLit ? ' ob-lit' : ''}`} data-line={index}>
      <path class="ob-hit" d={path} />
      {/* Dashes of lines that share a trunk would add up to a solid line. */}
      {isDashed(line) && <path class="ob-under" d={path} />}
      <path class="ob-stroke" d={path} />
      {isBroken ? (
        <path class="ob-cross" d={crossOf(towards(loose, next, 7))} />
      ) : (
        <path class="ob-head" d={headOf(tip, before)} />
      )}
    </g>
  );
}

/** The hosts and paths of a route, or the verb of another line if there is room for it. */
export function LineText({
  routed: { line, label },
  index,
}: {
  routed: RoutedLine;
  index: number;
}): JSX.Element | null {
  if (label === undefined) return null;
  const { x, y, width, height, rows } = label;
  const looks = `ob-word ob-${styleOf(line)}${line.state === 'broken' ? ' ob-failed' : ''}`;
  if (rows !== undefined)
    return (
      <g class={`${looks} ob-route`} style={{ transform: `translate(${x}px, ${y}px)` }} data-line={index}>
        {rows.map((row, at) => (
          <text key={at} y={11 + at * labelRowHeight}>
            {cutMiddle(row, 'note', width)}
          </text>
        ))}
      </g>
    );
  const verb = verbOf(line);
  const needed = textWidth(verb, 'note') + 6;
  if (line.state === 'idle' || needed > width) return null;
  return (
    <g class={looks} style={{ transform: `translate(${x + width / 2}px, ${y}px)` }}>
      {line.relation === 'calls' && <rect x={-needed / 2} width={needed} height={height} />}
      <text y={11} text-anchor="middle">
        {verb}
      </text>
    </g>
  );
}

function verbOf({ relation, state, value, field }: Line): string {
  if (relation === 'calls' && value !== '') return `:${value}`;
  if (relation === 'calls') return state === 'broken' ? translate('blocked') : translate('calls');
  if (field === '') return '';
  return relation === 'owns' ? translate('owns') : translate('selects');
}

/** The point at a distance from `from` on the way to `to`. */
function towards([x, y]: Point, [toX, toY]: Point, distance: number): Point {
  return [x + Math.sign(toX - x) * distance, y + Math.sign(toY - y) * distance];
}

/** Paths with the same number of points have the same commands, so the browser can move one into the other. */
export function pathOf(points: readonly Point[]): string {
  const steps = points.map((point, index) => {
    const [before, after] = [points[index - 1], points[index + 1]];
    if (before === undefined || after === undefined) return `${before === undefined ? 'M' : 'L'}${point}`;
    const lengthTo = ([x, y]: Point): number => Math.abs(x - point[0]) + Math.abs(y - point[1]);
    const radius = Math.min(cornerRadius, lengthTo(before) / 2, lengthTo(after) / 2);
    return `L${towards(point, before, radius)}Q${point} ${towards(point, after, radius)}`;
  });
  return steps.join('');
}

/** The path of an arrowhead. */
export function headOf(tip: Point, before: Point): string {
  const [x, y] = towards(tip, before, 7);
  const [across, down] = tip[1] === before[1] ? [0, 3.5] : [3.5, 0];
  return `M${tip}L${x - across},${y - down}L${x + across},${y + down}z`;
}

/** The path of the cross at the end of a broken line. */
export const crossOf = ([x, y]: Point): string => `M${x - 4},${y - 4}l8,8m0,-8l-8,8`;
