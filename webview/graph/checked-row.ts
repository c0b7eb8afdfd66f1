import { placeSubject } from '../../src/editor/graph/index.ts';
import type { ObjectRef } from '../../src/editor/protocol/index.ts';
import type { Scene } from './scene.ts';

/** The room for the outline of a subject. */
const subjectMargin = 4;

/** Keeps the row in sight that a lesson's step is about or checks, also while the row grows. */
export interface CheckedRow {
  /** The open step's subject and the objects that it checks. The first one that has a row counts. */
  follow(objects: readonly ObjectRef[], step: string | undefined): void;
  /** Call this after each picture. view: the part of the rows that is on the screen, in pixels. */
  keepInSight(scene: Scene, view: { readonly top: number; readonly height: number }): void;
  /** Leaves the scrolling to the user until the next step. */
  letGo(): void;
}

/** Scrolls `grid` until the user scrolls, clicks or types in it. */
export function createCheckedRow(grid: HTMLElement): CheckedRow {
  let checked: readonly ObjectRef[] = [];
  let followedStep: string | undefined;
  let isFollowing = false;
  const letGo = () => {
    isFollowing = false;
  };
  for (const type of ['wheel', 'pointerdown', 'keydown']) grid.addEventListener(type, letGo, { passive: true });
  return {
    letGo,
    follow(objects, step) {
      if (step === followedStep && JSON.stringify(objects) === JSON.stringify(checked)) return;
      if (isFollowing) grid.scrollTop = 0; // the next step may be about a row above
      checked = objects;
      followedStep = step;
      isFollowing = objects.length > 0;
    },
    keepInSight({ census, plan, open, subject }, { top, height }) {
      if (!isFollowing) return;
      const id = subject?.app?.id ?? checked.map((object) => census.appOf(object)).find((app) => app !== undefined)?.id;
      const row = plan.rows.find(({ app }) => app.id === id);
      if (row === undefined) return;
      // Of a row that is higher than the screen, the top is shown.
      const wanted = Math.min(row.top, Math.max(top, row.top + row.height - height));
      // Scrolling back up would cut off the box of a problem that has just been brought into sight.
      let next = open.size === 0 ? wanted : Math.max(top, wanted);
      if (subject?.app !== undefined) {
        const place = placeSubject(subject.ref, row, plan.grid);
        const y = row.top + place.y;
        next = Math.min(y - subjectMargin, Math.max(next, y + place.height + subjectMargin - height));
      }
      if (next !== top) grid.scrollTop = next;
    },
  };
}
