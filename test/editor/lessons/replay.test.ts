// @module-tag virtual-time
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { withLab } from '../../../scripts/lesson/lab.ts';
import { replayInNewLab } from '../../../scripts/lesson/replay.ts';
import { drawRetryPlan, retryLesson } from '../../../scripts/lesson/retry-lesson.ts';
import { root } from '../../../scripts/root.ts';
import { parseLearnerScript } from '../../../src/editor/extension/course/player/learner-script.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { isWindows } from '../../support/portable.ts';
import { buildProgram } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.setConfig({ testTimeout: 600_000 });
const program = await buildProgram();
const template = path.join(root, 'media', 'my-lesson');
const seed = Number(process.env['SEED'] ?? 1);

/** A copy of the template whose step `scale` has this solution. */
function teachersLesson(instead: readonly unknown[]): string {
  const folder = path.join(temporaryFolder(), 'my-lesson');
  cpSync(template, folder, { recursive: true });
  writeFileSync(path.join(folder, 'learner.yaml'), JSON.stringify({ scale: { instead } }));
  return folder;
}

it('finishes a wrecked lesson after Retry this step', async () => {
  const { stepId } = drawRetryPlan(await readLessonAt('manifest', 'en'), seed);
  await retryLesson('manifest', { button: 'Retry this step', stepId }, { program });
});

it('finishes the teacher’s template after Show me', () =>
  retryLesson(template, { button: 'Show me', stepId: 'scale' }, { program }));

it('keeps the player’s docker login for the learner after Start here', () =>
  retryLesson('docker-push', { button: 'Start here', stepId: 'push' }, { program }));

it('finds the kinds that the replay has installed', () =>
  retryLesson('gateway-api', { button: 'Start here', stepId: 'route' }, { program }));

it('cancels a replay in the middle of a command, and runs no later one', async () => {
  const abort = new AbortController();
  const replay = replayInNewLab(teachersLesson(['echo begun; sleep 30; echo ended', 'echo later']), {
    program,
    signal: abort.signal,
    onReport: (_, [entry]) => entry?.text === 'begun' && abort.abort(new Error('cancelled')),
  });
  await expect(replay).rejects.toThrow(
    new Error('replay of step scale: cancelled\n$ echo begun; sleep 30; echo ended\nbegun'),
  );
});

it('reports the step and the output of a failed replay', async () => {
  const report = [
    'replay of step scale: "kubectl delete pod nobody" fails',
    '$ kubectl delete pod nobody',
    'Error from server (NotFound): pods "nobody" not found',
  ];
  const replay = replayInNewLab(teachersLesson(['kubectl delete pod nobody', 'echo later']), { program });
  await expect(replay).rejects.toThrow(new Error(report.join('\n')));
});

it('shows no command of an earlier step that still runs', async () => {
  const folder = teachersLesson([]);
  writeFileSync(
    path.join(folder, 'learner.yaml'),
    'guess: { first: [{ run: kubectl get pods -w, keepsRunning: true }] }',
  );
  const onReport = vi.fn();
  await replayInNewLab(folder, { program, target: { stepId: 'scale', isShown: true }, onReport });
  expect(onReport).toHaveBeenLastCalledWith('scale', [
    { kind: 'command', title: 'kubectl scale deployment/web --replicas=3', text: 'deployment.apps/web scaled' },
  ]);
});

it.each([
  ['in the learner’s language', {}, '현재 버전에서는 이렇게 씁니다'],
  ['in English if a teacher’s script waits for a text', { until: 'Today this is' }, 'Today this is'],
])('runs the tools %s', async (_, wait, hint) => {
  const folder = teachersLesson([
    { run: 'kubectl run old --image=nginx --generator=run-pod/v1 || true', ...wait },
    'echo Today this is: kubectl run mine',
    'kubectl scale deployment/web --replicas=3',
  ]);
  const onReport = vi.fn();
  await replayInNewLab(folder, { program, target: { stepId: 'scale', isShown: true }, onReport });
  expect(onReport.mock.lastCall?.[1]).toMatchObject([
    {
      text: `error: unknown flag: --generator\nSee 'kubectl run --help' for usage.\n${hint}: kubectl run old --image=nginx`,
    },
    { text: 'Today this is: kubectl run mine' },
    { text: 'deployment.apps/web scaled' },
  ]);
});

it('starts no program of the computer for a teacher’s script, even in a trusted window', async ({ skip }) => {
  skip(isWindows, 'the stub is a script of sh');
  const bin = temporaryFolder();
  const trace = path.join(bin, 'has-run');
  writeFileSync(path.join(bin, 'stub'), `#!/bin/sh\n: > '${trace}'\n`, { mode: 0o755 });
  vi.stubEnv('PATH', bin);
  onTestFinished(() => void vi.unstubAllEnvs());
  const replay = replayInNewLab(teachersLesson(['stub']), { program });
  await expect(replay).rejects.toThrow('stub: 이 컴퓨터의 프로그램은 신뢰하는 폴더에서만');
  expect(existsSync(trace)).toBe(false);
});

it('keeps a teacher’s script out of another lab, even with its kubeconfig', () =>
  withLab({ program, time: 'real', isOnDisk: false }, async ({ session: other }) => {
    const create = 'kubectl --kubeconfig files/other create configmap visit -n default';
    const folder = teachersLesson([`echo first\n${create} || true`, `${create} && false`]);
    mkdirSync(path.join(folder, 'files'));
    writeFileSync(path.join(folder, 'files', 'other'), readFileSync(other.kubeconfigPath));
    const replay = replayInNewLab(folder, { program, time: 'real' });
    await expect(replay).rejects.toThrow('레슨의 명령은 실습 환경에서만');
    const { items } = await other.client
      .resource(resourceRefs.ConfigMap)
      .list({ fieldSelector: 'metadata.name=visit' });
    expect(items).toEqual([]);
  }));

it('refuses "solve" in a wrong turn that is not the last', async () => {
  const lesson = await readLessonAt(template, 'en');
  const script = 'scale: { wrong: [{ do: [ls], meets: ready, solve: [ls] }, { do: [ls], meets: ready }] }';
  expect(() => parseLearnerScript(script, lesson)).toThrow('only the last wrong turn can have "solve"');
});
