import type { App, Census } from '../../../src/editor/graph/index.ts';
import type { Trouble } from '../reasons.ts';

/** Which boxes are open: at most one in each row. The first problem opens by itself, until the user closes it. */
export class OpenBoxes {
  /** By app: the uid of the pod, the key of a reason, or '' for the app itself. */
  readonly abouts = new Map<string, string>();
  private readonly closed = new Set<string>();
  private readonly opened = new Set<string>();
  /** What the problem was about that was shown last. */
  private last = '';

  toggle(app: App, about: string): void {
    if (this.abouts.get(app.id) === about) this.close(app.id);
    else this.open(app, about);
  }

  open(app: App, about: string): void {
    this.abouts.set(app.id, about);
    this.opened.delete(app.id);
  }

  close(id: string): void {
    this.abouts.delete(id);
    this.closed.add(id);
  }

  /** Closes the boxes that the user has opened. The box of a problem that has opened by itself stays. */
  closeChosen(): void {
    for (const id of this.abouts.keys()) if (!this.opened.has(id)) this.abouts.delete(id);
  }

  /** Opens the next problem after the one that was shown last, and returns it. */
  next(troubles: readonly Trouble[]): Trouble | undefined {
    const trouble = troubles[(troubles.findIndex(({ about }) => about === this.last) + 1) % troubles.length];
    if (trouble === undefined) return undefined;
    for (const { app } of troubles) if (app !== undefined) this.abouts.delete(app.id);
    this.last = trouble.about;
    if (trouble.app !== undefined) this.open(trouble.app, trouble.about);
    return trouble;
  }

  /**
   * Follows the cluster: closes boxes whose pod or reason is gone, and opens the first problem if mayOpen is true.
   * troubles: those of the rows that are shown. ownRows: the rows that were made for a reason.
   */
  follow(census: Census, troubles: readonly Trouble[], ownRows: readonly App[], mayOpen: boolean): void {
    if (this.abouts.size === 0 && this.closed.size === 0 && troubles.length === 0) return;
    const byApp = new Map<string, Trouble[]>();
    for (const trouble of troubles) {
      const id = trouble.app?.id ?? '';
      byApp.set(id, [...(byApp.get(id) ?? []), trouble]);
    }
    const apps = new Set(census.apps.map(({ id }) => id));
    for (const id of this.closed) if (!byApp.has(id)) this.closed.delete(id);
    for (const [id, about] of this.abouts) {
      const own = byApp.get(id);
      if (own?.some((trouble) => trouble.about === about)) continue;
      const isThere =
        ownRows.some((row) => row.id === about) || (about === '' ? apps.has(id) : census.podOf(about) !== undefined);
      if (isThere && !this.opened.has(id)) continue;
      // A controller replaces a broken pod by another one, which then breaks too.
      if (own?.[0] === undefined) this.abouts.delete(id);
      else this.abouts.set(id, own[0].about);
    }
    const first = troubles.find(({ app }) => app !== undefined && !this.closed.has(app.id));
    if (!mayOpen || this.abouts.size > 0 || first?.app === undefined) return;
    this.abouts.set(first.app.id, first.about);
    this.opened.add(first.app.id);
    this.last = first.about;
  }
}
