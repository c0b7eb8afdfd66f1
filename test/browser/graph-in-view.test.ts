// @module-tag browser-only
// @module-tag hours
import { it } from '../support/window/fixture.ts';
import { checkLessonsInGraph } from './graph-lessons.ts';

/*
 * LESSONS=pods,rbac chooses lessons. SNAPSHOTS=FOLDER keeps the plays there, so that the next run only draws.
 * SCREENSHOTS=1 saves a picture of each finished step in screens/graph.
 */
it('each step of each lesson has its idea in view in the graph', ({ browser, scratch, steps }) =>
  checkLessonsInGraph(browser, steps, process.env['SNAPSHOTS'] ?? scratch, process.env['LESSONS']?.split(',')));
