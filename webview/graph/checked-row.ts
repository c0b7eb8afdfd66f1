import { placeSubject } from '../../src/editor/graph/index.ts';
import type { ObjectRef } from '../../src/editor/protocol/index.ts';
import type { Scene } from './scene.ts';

/** The room for the outline of a subject. */
const subjectMargin = 4;

/**
 * The scroll position that keeps the row in sight that a lesson's step is about or checks. The first of `checked` that
 * has a row counts. top and height: the part of the rows that is on the screen, in pixels.
 */
export function scrollTopForChecked(
  { census, plan, open, subject }: Scene,
  checked: readonly ObjectRef[],
  { top, height }: { readonly top: number; readonly height: number },
): number {
  const id = subject?.app?.id ?? checked.map((object) => census.appOf(object)).find((app) => app !== undefined)?.id;
  const row = plan.rows.find(({ app }) => app.id === id);
  if (row === undefined) return top;
  // Of a row that is higher than the screen, the top is shown.
  const wanted = Math.min(row.top, Math.max(top, row.top + row.height - height));
  // Scrolling back up would cut off the box of a problem that has just been brought into sight.
  const next = open.size === 0 ? wanted : Math.max(top, wanted);
  if (subject?.app === undefined) return next;
  const place = placeSubject(subject.ref, row, plan.grid);
  const y = row.top + place.y;
  return Math.min(y - subjectMargin, Math.max(next, y + place.height + subjectMargin - height));
}
