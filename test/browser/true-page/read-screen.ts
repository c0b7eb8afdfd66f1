// Reads a page as its user sees it: places, visible texts, hovers and strokes. It reads no `data-` attribute.
import type { Page } from 'playwright-core';

export type Point = readonly [x: number, y: number];
export type Area = Readonly<Record<'left' | 'top' | 'right' | 'bottom', number>>;

/** A visible element. */
export interface Shape extends Area {
  /** Its texts, without those that are clipped away. */
  readonly texts: readonly string[];
  readonly hover: string;
  /** Only of an SVG shape: points along each of its parts. */
  readonly parts: readonly (readonly Point[])[];
  /** The length of its dashes. 0 for a solid stroke. */
  readonly dashPx: number;
  readonly hasStroke: boolean;
}

/** For each selector, the visible elements in the order of the document. */
export function readShapes<Name extends string>(
  page: Page,
  selectors: Readonly<Record<Name, string>>,
): Promise<Readonly<Record<Name, readonly Shape[]>>> {
  return page
    .evaluate(`(() => {
    const isVisible = (element) => element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    const isUnclipped = (node) => {
      const range = document.createRange();
      range.selectNode(node);
      const text = range.getBoundingClientRect();
      for (let above = node.parentElement; above !== document.body; above = above.parentElement) {
        if (getComputedStyle(above).overflow === 'visible') continue;
        const clip = above.getBoundingClientRect();
        const across = Math.min(text.right, clip.right) - Math.max(text.left, clip.left);
        const down = Math.min(text.bottom, clip.bottom) - Math.max(text.top, clip.top);
        if (across < 3 || down < text.height / 2) return false;
      }
      return text.width > 0;
    };
    const textsOf = (element) => {
      const texts = [];
      const nodes = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
      for (let node; (node = nodes.nextNode()); )
        if (node.data.trim() && isVisible(node.parentElement) && isUnclipped(node)) texts.push(node.data.trim());
      return texts;
    };
    const partsOf = (element) =>
      (element.getAttribute('d')?.match(/M[^M]+/g) ?? []).map((d) => {
        const part = document.createElementNS(element.namespaceURI, 'path');
        part.setAttribute('d', d);
        const length = part.getTotalLength();
        const { e, f } = element.getScreenCTM();
        const steps = Math.max(1, Math.ceil(length / 3));
        return Array.from({ length: steps + 1 }, (_, at) => {
          const { x, y } = part.getPointAtLength((length * at) / steps);
          return [x + e, y + f];
        });
      });
    const read = (element) => {
      const { left, top, right, bottom } = element.getBoundingClientRect();
      const { stroke, strokeWidth, strokeDasharray } = getComputedStyle(element);
      return {
        left, top, right, bottom,
        texts: textsOf(element),
        hover: element.title ?? element.closest('g:has(> title)')?.querySelector('title').textContent ?? '',
        parts: partsOf(element),
        dashPx: parseFloat(strokeDasharray) || 0,
        hasStroke: stroke !== 'none' && parseFloat(strokeWidth) > 0,
      };
    };
    return JSON.stringify(Object.fromEntries(Object.entries(${JSON.stringify(selectors)}).map(
      ([name, selector]) => [name, [...document.querySelectorAll(selector)].filter(isVisible).map(read)],
    )));
  })()`)
    .then((text) => JSON.parse(String(text)));
}

export const centreOf = ({ left, top, right, bottom }: Area): Point => [(left + right) / 2, (top + bottom) / 2];

/** 0 for a point inside the area. */
export const distanceTo = ({ left, top, right, bottom }: Area, [x, y]: Point): number =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));

/** The shapes whose centres lie in an area. */
export const shapesIn = (area: Area, shapes: readonly Shape[]): readonly Shape[] =>
  shapes.filter((shape) => distanceTo(area, centreOf(shape)) === 0);

/** All that these shapes say, in one line. */
export const joinTexts = (shapes: readonly Shape[]): string => shapes.flatMap(({ texts }) => texts).join(' ');

/** The nearest shape, if it is near enough. */
export function findTouched(shapes: readonly Shape[], point: Point | undefined, gapPxMax: number): Shape | undefined {
  if (point === undefined) return undefined;
  const [nearest] = shapes.toSorted((a, b) => distanceTo(a, point) - distanceTo(b, point));
  return nearest && distanceTo(nearest, point) <= gapPxMax ? nearest : undefined;
}
