// @module-tag virtual-time
import { expect, it, vi } from 'vitest';
import { lessonsFolder, readLessonAt } from '../../../scripts/lesson/course.ts';
import { type Lab, withLab } from '../../../scripts/lesson/lab.ts';
import { shellOptionsOf } from '../../../scripts/lesson/play-lesson.ts';
import { PlayerTerminals } from '../../../src/editor/extension/course/player/player-terminals.ts';
import { createLessonScene } from '../../../src/editor/extension/course/scene/lesson-scene.ts';
import type { Lesson } from '../../../src/editor/lessons/index.ts';
import { buildProgram } from '../../support/program.ts';

vi.setConfig({ testTimeout: 120_000 });
const program = await buildProgram();

type Run = (line: string) => Promise<string>;

/** Plays in a lab with the user's default, in virtual time. */
const inUsersLab = (play: (run: Run, lab: Lab) => Promise<void>): Promise<void> =>
  withLab({ program, time: 'virtual', isOnDisk: false, strictInit: true }, async (lab) => {
    const terminals = new PlayerTerminals(await shellOptionsOf(lab, program));
    const place = { workspaceFolders: [lab.home], workingFolder: lab.home, kubeconfig: lab.session.kubeconfigPath };
    const terminal = terminals.enter(place, true, () => undefined);
    await play(async (line) => (await terminal.run({ run: line })).output, lab).finally(() => terminals.stop());
  });

const startPod = (name: string, command = 'sleep 1d'): string =>
  `kubectl run ${name} --image=busybox -- ${command} && kubectl wait --for=condition=Ready pod/${name}`;

const noHandler = 'The container waits to be killed, because its PID 1 has no handler for the stop signal.';

it('says why a pod waits for its grace period', () =>
  inUsersLab(async (run) => {
    await run(startPod('deaf'));
    await run(startPod('slow', `sh -c 'trap "sleep 20; exit" TERM; sleep 1d & wait'`));
    await run('kubectl delete pod deaf slow --wait=false; sleep 5');
    expect(await run('drydock why; echo "exit $?"')).toMatchInlineSnapshot(`
      "Warning: pod/deaf
        The container waits to be killed, because its PID 1 has no handler for the stop signal.
        You can just wait: SIGKILL ends it after the grace period of 30 s. For a quick stop next time, handle SIGTERM in the program, or start it with tini.
        The editor offers: Open manifest

      Note: pod/slow
        The container was asked to stop, but its program still runs.
        If it has not ended after the grace period of 30 s, SIGKILL ends it.
        The editor offers: Open manifest

      Problems found in the namespace default: 1
      exit 1
      "
    `);
    expect(await run('kubectl wait --for=delete pod/slow')).toContain(
      'hint: pod/slow: The container was asked to stop',
    );
    expect(await run('kubectl delete pod deaf')).toContain(`hint: pod/deaf: ${noHandler}`);
  }));

it('says which pods hold up the deletion of a namespace, and nothing about one that stops at once', () =>
  inUsersLab(async (run) => {
    await run('kubectl create namespace a; kubectl run -n a deaf --image=busybox -- sleep 1d');
    await run(`kubectl run -n a slow --image=busybox -- sh -c 'trap "" TERM; sleep 1d'`);
    await run('kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod -A -l run');
    expect(await run('kubectl delete pod web')).not.toContain('hint');
    const output = await run('kubectl delete namespace a');
    expect(output).toContain(`hint: pod/deaf: ${noHandler}`);
    expect(output).toContain('hint: pod/slow: The container was asked to stop');
  }));

it('says why a failed liveness probe does not restart a container yet', () =>
  inUsersLab(async (run) => {
    const probe =
      '{"spec":{"containers":[{"name":"a","livenessProbe":{"exec":{"command":["test","-e","/tmp/ok"]},"periodSeconds":1}}]}}';
    await run(`kubectl run a --image=busybox --override-type=strategic --overrides='${probe}' -- sleep 1d; sleep 25`);
    const output = (await run('drydock why')).replace(/\s+/g, ' ');
    expect(output).toContain(noHandler);
    expect(output).toContain('failed liveness probe');
  }));

it('says why a Docker container ignores a signal', () =>
  inUsersLab(async (run) => {
    await run('docker run -d --name deaf busybox sleep 1d; docker run -d --init --name init busybox sleep 1d');
    expect(await run('docker kill -s TERM deaf')).toContain('hint: deaf: PID 1 has no handler for SIGTERM');
    const output = await run('docker stop deaf > stopped 2>&1 & sleep 6; drydock why; wait');
    expect(output.replace(/\s+/g, ' ')).toContain(noHandler);
    expect(await run('cat stopped')).toContain(`hint: deaf: ${noHandler}`);
    expect(await run('docker stop init')).not.toContain('hint');
    expect((await run('docker wait deaf init')).match(/\d+/g)).toEqual(['137', '143']);
  }));

it("gives the quick end to a lesson's pods and containers, and not to the user's", () =>
  inUsersLab(async (run, { session, home }) => {
    const lesson: Lesson = {
      ...(await readLessonAt('pods', 'en')),
      ...{ namespace: 'lesson', start: [], broken: [] },
      resources: [
        { group: '', resource: 'pods', name: 'during', labelSelector: undefined },
        { group: '', resource: 'namespaces', name: undefined, labelSelector: 'team=a' },
        { group: 'lab.drydock.dev', resource: 'dockercontainers', name: 'during', labelSelector: undefined },
      ],
    };
    const start = (name: string) => run(`${startPod(name)}; docker run -d --name ${name} busybox sleep 1d; sleep 2`);
    const stop = (name: string) => run(`kubectl delete pod ${name}; docker stop ${name}`);
    const scene = createLessonScene(session, lesson, lessonsFolder, { ...program, folder: home, onLog: expect.fail });
    await start('before');
    await scene.set();
    await start('during');
    await run('kubectl create namespace team; kubectl label namespace team team=a');

    for (const namespace of ['lesson', 'team']) {
      await run(
        `kubectl run -n ${namespace} a --image=busybox -- sleep 1d; sleep 5; kubectl delete -n ${namespace} pod a`,
      );
      expect(await run(`kubectl events -n ${namespace}`)).toContain('the lab ended it at once');
    }
    const quick = await stop('during');
    expect(quick).toContain('The quick end is simulated');
    expect(quick).not.toContain('waits to be killed');
    expect((await stop('before')).match(/waits to be killed/g)).toHaveLength(2);

    await scene.dispose();
    await start('after');
    expect((await stop('after')).match(/waits to be killed/g)).toHaveLength(2);
  }));
