import type { Layout } from './lay-out.ts';
import type { PlacedBox } from './place-boxes.ts';

const marginAbove = 8;
const marginBelow = 12;

/**
 * The scroll position for a step's subject, in a view of this height. It scrolls no further than it takes to show the
 * subject, then the `numbered` boxes of the text, those that `-l` selects, and the subject's app, as far as they fit.
 */
export function scrollTopForSubject(
  { boxes, lines }: Layout,
  subject: PlacedBox,
  numbered: readonly PlacedBox[],
  height: number,
): number {
  const isAlone = !lines.some(({ line: { from, to } }) => from === subject.box || to === subject.box);
  const app = isAlone ? [] : boxes.filter(({ bandTop }) => bandTop === subject.bandTop).sort((a, b) => a.y - b.y);
  let top = subject.y - marginAbove;
  let bottom = subject.y + subject.height + marginBelow;
  for (const placed of [...numbered, ...boxes.filter(({ box }) => box.isSelected), ...app]) {
    const newTop = Math.min(top, placed.y - marginAbove);
    const newBottom = Math.max(bottom, placed.y + placed.height + marginBelow);
    if (newBottom - newTop > height) continue;
    top = newTop;
    bottom = newBottom;
  }
  return Math.max(0, Math.min(top, bottom - height));
}
