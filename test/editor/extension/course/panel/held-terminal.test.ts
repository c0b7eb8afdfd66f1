// @module-tag mocks-vscode
import { expect, it, onTestFinished, vi } from 'vitest';
import { readLessonAt } from '../../../../../scripts/lesson/course.ts';
import { Emitter } from '../../../../../src/base/index.ts';
import { HeldTerminal } from '../../../../../src/editor/extension/course/panel/held-terminal.ts';
import type { CommandEvent } from '../../../../../src/editor/extension/views/terminal/terminal-tab.ts';
import { noProgress, stateWithoutCluster } from '../../../../../src/editor/lessons/index.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

const lesson = await readLessonAt('rollout', 'en');
const loop = 'kubectl exec client -- sh -c "while true; do curl -sS http://kubia; sleep 0.5; done"';
const attached = 'docker run --name kubia-container kubia -p 4100:8080 -d';

/** A lesson's terminal, in which a line has just started. */
function start(line: string) {
  vi.useFakeTimers();
  const commands = new Emitter<CommandEvent>();
  const fronts = new Emitter<unknown>();
  const screen = { front: undefined as string | undefined, changeCount: 0 };
  const schedule = (delayMs: number, run: () => void) => {
    const timer = setTimeout(run, delayMs);
    return { dispose: () => clearTimeout(timer) };
  };
  const held = new HeldTerminal({
    lessonId: lesson.id,
    terminal: { onCommand: commands.event, onDidChangeFront: fronts.event, frontCommandIn: () => screen.front },
    clock: { schedule },
    onChange: () => screen.changeCount++,
  });
  onTestFinished(() => {
    held.dispose();
    vi.useRealTimers();
  });
  screen.front = line;
  commands.fire({ type: 'started', command: line });
  const warningAfter = (seconds: number, shownStep = 'release', doneSteps: readonly string[] = []) => {
    vi.advanceTimersByTime(seconds * 1000);
    return held.warningFor(stateWithoutCluster(lesson, { ...noProgress, shownStep, doneSteps }));
  };
  return { commands, fronts, screen, warningAfter };
}

it('names Ctrl-C for a command that does not end, until it has ended', () => {
  const { commands, screen, warningAfter } = start(attached);
  expect(warningAfter(3)).toBeUndefined();
  expect(warningAfter(1)).toEqual({ text: expect.stringMatching(/^“docker run --name.* still running.*Ctrl-C/) });
  commands.fire({ type: 'ended', command: attached, exitCode: 130 });
  expect([warningAfter(0), screen.changeCount]).toEqual([undefined, 2]);
});

it.each([loop, 'kubectl get pods -w'])('offers another terminal while %s is in front', (line) => {
  const { fronts, screen, warningAfter } = start(line);
  expect(warningAfter(4)).toMatchObject({ text: expect.stringContaining('Ctrl-C'), type: 'openTerminal' });
  screen.front = undefined;
  fronts.fire(undefined);
  expect([warningAfter(0), warningAfter(60)]).toEqual([undefined, undefined]);
});

it('gives a slow command of the step more time', () => {
  const { warningAfter } = start('kubectl  rollout status deployment/kubia');
  expect([warningAfter(29), warningAfter(1)?.text]).toEqual([undefined, expect.stringContaining('Ctrl-C')]);
});

it.each(['k exec -it web -- sh', 'kubectl -n a edit deploy/web', 'vi a.yaml', 'ssh node-1', 'cat a | less', 'python3'])(
  'says nothing while the learner types into %s',
  (line) => expect(start(line).warningAfter(60)).toBeUndefined(),
);

it('says nothing in a reading, or in a step that is done', () => {
  const { warningAfter } = start(attached);
  expect([warningAfter(60, 'rolling'), warningAfter(0, 'release', ['release'])]).toEqual([undefined, undefined]);
});
