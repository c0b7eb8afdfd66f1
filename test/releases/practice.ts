/** What practice stores and what its codes name, computed by the code of any checkout that has practice. */
import { createHash } from 'node:crypto';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Practice from '../../src/editor/practice/index.ts';
import { createSeededRandom } from '../../src/platform/simulated/index.ts';
import { importFromExtension } from './extension-module.ts';

/** One line for an exercise: its code, its faults or its task, its namespace, and a checksum of its manifests. */
export function describeExercise({ code, kind, skills, lesson, files }: Practice.Exercise): string {
  const checksum = createHash('sha256')
    .update(JSON.stringify([...files]))
    .digest('hex');
  return `${code} ${kind} ${skills.join('+')} ${lesson.namespace} ${checksum.slice(0, 12)}`;
}

/** Practises every task, and every fault at each level. `state` is VS Code's global state in the middle of a second exam. */
export async function practiseIn(
  checkout: string,
): Promise<{ readonly codes: string; readonly state: Record<string, unknown> }> {
  const load = (file: string) => import(pathToFileURL(path.join(checkout, file)).href);
  const practice: typeof Practice = await load('src/editor/practice/index.ts');
  const catalog: Practice.Catalog = await (await load('scripts/lesson/course.ts')).readPracticeCatalog();
  const { createPracticeStore } = await importFromExtension(checkout, 'practice-store');
  const { apps, faults, tasks } = catalog;
  const random = createSeededRandom(1);
  const next = () => random.next();
  const make = (recipe: Practice.Recipe) => practice.makeExercise(catalog, recipe, 'en') as Practice.Exercise;
  const exercises = [
    ...tasks.map(({ number }) => ({ task: number, seed: Math.floor(next() * practice.seedCount) })),
    ...faults.flatMap((wanted) =>
      ([1, 2, 3] as const).flatMap(
        (level) => practice.drawPuzzle(catalog, { level, apps, faults, wanted }, next) ?? [],
      ),
    ),
  ].map(make);

  let [record, nowMs] = [practice.noRecord, Date.UTC(2026, 0, 1)];
  for (const [index, exercise] of exercises.entries())
    record = practice.withAttempt(
      record,
      exercise,
      { hintCount: index % 2, isSolved: index % 5 > 0 },
      (nowMs += 3_600_000),
    );
  const drawn = practice.drawExam(tasks, 5, next).map(({ recipe, domain }) => ({ ...make(recipe), domain }));
  const results = drawn.map(({ code, domain }, index) => ({ code, domain, isSolved: index > 0 }));
  record = practice.withExam(record, { startedAtMs: nowMs, tasks: results }, drawn.slice(0, 1), (nowMs += 3_600_000));
  const exam: Practice.Exam = {
    startedAtMs: nowMs,
    endsAtMs: nowMs + 1_800_000,
    tasks: drawn.map(({ lesson, domain }) => ({ lessonId: lesson.id, domain, namespace: lesson.namespace })),
  };
  const state: Record<string, unknown> = {};
  createPracticeStore({ update: (key: string, value: unknown) => (state[key] = value) }).update({
    record,
    exam,
    includesAll: true,
  });
  return { codes: `${exercises.map(describeExercise).join('\n')}\n`, state };
}
