import type { App, Census } from '../../../src/editor/graph/index.ts';
import type { Trouble } from '../reasons.ts';

/** What the boxes of problems remember from one step of a lesson to the next. */
export interface ProblemBoxes {
  /** The apps whose box the user has closed. It does not open by itself again while their problem lasts. */
  readonly closed: Set<string>;
  /** The boxes that have opened by themselves, as in `OpenBoxes.abouts`. */
  readonly opened: Map<string, string>;
  /** What the problem was about that was shown last. */
  last: string;
}

/** No problem has been shown yet. */
export const newProblemBoxes = (): ProblemBoxes => ({ closed: new Set(), opened: new Map(), last: '' });

/** Which boxes are open: at most one in each row. The first problem opens by itself, until the user closes it. */
export class OpenBoxes {
  /** By app: the uid of the pod, the key of a reason, or '' for the app itself. */
  readonly abouts: Map<string, string>;
  private readonly problems: ProblemBoxes;

  /** Begins with only the box that has opened by itself, and keeps `problems` up to date. */
  constructor(problems: ProblemBoxes = newProblemBoxes()) {
    this.problems = problems;
    this.abouts = new Map(problems.opened);
  }

  toggle(app: App, about: string): void {
    if (this.abouts.get(app.id) === about) this.close(app.id);
    else this.open(app, about);
  }

  open(app: App, about: string): void {
    this.abouts.set(app.id, about);
    this.problems.opened.delete(app.id);
  }

  close(id: string): void {
    this.remove(id);
    this.problems.closed.add(id);
  }

  /** Opens the next problem after the one that was shown last, and returns it. */
  next(troubles: readonly Trouble[]): Trouble | undefined {
    const trouble = troubles[(troubles.findIndex(({ about }) => about === this.problems.last) + 1) % troubles.length];
    if (trouble === undefined) return undefined;
    for (const { app } of troubles) if (app !== undefined) this.remove(app.id);
    this.problems.last = trouble.about;
    if (trouble.app !== undefined) this.open(trouble.app, trouble.about);
    return trouble;
  }

  /**
   * Follows the cluster: closes boxes whose pod or reason is gone, and opens the first problem if mayOpen is true.
   * troubles: those of the rows that are shown. ownRows: the rows that were made for a reason.
   */
  follow(census: Census, troubles: readonly Trouble[], ownRows: readonly App[], mayOpen: boolean): void {
    if (this.abouts.size === 0 && this.problems.closed.size === 0 && troubles.length === 0) return;
    const byApp = new Map<string, Trouble[]>();
    for (const trouble of troubles) {
      const id = trouble.app?.id ?? '';
      byApp.set(id, [...(byApp.get(id) ?? []), trouble]);
    }
    const apps = new Set(census.apps.map(({ id }) => id));
    for (const id of this.problems.closed) if (!byApp.has(id)) this.problems.closed.delete(id);
    for (const [id, about] of this.abouts) {
      const own = byApp.get(id);
      if (own?.some((trouble) => trouble.about === about)) continue;
      const isThere =
        ownRows.some((row) => row.id === about) || (about === '' ? apps.has(id) : census.podOf(about) !== undefined);
      if (isThere && !this.problems.opened.has(id)) continue;
      // A controller replaces a broken pod by another one, which then breaks too.
      if (own?.[0] === undefined) this.remove(id);
      else this.move(id, own[0].about);
    }
    const first = troubles.find(({ app }) => app !== undefined && !this.problems.closed.has(app.id));
    if (!mayOpen || this.abouts.size > 0 || first?.app === undefined) return;
    this.abouts.set(first.app.id, first.about);
    this.problems.opened.set(first.app.id, first.about);
    this.problems.last = first.about;
  }

  private move(id: string, about: string): void {
    this.abouts.set(id, about);
    if (this.problems.opened.has(id)) this.problems.opened.set(id, about);
  }

  private remove(id: string): void {
    this.abouts.delete(id);
    this.problems.opened.delete(id);
  }
}
