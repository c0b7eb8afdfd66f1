import type { App, Workload } from './app.ts';
import { sharesBand } from './row-shape.ts';

/** How many colours apps have. */
const colourCount = 5;

/**
 * Gives each app a colour for life. The colour follows from the app's name, so it is the same after a reload and in the
 * next lesson. Only if an older app of the namespace has that colour, the app takes one that is used less.
 */
export class AppColours {
  /** By namespace and name of each workload and Service. A row's own name changes when another workload joins it. */
  private readonly byName = new Map<string, number>();

  /** Call this with all apps before `of`. It forgets nothing, so an app that is made again has its old colour. */
  assign(apps: readonly App[]): void {
    const unnamed = apps.filter((app) => keysOf(app).some((key) => !this.byName.has(key)));
    if (unnamed.length === 0) return;
    const countsByNamespace = new Map<string, number[]>();
    const countsIn = ({ namespace }: App): number[] => {
      const counts = countsByNamespace.get(namespace) ?? Array<number>(colourCount).fill(0);
      countsByNamespace.set(namespace, counts);
      return counts;
    };
    const count = (app: App, colour: number): void => {
      const counts = countsIn(app);
      counts[colour] = (counts[colour] ?? 0) + 1;
    };
    for (const app of apps) {
      const colour = this.known(app);
      if (colour !== undefined) count(app, colour);
    }
    for (const app of unnamed.toSorted((a, b) => a.createdAt.localeCompare(b.createdAt))) {
      let colour = this.known(app);
      if (colour === undefined) count(app, (colour = leastUsed(countsIn(app), colourOfName(app.name))));
      for (const key of keysOf(app)) if (!this.byName.has(key)) this.byName.set(key, colour);
    }
  }

  /** A number from 0 to 4. */
  of(app: App): number {
    return this.known(app) ?? 0;
  }

  /** Workloads that share a row are often versions of one app, so each takes the next colour. Bare pods don't. */
  ofWorkload(app: App, workload: Workload): number {
    const place = app.workloads.filter(({ kind }) => !sharesBand(kind)).indexOf(workload);
    return colourInName(workload.name) ?? (this.of(app) + Math.max(0, place)) % colourCount;
  }

  private known(app: App): number | undefined {
    return (
      colourInName(app.name) ??
      keysOf(app)
        .map((key) => this.byName.get(key))
        .find((colour) => colour !== undefined)
    );
  }
}

/** The colours that apps are named after, in the order of the style sheet. */
const colourWords = ['blue', 'purple', 'cyan', 'slate', 'green'];

/** The colour that a name such as `shop-blue` says. It wins over all other rules. */
export const colourInName = (name: string): number | undefined =>
  name
    .split('-')
    .map((word) => colourWords.indexOf(word))
    .find((colour) => colour >= 0);

const keysOf = ({ namespace, workloads, services }: App): readonly string[] =>
  [...workloads, ...services].map(({ name }) => `${namespace}/${name}`);

const colourOfName = (name: string): number =>
  [...name].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 65521, 0) % colourCount;

/** The first of the least used colours, counted from the wanted one. */
function leastUsed(counts: readonly number[], wanted: number): number {
  const least = Math.min(...counts);
  const next = counts.indexOf(least, wanted);
  return next === -1 ? counts.indexOf(least) : next;
}
