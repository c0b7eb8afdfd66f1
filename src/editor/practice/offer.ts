import type { App, Catalog, Fault, Task } from './catalog.ts';
import { placeFaults } from './puzzle.ts';

/** The part of the catalog that a learner is ready for. Each of its faults fits one of its apps. */
export type Offer = Pick<Catalog, 'apps' | 'faults' | 'tasks'>;

/** What these lessons cover. Without `isCovered`, everything. */
export function offerOf(catalog: Catalog, isCovered: (lessonId: string) => boolean = () => true): Offer {
  const apps = catalog.apps.filter(({ lessons }) => lessons.every(isCovered));
  return {
    apps,
    faults: catalog.faults.filter((fault) => isCovered(fault.lesson) && apps.some((app) => fits(catalog, fault, app))),
    tasks: catalog.tasks.filter(({ lesson }) => isCovered(lesson)),
  };
}

/** The first lesson of the path that adds to the offer, or else the first that is needed. Undefined: all is offered. */
export function nextUnlock(
  catalog: Catalog,
  path: readonly string[],
  isCovered: (lessonId: string) => boolean,
): string | undefined {
  const sizeOf = ({ apps, faults, tasks }: Offer) => (faults.length && apps.length) + faults.length + tasks.length;
  const lessonOf = ({ lesson }: Fault | Task) => lesson;
  const needed = new Set([
    ...catalog.apps.flatMap(({ lessons }) => lessons),
    ...[...catalog.faults, ...catalog.tasks].map(lessonOf),
  ]);
  const open = path.filter((id) => needed.has(id) && !isCovered(id));
  const size = sizeOf(offerOf(catalog, isCovered));
  return open.find((id) => sizeOf(offerOf(catalog, (other) => other === id || isCovered(other))) > size) ?? open[0];
}

/** Placing a fault fills in its whole app, and the page asks for all pairs after each change. */
const knownFits = new WeakMap<Fault, Map<App, boolean>>();

function fits(catalog: Catalog, fault: Fault, app: App): boolean {
  const known = knownFits.get(fault) ?? new Map<App, boolean>();
  knownFits.set(fault, known);
  if (!known.has(app))
    known.set(app, placeFaults(catalog, { app: app.number, faults: [fault.number], seed: 0 }) !== undefined);
  return known.get(app) === true;
}
