import type { Plan } from '../plan-rows.ts';

/** So many apps with Services, in one namespace, are taken for the parts of one large app. */
const partsMin = 8;
const partsMax = 40;
/** With more pods in each app, where they run says more than what calls what. */
const podsPerPartMax = 5;

/** True if the rows are those of one large app, and need scrolling although they have lost their Services and pods' names. */
export function needsOverview({ level, rows, height }: Plan, screenHeight: number): boolean {
  const isReduced = level === 'mark' || level === 'cell';
  if (!isReduced || height <= screenHeight || rows.length > partsMax) return false;

  const parts = rows.filter(({ app }) => app.services.length > 0);
  const pods = rows.reduce((sum, { count }) => sum + count.pods, 0);
  const isOneApp = new Set(parts.map(({ app }) => app.namespace)).size === 1;
  return isOneApp && parts.length >= partsMin && pods <= podsPerPartMax * rows.length;
}
