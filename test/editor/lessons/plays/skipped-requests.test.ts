// @module-tag virtual-time
import { expect, it, vi } from 'vitest';
import { readLessons } from '../../../../scripts/lesson/course.ts';
import type { LessonStep } from '../../../../src/editor/lessons/index.ts';
import { buildProgram } from '../../../support/program.ts';
import { withMutantPlayer } from '../mutation/mutant-player.ts';

vi.setConfig({ testTimeout: 300_000 });
const program = await buildProgram();

/** Such as `kubectl exec client -- curl -sS http://web`. The lab has no record of a request to `localhost`. */
const requestFromPod = /^kubectl exec .* -- .*\bcurl (?!.*localhost)/;

/** The index of the request, in a step whose result and questions don't wait for it. */
function indexOfRequest({ type, commands, questions, checks }: LessonStep): number {
  const isUpToChecks = type === 'do' && questions.length === 0 && checks.length > 0;
  return isUpToChecks ? commands.findIndex(({ run, isQuoted }) => !isQuoted && requestFromPod.test(run)) : -1;
}

it('has a check for each request that a step asks for', async () => {
  const steps = (await readLessons('en'))
    .flatMap((lesson) => lesson.steps.map((step) => ({ ...step, id: `${lesson.id}/${step.id}` })))
    .filter((step) => indexOfRequest(step) !== -1);
  const seesRequests = ({ checks }: LessonStep): boolean =>
    checks.some((check) =>
      check.kind === 'cel'
        ? check.resource.resource === 'packettraces'
        : ['packet', 'logs', 'request'].includes(check.kind),
    );
  expect(steps.length).toBeGreaterThan(10);
  expect(steps.filter((step) => !seesRequests(step)).map(({ id }) => id)).toEqual([]);
});

it.each([
  ['rollout', 'release', 0],
  ['release-strategies', 'recreate', 0],
  ['release-strategies', 'switch', 1],
  ['statefulset', 'same-name', 1],
])('does not tick %s/%s without its request', (lessonId, stepId, actionIndex) =>
  withMutantPlayer(lessonId, program, new Map([[stepId, 30_000]]), async (player) => {
    for (const _ of player.stepIds.slice(0, player.stepIds.indexOf(stepId))) await player.solve();
    const { hasTicked } = await player.attempt([{ id: 'skip', stepId, actionIndex, line: '' }]);
    expect(hasTicked).toBe(false);
  }),
);
