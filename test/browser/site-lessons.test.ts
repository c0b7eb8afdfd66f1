// @module-tag browser-only
// @module-tag hours
import assert from 'node:assert/strict';
import { readLessons } from '../../scripts/lesson/course.ts';
import { missingNeedsOf } from '../../src/editor/lessons/index.ts';
import { availableInTab } from '../../src/editor/web/available.ts';
import { buildPlayer } from '../support/site/player-build.ts';
import { runInWorker } from '../support/site/run-in-worker.ts';
import { it } from '../support/window/fixture.ts';

/* The scripted learner and its lab run in a Worker, on the replacements of Node.js' modules. LESSONS=pods,rbac chooses lessons. */
it('the scripted learner passes each lesson in a browser', async ({ browser, scratch, steps }) => {
  const chosen = process.env['LESSONS']?.split(',');
  const lessons = (await readLessons('en')).filter(
    (lesson) => chosen?.includes(lesson.id) ?? missingNeedsOf(lesson, availableInTab).length === 0,
  );
  assert.ok(lessons.length > 0, 'LESSONS names no lesson');
  await buildPlayer(scratch);

  for (const { id } of lessons)
    await steps.step(id, async () => {
      const problems = (await runInWorker(browser, scratch, `player.js?lesson=${id}`)) as readonly string[];
      assert.ok(problems.length === 0, problems.join('\n'));
    });
});
