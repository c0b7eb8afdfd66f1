// @module-tag virtual-time
import { expect, it, vi } from 'vitest';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { withLab } from '../../../scripts/lesson/lab.ts';
import { GraphCheck } from '../../../scripts/lesson/true-graph/graph-check.ts';
import { expectTruePicture } from '../../../scripts/lesson/true-picture.ts';
import { messageOf } from '../../../src/base/index.ts';
import { type LessonStep, noProgress } from '../../../src/editor/lessons/index.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { buildProgram } from '../../support/program.ts';

vi.setConfig({ testTimeout: 300_000 });
const program = await buildProgram();

it('finds a stale picture, a subject that is not drawn, and an undeclared problem', () =>
  withLab({ program, time: 'virtual', isOnDisk: false }, async ({ session }) => {
    const check = new GraphCheck(session);
    const lesson = await readLessonAt('pods', 'en');
    const written = lesson.steps.find(({ id }) => id === 'complete') as LessonStep; // about the pod cache
    const judge = (changes: Partial<LessonStep>): Promise<string> => {
      const step = { ...written, ...changes };
      const state = { lesson: { ...lesson, steps: [step] }, step, progress: noProgress };
      return expectTruePicture(check, session, () => state).then(() => 'true', messageOf);
    };
    const pods = session.client.resource(resourceRefs.Pod);
    const metadata = { namespace: 'pods', name: 'cache' };
    const createPod = (...names: readonly string[]): Promise<unknown> => {
      const containers = names.map((name) => ({ name, image: 'redis:0.0' }));
      return pods.create({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers } });
    };
    await session.client
      .resource(resourceRefs.Namespace)
      .create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'pods' }, spec: {} });
    await session.clock.sleep(1000);
    await createPod('one', 'two');
    await session.clock.sleep(3000);
    expect(await judge({ problems: ['image-not-here'] })).toBe('true');

    check.graph.dispose(); // the picture stays as it is
    await pods.delete(metadata, { gracePeriodSeconds: 0 });
    await createPod('one', 'two', 'three');
    const stale = await judge({ problems: ['image-not-here'] });
    expect(stale).toContain('apps: missing container: three in Pod pods/cache is not drawn');
    expect(stale).toContain('objects: missing container: three in Pod pods/cache is not drawn');
    const wrongView = await judge({ view: 'docker' });
    expect(wrongView).toMatch(/^the view docker does not draw .*\n"problems" lacks image-not-here, .* Pod cache: /);
    expect(wrongView).toMatchSnapshot();
    check.dispose();
  }));
