import { element, setPixels, svg } from '../../shared/dom.ts';
import { translate } from '../../shared/translate.ts';
import type { Head } from './head-facts.ts';

/** Names need this much room. */
const labelWidth = 86;
const barHeight = 24;

/** The heads at the level of cells: a bar for each node, as high as it has pods, and some names. */
export function drawBars(heads: readonly Head[], isWide: boolean): readonly Element[] {
  const total = element('div', { class: 'label total', 'aria-hidden': 'true' }, isWide && translate('pods ready'));
  return [bars(heads), ...labels(heads), total];
}

function bars(heads: readonly Head[]): SVGElement {
  const max = Math.max(1, ...heads.map(({ pods }) => pods));
  let fine = '';
  let bad = '';
  for (const { pods, trouble, column } of heads) {
    const { x, width } = column;
    if (trouble !== '') bad += `M${x + width / 2} 20V48`;
    else fine += `M${x} 48h${Math.max(1, width - 1)}v${-((pods / max) * barHeight)}h${-Math.max(1, width - 1)}z`;
  }
  const paths = [svg('path', { class: 'fine', d: fine }), svg('path', { class: 'lost', d: bad })];
  return svg('svg', { class: 'bars', 'aria-hidden': 'true' }, ...paths);
}

/** Names for as many nodes as there is room for. Those in trouble come first. */
function labels(heads: readonly Head[]): readonly HTMLElement[] {
  const [first, last] = [heads[0], heads.at(-1)] as [Head, Head]; // a grid has at least one column
  const taken: number[] = [];
  const made: HTMLElement[] = [];
  const put = ({ name, isSilent, column: { x, width } }: Head, isBad: boolean) => {
    const isLast = x + labelWidth > last.column.x + last.column.width;
    const left = isLast ? x + width - labelWidth : x;
    if (taken.some((other) => Math.abs(other - left) < labelWidth + (isBad ? 40 : 4))) return;
    taken.push(left);
    const look = `label${isBad ? ' bad' : ''}${isLast ? ' last' : ''}`;
    const word = isSilent ? translate('unreachable') : translate('unhealthy');
    const label = element('div', { class: look, 'aria-hidden': 'true' }, isBad ? `${name} ${word}` : name);
    made.push(setPixels(label, isLast ? { left, width: labelWidth } : { left }));
  };
  for (const head of heads) if (head.trouble !== '') put(head, true);
  put(first, false);
  put(last, false);
  const every = Math.max(1, Math.ceil((labelWidth + 8) / first.column.width / 10) * 10);
  for (const head of heads) if ((head.index + 1) % every === 0) put(head, false);
  return made;
}
