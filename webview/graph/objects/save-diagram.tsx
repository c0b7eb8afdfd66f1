import { type JSX, render } from 'preact';
import type { Layout } from '../../../src/editor/graph/index.ts';
import { toSvgFile } from '../../shared/save-svg.ts';
import { type LegendEntry, LegendShape } from './legend.tsx';

const legendRowHeight = 20;

/** The whole picture with its legend as an SVG file, also the parts that are scrolled away. */
export function diagramToSvg(
  layout: Pick<Layout, 'width' | 'height'>,
  picture: JSX.Element,
  entries: readonly LegendEntry[],
): string {
  const { width } = layout;
  let [x, y] = [16, layout.height];
  const legend = entries.map((entry) => {
    if (x + entry.width > width) [x, y] = [16, y + legendRowHeight];
    x += entry.width;
    return (
      <g key={entry.text} transform={`translate(${x - entry.width} ${y})`}>
        <LegendShape entry={entry} />
      </g>
    );
  });
  const height = y + legendRowHeight + 4;
  const holder = document.body.appendChild(document.createElement('div'));
  holder.className = 'ob-saving';
  render(
    <svg
      class="ob-picture"
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label="Kubernetes"
    >
      {picture}
      {legend}
    </svg>,
    holder,
  );
  const file = toSvgFile(holder.firstElementChild as SVGSVGElement);
  render(null, holder);
  holder.remove();
  return file;
}
