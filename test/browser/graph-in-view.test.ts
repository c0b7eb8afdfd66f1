// @module-tag rest
// @module-tag also-long
// @module-tag browser-only
import { readLessons } from '../../scripts/lesson/course.ts';
import { sampleOf } from '../long/sample.ts';
import { it } from '../support/window/fixture.ts';
import { checkLessonsInGraph } from './graph-lessons.ts';

/*
 * It draws one lesson and one puzzle, and in the long suite a sample of all. LESSONS=pods,rbac chooses lessons.
 * SNAPSHOTS=FOLDER keeps the plays there, so that the next run only draws. SCREENSHOTS=1 saves a picture of each
 * finished step in screens/graph.
 */
const tags = process.env['LONG'] === '1' ? ['hours'] : [];

it('each step of a lesson has its idea in view in the graph', { tags }, async ({ browser, scratch, steps }) =>
  checkLessonsInGraph(browser, steps, process.env['SNAPSHOTS'] ?? scratch, await chooseLessons()),
);

async function chooseLessons(): Promise<readonly string[]> {
  const { LESSONS, LONG } = process.env;
  if (LESSONS !== undefined) return LESSONS.split(',');
  if (LONG !== '1') return ['heal-and-scale', 'no-room'];
  return sampleOf('lessons', await readLessons('en'), 4).map(({ id }) => id);
}
