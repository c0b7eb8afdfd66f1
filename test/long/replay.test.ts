// @module-tag fixed-ports
// @module-tag isolated
import path from 'node:path';
import { it } from 'vitest';
import { readLessonAt } from '../../scripts/lesson/course.ts';
import { readReplayableLessons } from '../../scripts/lesson/replay.ts';
import { drawRetryPlan, retryLesson } from '../../scripts/lesson/retry-lesson.ts';
import { root } from '../../scripts/root.ts';
import { buildProgram } from '../support/program.ts';
import { sampleOf, seed } from './sample.ts';

// SEED draws the step and the button. LESSONS=pods,rbac chooses lessons.
const program = await buildProgram();
const lessons = await readReplayableLessons();

for (const name of [...sampleOf('retries', lessons, 3).map(({ id }) => id), path.join(root, 'media', 'my-lesson')]) {
  const plan = drawRetryPlan(await readLessonAt(name, 'en'), seed);
  it(`finishes ${path.basename(name)} after "${plan.button}" at ${plan.stepId} (SEED=${seed})`, () =>
    retryLesson(name, plan, { program }));
}

const deletions = [
  ['rollout', 'back', 'kubectl delete deploy kubia', 'The Deployment kubia was deleted.', 'revisions'],
  ['ingress', 'port', 'kubectl delete service api', 'The Service api was deleted.', undefined],
  ['expose', 'by-name', 'kubectl delete pod client', 'The pod client was deleted.', 'create'],
  ['manifest', 'twice', 'kubectl delete namespace manifest', 'The namespace manifest was deleted.', undefined],
  ['docker-push', 'push', 'docker rmi ownuser/postcard', 'The image ownuser/postcard:latest was deleted.', undefined],
  ['docker-build', 'change', 'docker rm -f kubia-container', 'The container kubia-container was deleted.', undefined],
] as const;

it.each(sampleOf('deletions', deletions, 2))(
  'names the damage in %s at %s after %s',
  (name, stepId, run, says, inStep) =>
    retryLesson(name, { button: 'Retry this step', stepId, deletion: { run, says, inStep } }, { program }),
);

const asking = lessons.filter(({ steps }) => steps.some(({ asks }) => asks.length > 0));
for (const { id, steps } of sampleOf('lessons with own values', asking, 1)) {
  const stepId = steps.findLast(({ checks }) => checks.length > 0)?.id ?? '';
  it(`keeps the learner’s values in ${id}`, () => retryLesson(id, { button: 'Retry this step', stepId }, { program }));
}

it('goes on after Show me, when the replay has killed the cluster', () =>
  retryLesson('etcd-backup', { button: 'Show me', stepId: 'switch' }, { program }));
