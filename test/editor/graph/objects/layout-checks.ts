import {
  type Box,
  type DiagramOptions,
  type Layout,
  type Line,
  styleOf,
  type Point,
} from '../../../../src/editor/graph/index.ts';

export const usual: DiagramOptions = {
  pinned: new Set(),
  unfolded: new Set(),
  isPreview: false,
  isListed: () => true,
};

export const measures = {
  boxHeight: ({ name }: Box): number => 56 + (name.length % 3) * 14,
  textWidth: (text: string): number => text.length * 6,
};

type Area = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

const meet = (a: Area, b: Area): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** True if the middle of an area is within an outline: a ray to the right then crosses an odd number of its edges. */
export function isWithin(outline: readonly Point[], area: Area): boolean {
  const middle = area.y + area.height / 2;
  const crossed = outline.filter(
    ([x, y], at) => x > area.x + area.width / 2 && y > middle !== (outline.at(at - 1)?.[1] ?? y) > middle,
  );
  return crossed.length % 2 === 1;
}

const segmentsOf = ({ lines }: Layout): readonly (Area & { line: Line })[] =>
  lines.flatMap(({ line, points }) =>
    points.slice(1).map(([x, y], index) => {
      const [x0 = 0, y0 = 0] = points[index] ?? [];
      return { line, x: Math.min(x, x0), y: Math.min(y, y0), width: Math.abs(x - x0), height: Math.abs(y - y0) };
    }),
  );

/**
 * Boxes and labels that overlap or stick out, cluster-scoped boxes in a namespace's frame, and lines that cross a box or
 * a route's label, or run aslant.
 */
export function flawsOf(layout: Layout): readonly string[] {
  const areas = [
    ...layout.boxes.map((placed) => ({ ...placed, name: placed.box.key, isSolid: true })),
    ...layout.lines.flatMap(({ line, label }) =>
      label ? { ...label, name: `the label of ${line.key}`, isSolid: label.rows !== undefined } : [],
    ),
  ];
  const flaws: string[] = [];
  for (const area of areas) {
    if (!(area.x >= 0 && area.x + area.width <= layout.width)) flaws.push(`${area.name} sticks out`);
    for (const other of areas) if (other !== area && meet(area, other)) flaws.push(`${area.name} covers ${other.name}`);
  }
  for (const { frame, outline } of layout.frames)
    for (const placed of layout.boxes) {
      const { key, namespace } = placed.box;
      if (frame.namespace === '') continue;
      const isInside = isWithin(outline, placed);
      if (isInside && namespace === undefined) flaws.push(`${key} is in ${frame.namespace}`);
      if (!isInside && namespace === frame.namespace && placed.frame === namespace) flaws.push(`${key} is outside`);
    }
  for (const segment of segmentsOf(layout)) {
    if (segment.width !== 0 && segment.height !== 0) flaws.push(`${segment.line.key} is aslant`);
    for (const area of areas)
      if (area.isSolid && meet(segment, area)) flaws.push(`${segment.line.key} crosses ${area.name}`);
  }
  return flaws;
}

/** Lines that run along each other, and so show a connection that does not exist. */
export function mergedLinesOf(layout: Layout): readonly string[] {
  const segments = segmentsOf(layout);
  const keyOf = (line: Line, { to }: Line): string => `${line.from.key} ${styleOf(line)} ${to.key}`;
  const real = new Set(layout.lines.map(({ line }) => keyOf(line, line)));
  const isAlong = (a: Area, b: Area): boolean =>
    (a.y === b.y && Math.min(a.x + a.width, b.x + b.width) > Math.max(a.x, b.x)) ||
    (a.x === b.x && Math.min(a.y + a.height, b.y + b.height) > Math.max(a.y, b.y));
  return segments.flatMap((a) =>
    segments
      .filter((b) => isAlong(a, b) && !real.has(keyOf(a.line, b.line)))
      .map((b) => `${a.line.key} | ${b.line.key}`),
  );
}
