// @module-tag browser-only
// @module-tag hours
import assert from 'node:assert/strict';
import { readLessons, readPracticeCatalog } from '../../scripts/lesson/course.ts';
import { missingNeedsOf } from '../../src/editor/lessons/index.ts';
import { type Catalog, drawPuzzle, formatCode } from '../../src/editor/practice/index.ts';
import { availableInTab } from '../../src/editor/web/available.ts';
import { createSeededRandom } from '../../src/platform/simulated/index.ts';
import { sampleOf } from '../long/sample.ts';
import { buildPlayer } from '../support/site/player-build.ts';
import { runInWorker } from '../support/site/run-in-worker.ts';
import { it } from '../support/window/fixture.ts';

/** The name of a step, and the player's query. */
type Play = readonly [name: string, query: string];

/*
 * The scripted learner and its lab run in a Worker, on the replacements of Node.js' modules. It plays a sample of the
 * lessons, puzzles and tasks. LESSONS=pods,rbac chooses lessons in its place.
 */
it('the scripted learner passes lessons and exercises in a browser', async ({ browser, scratch, steps }) => {
  const plays = process.env['LESSONS']?.split(',').map(playOfLesson) ?? (await samplePlays());
  await buildPlayer(scratch);

  for (const [name, query] of plays)
    await steps.step(name, async () => {
      const problems = (await runInWorker(browser, scratch, `player.js?${query}`)) as readonly string[];
      assert.ok(problems.length === 0, problems.join('\n'));
    });
});

const playOfLesson = (id: string): Play => [id, `lesson=${id}`];

async function samplePlays(): Promise<readonly Play[]> {
  const lessons = (await readLessons('en')).filter((lesson) => missingNeedsOf(lesson, availableInTab).length === 0);
  assert.ok(lessons.length > 0, 'no lesson runs in a tab');
  const catalog = await readPracticeCatalog();
  const tasks = catalog.tasks.map(
    ({ id, number }): Play => [`the task ${id}`, `code=${formatCode({ task: number, seed: 1 })}`],
  );
  return [
    ...sampleOf('lessons', lessons, 3).map(({ id }) => playOfLesson(id)),
    ...sampleOf('puzzles', drawPuzzles(catalog), 1),
    ...sampleOf('tasks', tasks, 3),
  ];
}

function drawPuzzles(catalog: Catalog): readonly Play[] {
  const random = createSeededRandom(1);
  const { apps, faults } = catalog;
  return ([1, 2, 3] as const).map((level) => {
    const recipe = drawPuzzle(catalog, { level, apps, faults }, () => random.next());
    return [`a puzzle of level ${level}`, `code=${formatCode(recipe ?? assert.fail(`no puzzle has level ${level}`))}`];
  });
}
