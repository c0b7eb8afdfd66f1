import { type ComponentChild, h, type JSX } from 'preact';
import type { LessonStepView } from '../../src/editor/protocol/index.ts';

/** Only shapes and words are copied from a picture, so it can't run or load anything. Its classes give the colours. */
const shapes = new Set('svg g rect circle ellipse line polyline polygon path text tspan'.split(' '));
const attributes = new Set(
  'viewBox class transform x y dx dy width height rx ry cx cy r x1 y1 x2 y2 points d'.split(' '),
);

/** Draws a lesson's picture in the colours of the theme. Leaves out what has the `lang` of another language. */
export function Picture({ svg, description }: NonNullable<LessonStepView['picture']>): JSX.Element {
  const drawn = copy(new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement);
  return (
    <figure role="img" aria-label={description}>
      {drawn ?? description}
    </figure>
  );
}

function copy(node: Node): ComponentChild {
  if (node instanceof Text) return node.data;
  const { lang } = document.documentElement;
  if (!(node instanceof Element) || !shapes.has(node.localName) || (node.getAttribute('lang') ?? lang) !== lang)
    return undefined;
  const kept = [...node.attributes].filter(({ name }) => attributes.has(name));
  const copied = Object.fromEntries(kept.map(({ name, value }) => [name, value]));
  return h(node.localName, copied, [...node.childNodes].map(copy));
}
