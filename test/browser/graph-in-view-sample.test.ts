// @module-tag rest
// @module-tag browser-only
import { it } from '../support/window/fixture.ts';
import { checkLessonsInGraph } from './graph-lessons.ts';

it('a lesson and a puzzle have their ideas in view in the graph', ({ browser, scratch, steps }) =>
  checkLessonsInGraph(browser, steps, scratch, ['heal-and-scale', 'no-room']));
