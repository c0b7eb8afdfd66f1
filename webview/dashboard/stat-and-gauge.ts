import {
  boundsOf,
  calculate,
  type Line,
  type Panel,
  type Shown,
  show,
  thresholdsOf,
} from '../../src/editor/dashboard/index.ts';
import { element, svg } from '../shared/dom.ts';
import { colourOf, signOf } from './colours.ts';
import type { Drawing } from './drawing.ts';

/** Stat, gauge and bar gauge: one number for each series. */
export function numbers({ kind, calculation }: Panel): Drawing {
  const root = element('div', { class: `numbers ${kind}` });
  return {
    root,
    draw({ lines }) {
      const values = lines.map(({ points }) => calculate(calculation, points));
      const largest = Math.max(...values.map((value) => value ?? 0));
      const items = lines.map((line, index) => {
        const value = values[index];
        const shown = show(value, line.look);
        const { min, max } = boundsOf(line.look, largest);
        const share = (of: number) => Math.max(0, Math.min(1, (of - min) / (max - min))) || 0;
        const hasName = lines.length > 1 || kind === 'bargauge';
        return element(
          'div',
          { class: 'number' },
          hasName && element('span', { class: 'name', title: line.name }, line.name),
          kind === 'gauge' && arc(line, share, value ?? min, shown),
          kind === 'bargauge' && bar(share(value ?? min), shown),
          valueText('b', shown),
        );
      });
      root.classList.toggle('several', lines.length > 1);
      root.replaceChildren(...items);
    },
  };
}

/** A value in the colour of its threshold. */
export function valueText(tag: 'b' | 'td', { text, colour }: Shown): HTMLElement {
  const made = element(tag, { class: 'value' }, element('small', {}, signOf(colour)), text);
  // A dashboard's own colour was chosen for one theme, and may be too faint in another.
  const ink = colourOf(colour);
  made.style.color = ink !== '' && ink === colour ? `color-mix(in srgb, ${ink} 55%, var(--vscode-foreground))` : ink;
  return made;
}

const inkOf = ({ colour }: Shown) => colourOf(colour) || 'var(--vscode-charts-blue)';

function bar(share: number, shown: Shown): HTMLElement {
  const filled = element('i', {});
  filled.style.width = `${share * 100}%`;
  filled.style.background = inkOf(shown);
  return element('span', { class: 'bar', 'aria-hidden': 'true' }, filled);
}

/** Half a ring that is filled up to the value. A thin one around it shows the thresholds. */
function arc({ look }: Line, share: (value: number) => number, value: number, shown: Shown): SVGElement {
  const part = (radius: number, width: number, from: number, to: number, colour: string) => {
    const d = `M${50 - radius} 50a${radius} ${radius} 0 0 1 ${2 * radius} 0`;
    const path = svg('path', {
      d,
      pathLength: 1,
      'stroke-width': width,
      'stroke-dasharray': `0 ${from} ${to - from} 1`,
    });
    path.style.stroke = colour;
    return path;
  };
  const steps = thresholdsOf(look).map(({ from, colour }, index, all) => {
    const to = all[index + 1]?.from ?? Number.POSITIVE_INFINITY;
    return part(48, 2, share(from), share(to), colourOf(colour) || 'var(--track)');
  });
  const rings = [part(41, 9, 0, 1, 'var(--track)'), part(41, 9, 0, share(value), inkOf(shown)), ...steps];
  return svg('svg', { viewBox: '0 0 100 52', fill: 'none', 'aria-hidden': 'true' }, ...rings);
}
