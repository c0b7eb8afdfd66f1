// @module-tag whole-machine
// @module-tag isolated
import { describe, expect, it } from 'vitest';
import { readCourseFile, readLessons } from '../../scripts/lesson/course.ts';
import { type PlayOptions, playLesson } from '../../scripts/lesson/play-lesson.ts';
import { retryLesson } from '../../scripts/lesson/retry-lesson.ts';
import { codeOf } from '../../src/base/index.ts';
import { isReplayable } from '../../src/editor/extension/cluster/lab/lab-ids.ts';
import {
  hostPortsOf,
  type Lesson,
  type LessonProgress,
  type LessonSession,
  noProgress,
} from '../../src/editor/lessons/index.ts';
import { buildProgram } from '../support/program.ts';
import { reservePorts, takePort } from '../support/taken-ports.ts';
import { sampleOf } from './sample.ts';

// LESSONS=first-app,ingress chooses lessons.
const program = await buildProgram();
const chosen = process.env['LESSONS']?.split(',');
const course = await readLessons('en');
const isChosen = ({ id }: Lesson): boolean => chosen?.includes(id) ?? true;
const declaring = course.filter((lesson) => hostPortsOf(lesson).length > 0);
/** Their texts have the port that a load balancer reports, which is 80 or 443 if it can be. */
const withIngress = course.filter(({ steps }) =>
  steps.some(({ objects }) => objects.some(({ paths }) => paths.some((one) => one.startsWith('status.loadBalancer.')))),
);

const hosts = sampleOf('addresses', ['127.0.0.1', '::1'], 1);

it('finds the lessons that name a port', () => {
  expect(declaring.map(({ id }) => id)).toContain('docker-build');
  expect(withIngress.map(({ id }) => id)).toContain('ingress');
});

for (const lesson of sampleOf('lessons with ports', declaring.filter(isChosen), 1))
  describe(lesson.id, () => {
    const ports = hostPortsOf(lesson);
    const defaults = ports.map(({ defaultPort }) => defaultPort);
    const takeAll = (host: string) =>
      Promise.all([...defaults, ...nodePortsOf(lesson)].map((port) => takePort(port, host, lesson)));

    it.for(hosts)('is played while another program has its ports on %s', async (host) => {
      await takeAll(host);
      for (const port of await playForPorts(lesson)) expect(defaults).not.toContain(port);
    });

    it('is played while Windows has reserved its ports', async () => {
      reservePorts(defaults);
      for (const port of await playForPorts(lesson)) expect(defaults).not.toContain(port);
    });

    it('is played by a learner who chooses other ports', async () => {
      const own = ports.map(({ id }, index) => [id, String(18_080 + index)] as const);
      expect(await playForPorts(lesson, { ownPorts: new Map(own) })).toEqual(own.map(([, port]) => Number(port)));
    });

    const usesPort = (step: object): boolean => ports.some(({ id }) => JSON.stringify(step).includes(`{{${id}}}`));
    const first = lesson.steps.find(({ hostPorts }) => hostPorts)?.id ?? '';
    const last = lesson.steps.findLast((step) => step.checks.length > 0 && usesPort(step))?.id ?? '';
    const plans = [
      { button: 'Show me', stepId: first },
      { button: 'Retry this step', stepId: last },
      { button: 'Start here', stepId: last },
    ] as const;
    it.for(sampleOf('buttons', plans, 1))(
      'is finished after $button at $stepId, while its ports are taken',
      async (plan) => {
        await takeAll('127.0.0.1');
        await retryLesson(lesson.id, plan, { program });
      },
    );
  });

for (const lesson of sampleOf('lessons with port 80', withIngress.filter(isChosen), 1))
  describe(lesson.id, () => {
    /** A user who may not listen on these ports has a lab that may not either. */
    const takeAll = async (host: string): Promise<void> => {
      for (const port of [80, 443])
        await takePort(port, host, lesson).catch((error: unknown) => expect(codeOf(error)).toBe('EACCES'));
    };

    it.for(hosts)('is played while another program has port 80 on %s', async (host) => {
      await takeAll(host);
      const shown = await playForProgress(lesson, {});
      const values = Object.values(shown.found).flatMap((object) => Object.values(object.values));
      expect(values).not.toEqual([]);
      // The lab keeps 127.0.0.1 beside a program on ::1, and warns of it.
      if (host !== '::1') expect(values).not.toContain('80');
    });

    if (isReplayable({ ...lesson, ownLab: true }))
      it('is finished after Start here, while port 80 is taken', async () => {
        await takeAll('127.0.0.1');
        const stepId = lesson.steps.findLast(({ checks }) => checks.length > 0)?.id ?? '';
        await retryLesson(lesson.id, { button: 'Start here', stepId }, { program });
      });
  });

/** The lab opens a node port on the computer too, though these lessons reach it from a pod. */
function nodePortsOf({ id, steps }: Lesson): readonly number[] {
  const solutions = steps.flatMap(({ solution }) => solution).map((file) => readCourseFile(id, file));
  return solutions.flatMap((text) => [...text.matchAll(/nodePort: (\d+)/g)].map(([, port]) => Number(port)));
}

/** Resolves with the ports that the lesson shows at its end. */
async function playForPorts(lesson: Lesson, options: Pick<PlayOptions, 'ownPorts'> = {}): Promise<readonly number[]> {
  const { values } = await playForProgress(lesson, options);
  return hostPortsOf(lesson).map(({ id, defaultPort }) => Number(values[id] ?? defaultPort));
}

async function playForProgress({ id }: Lesson, options: Pick<PlayOptions, 'ownPorts'>): Promise<LessonProgress> {
  let lastSession: LessonSession | undefined;
  const beforeStep: PlayOptions['beforeStep'] = async ({ sessions }) => {
    [lastSession] = sessions;
  };
  await playLesson(id, { program, ...options, beforeStep });
  return lastSession?.state.progress ?? noProgress;
}
