// @module-tag fixed-ports
// @module-tag also-long
// @module-tag virtual-time
import { it, vi } from 'vitest';
import { usualLessonIds } from '../../../../scripts/lesson/course.ts';
import type { RestartLoss } from '../../../../scripts/lesson/interrupted-step.ts';
import { playLesson } from '../../../../scripts/lesson/play-lesson.ts';
import { sweepOf } from '../../../support/gate-sample.ts';
import { buildProgram } from '../../../support/program.ts';

/** A node that is switched off. */
const sample = ['node-down'];

const isRepeated = true;

/** By lesson and step. All other steps must pass without a repeated command. */
const losses: Readonly<Record<string, Readonly<Record<string, RestartLoss>>>> = {
  // Traces of requests and packets.
  'cluster-tour': { 'who-talks': { unseen: ['system:kube-scheduler', 'pods/binding'] } },
  admission: { added: { unseen: ['DefaultTolerationSeconds'] } },
  'network-policy': { names: { isRepeated } },
  'kube-proxy': { walk: { isRepeated } },
  // The clock's speed, and the states and recent entries of etcd's members.
  'node-down': { moved: { isRepeated } },
  raft: {
    election: { isRepeated },
    replicate: { unseen: ['configmaps/note'] },
    'four-properties': { isRepeated },
  },
  quorum: { 'one-down': { isRepeated }, 'two-down': { isRepeated } },
  // Containers start anew, and the logs of those that have ended are gone.
  pods: { restart: { isRepeated } },
  jobs: {
    failing: { unseen: ['No such file or directory'] },
    write: { isRepeated, repair: [{ run: 'kubectl delete job mail' }] },
  },
  configuration: {
    change: {
      isRepeated,
      repair: [
        { passed: 'restarted' },
        { run: `kubectl patch configmap settings -p '{"data": {"color": "{{colour}}"}}'` },
        { run: 'kubectl rollout restart deployment/shop' },
        { run: 'kubectl rollout status deployment/shop' },
      ],
    },
  },
};

vi.setConfig({ testTimeout: 900_000 });
const program = await buildProgram();

const lessonIds = await usualLessonIds();

for (const id of sweepOf('reloads after a command', lessonIds, sample, 2))
  it(`finishes ${id} with a reload after each step’s first command`, () =>
    playLesson(id, { program, reloads: 'afterFirstCommand', losses: losses[id] }));

/** A pod that the restart makes ready. */
const lookSample = ['probes'];

for (const id of sweepOf('reloads after a look', lessonIds, lookSample, 2))
  it(`ticks nothing in ${id} at a reload after a line that only looks`, () =>
    playLesson(id, { program, reloads: 'afterLook' }));
