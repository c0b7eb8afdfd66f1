import { boxYOf, type PlannedRow, placePods, placeSubject, type Span } from '../../src/editor/graph/index.ts';
import type { ObjectRef } from '../../src/editor/protocol/index.ts';
import { objectKey } from './object-key.ts';
import type { Picture } from './rows/picture.ts';
import type { Scene } from './scene.ts';

/** The room for an outline. */
const margin = 3;
/** The padding and the border of a box. */
const belowActions = 10;

/**
 * What a lesson's step needs in sight, the most important first: its subject, the pods that its text numbers, an open
 * box with its object, and the newest pod. Without a subject, the first of `checked` that has a row counts.
 */
export function spansOfStep(scene: Scene, picture: Picture, checked: readonly ObjectRef[]): readonly Span[] {
  const { census, plan, subject, marks } = scene;
  const id = subject?.app?.id ?? checked.map((object) => census.appOf(object)).find((app) => app !== undefined)?.id;
  const row = plan.rows.find(({ app }) => app.id === id);
  if (row === undefined) return [];

  const pods = placePods(row.shape, plan.grid);
  const numbered = (marks.size === 0 ? [] : plan.rows).flatMap((each) =>
    placePods(each.shape, plan.grid)
      .filter(({ pod }) => marks.has(objectKey(pod.item)))
      .map((place) => spanIn(each, place)),
  );
  const newest = pods.toSorted((a, b) => b.pod.item.createdAt.localeCompare(a.pod.item.createdAt)).slice(0, 1);
  return [
    ...(subject?.app === undefined ? [] : [spanIn(row, placeSubject(subject.ref, row, plan.grid))]),
    ...numbered,
    ...plan.rows.flatMap((each) => {
      const box = spansOfBox(scene, picture, each);
      return box === undefined ? [] : [box.object, box.body];
    }),
    ...newest.map((place) => spanIn(row, place)),
    { top: row.top, height: row.shape.height },
    { top: row.top, height: 0 },
  ];
}

/** The parts of a row with an open box. */
export interface BoxSpans {
  /** The pod or the name that the box is about. */
  readonly object: Span;
  /** The box down to its actions. The events below them come later, and must not move a button. */
  readonly body: Span;
  readonly actions: Span;
}

/** Undefined if the row has no open box. */
export function spansOfBox({ open, plan }: Scene, picture: Picture, row: PlannedRow): BoxSpans | undefined {
  const about = open.get(row.app.id);
  if (about === undefined) return undefined;
  const { shape } = row;
  const pod = placePods(shape, plan.grid).find(({ pod }) => pod.item.uid === about);
  const top = row.top + boxYOf(shape, plan.grid);
  const actions = picture.actionsOfBox(row.app.id) ?? { top: 0, height: 0 };
  const height = actions.height + belowActions;
  return {
    object: spanIn(row, pod ?? { y: shape.nameY, height: 0 }),
    body: { top, height: actions.top + height },
    actions: { top: top + actions.top, height },
  };
}

/** A place in a row, with its outline as far as that is in the row. */
function spanIn(row: PlannedRow, { y, height }: { readonly y: number; readonly height: number }): Span {
  const top = Math.max(0, y - margin);
  return { top: row.top + top, height: Math.min(row.height, y + height + margin) - top };
}
