// @module-tag also-long
import { setImmediate } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { countOf } from '../../../../support/gate-sample.ts';
import { durations, SimulatedComputer, type SimulatedWindow, stepIds } from './simulated-windows.ts';

const calmMs = 30_000;

/** What a learner can do in a window, and what can happen to it. */
const actions: Record<string, (window: SimulatedWindow, computer: SimulatedComputer) => void> = {
  'open a': (window) => window.open('a'),
  'open b': (window) => window.open('b'),
  close: (window) => window.close(),
  next: (window) => window.next(),
  retry: (window) => window.replay(window.page?.stepId ?? 'one'),
  'show me': (window) => window.replay('two', true),
  'start at four'(window, computer) {
    for (const id of stepIds.slice(0, 3)) computer.seen.add(`${window.run?.lesson.id}/${id}`); // the learner skips them
    void window.run?.startAt('four');
  },
  cancel: (window) => window.run?.cancelReplay(),
  'start over': (window) => window.clear('startOver'),
  'clean up': (window) => window.clear('cleanUp'),
  'set the scene': (window) => window.run?.setSceneAgain(),
  stop: (window) => window.stopLab(),
  start: (window) => window.startLab(),
  crash: (window) => window.crashLab(),
  'change the answers': (window) => (window.agrees = !window.agrees),
  'break the solution': (window) => (window.failsToPlay = !window.failsToPlay),
  'save lesson.yaml': (window) => window.changeTexts(window.language, window.revision + 1),
  language(window, computer) {
    const before = { ...window.counts, phase: window.run?.phaseName };
    window.changeTexts(window.language === 'en' ? 'ko' : 'en', window.revision);
    expect({ ...window.counts, phase: window.run?.phaseName }).toEqual(before);
    computer.require(window.run?.state.step.title.endsWith(window.language) ?? true, 'the texts are the old ones');
  },
  note(window, computer) {
    const note = `at ${computer.clock.nowMs()}`;
    window.run?.writeNote(note);
    computer.require(!window.run || window.progressOf(window.run.lesson.id).note === note, 'a note is lost');
  },
};

const move = fc.record({
  action: fc.oneof(
    fc.constantFrom(...Object.keys(actions)),
    fc.constantFrom('open a', 'next', 'next', 'retry', 'stop'),
  ),
  window: fc.oneof(
    { weight: 4, arbitrary: fc.constant(0 as const) },
    { weight: 1, arbitrary: fc.constant(1 as const) },
  ),
  thenMs: fc.constantFrom(0, 0, 50, 150, 250, 450, 1000, 2000, 5000),
});

it('keeps its rules with any actions in two windows, and comes to rest', { timeout: 600_000 }, async () => {
  const phases = new Set<string | undefined>();
  const play = async (moves: readonly { action: string; window: 0 | 1; thenMs: number }[]) => {
    await setImmediate(); // the simulated clock gives vitest no turn
    const computer = new SimulatedComputer();
    const { clock, windows } = computer;
    windows[0].open('a');
    for (const { action, window: index, thenMs } of moves) {
      const window = windows[index];
      window.focus();
      const replaying = window.run?.phaseName === 'replaying' ? window.run : undefined;
      const target = replaying?.replayView?.target;
      actions[action]?.(window, computer);
      await clock.advance(0);
      if (replaying?.phaseName === 'replaying')
        computer.require(replaying.replayView?.target === target, 'a second replay has replaced the first');
      await clock.advance(thenMs);
      phases.add(window.run?.phaseName);
    }

    await clock.advance(calmMs);
    for (const { run, labState, labId, progressOf } of windows) {
      if (run === undefined) continue;
      const lab = computer.lab(labId);
      expect(['live', 'halfBuilt', 'waitingForLab']).toContain(run.phaseName);
      if (run.phaseName === 'waitingForLab') expect(labState).toBe('stopped');
      if (run.state.scene === 'lost') expect(progressOf(run.lesson.id).sceneId).not.toBe(lab.sceneId);
    }
    for (const window of windows) window.close();
    await clock.advance(calmMs);
    expect([...new Set(computer.violations)]).toEqual([]);
    expect(clock.pendingCount).toBe(0);
  };
  await fc.assert(fc.property(fc.array(move, { maxLength: 30, size: 'max' }), play), {
    numRuns: countOf(300, 20_000),
  });
  expect([...phases].sort()).toEqual([
    ...['clearing', 'ending', 'halfBuilt', 'live', 'replaying', 'replayingElsewhere', 'waitingForLab', undefined],
  ]);
});

describe('a lesson’s run', () => {
  /** The first window is at this step of the lesson `a`. */
  async function openAt(stepId: string) {
    const computer = new SimulatedComputer();
    const [window, other] = computer.windows;
    const wait = (ms = 5000) => computer.clock.advance(ms);
    window.open('a');
    await wait();
    for (const _ of stepIds.slice(0, stepIds.indexOf(stepId))) {
      window.next();
      await wait();
    }
    expect(window.page).toEqual({ lessonId: 'a', stepId });
    return { computer, window, other, wait };
  }

  it('goes one step for two clicks on the same page', async () => {
    const { window, wait } = await openAt('two');
    window.next();
    await wait(durations.page / 2);
    window.next();
    await wait();
    expect(window.page?.stepId).toBe('three');
  });

  it('acts on a click that came while the lab was starting again', async () => {
    const { window, wait } = await openAt('three');
    window.crashLab();
    window.next();
    await wait();
    expect(window.page?.stepId).toBe('four');
  });

  it('does not look the step of Start here up in the next lesson', async () => {
    const computer = new SimulatedComputer();
    const [window] = computer.windows;
    window.open('a');
    void window.run?.startAt('four');
    window.open('b');
    await computer.clock.advance(5000);
    expect([window.counts.dialogs, window.page]).toEqual([0, { lessonId: 'b', stepId: 'one' }]);
  });

  it('gives a teacher’s changed lesson a new session, and starts no stopped lab for it', async () => {
    const { window, wait } = await openAt('two');
    window.changeTexts('en', 1);
    await wait();
    window.stopLab();
    window.changeTexts('ko', 2);
    await wait();
    expect([window.counts.sessions, window.counts.starts, window.labState]).toEqual([2, 1, 'stopped']);
  });

  it('leaves the lab stopped after a replay that was cancelled before it began', async () => {
    const { window, wait } = await openAt('two');
    window.replay('two');
    await wait(durations.dialog);
    window.run?.cancelReplay();
    window.stopLab();
    await wait();
    expect([window.counts.replays, window.labState]).toEqual([0, 'stopped']);
  });

  it('sets a scene that has failed again when its teacher saves the lesson', async () => {
    const computer = new SimulatedComputer();
    const [window] = computer.windows;
    window.failsToSetScene = true;
    window.open('a');
    await computer.clock.advance(5000);
    expect(window.run?.state.scene).toBeInstanceOf(Error);
    window.failsToSetScene = false;
    window.changeTexts('en', 0);
    await computer.clock.advance(5000);
    expect(window.run?.state.scene).toBe('set');
  });

  it('takes progress that another part of the window has saved, and does not overwrite it', async () => {
    const { window, wait } = await openAt('two');
    window.saveProgress('a', { ...window.progressOf('a'), isSkipped: true });
    await wait();
    window.next();
    await wait();
    expect(window.progressOf('a')).toMatchObject({ isSkipped: true, shownStep: 'three' });
  });

  it('completes Start over after it is closed, before the lesson opens again', async () => {
    const { window, wait } = await openAt('four');
    window.clear('startOver');
    window.close();
    window.open('a');
    await wait();
    expect([window.page?.stepId, window.run?.state.scene]).toEqual(['one', 'set']);
  });

  it('never says that the work is gone because another window has replayed', async () => {
    const { window, other, wait } = await openAt('four');
    other.open('a');
    await wait();
    window.replay('three');
    await wait(durations.dialog + durations.play);
    other.focus();
    expect(other.run?.replayView?.phase).toBe('elsewhere');
    await wait(10_000);
    expect([other.page?.stepId, other.run?.state.scene, other.scenes.has('lost')]).toEqual(['three', 'set', false]);
  });

  it('follows another window that has started over', async () => {
    const { window, other, wait } = await openAt('four');
    other.open('a');
    await wait();
    window.clear('startOver');
    await wait(10_000);
    expect([other.page?.stepId, other.run?.state.scene]).toEqual(['one', 'set']);
  });

  it('repeats a failed replay without asking, unless the learner has run a command since', async () => {
    const { window, wait } = await openAt('four');
    window.failsToPlay = true;
    const dialogs = [];
    for (const command of [undefined, undefined, 'docker volume create diary']) {
      if (command !== undefined) window.run?.commandStarted(command);
      window.replay('four');
      await wait();
      dialogs.push(window.counts.dialogs);
    }
    expect(dialogs).toEqual([1, 1, 2]);
    expect(window.run?.replayView).toMatchObject({ phase: 'stopped', error: 'the solution has failed' });
  });

  it('offers a killed window’s replay again, and asks first once another window has completed it', async () => {
    const { computer, window, wait } = await openAt('one');
    const lab = computer.lab('lesson-labs/b');
    lab.marker = { stepId: 'three', isShown: false };
    window.open('b');
    await wait();
    expect(window.run?.replayView).toMatchObject({ phase: 'stopped', target: lab.marker });
    lab.marker = undefined;
    window.agrees = false;
    window.replay('three');
    await wait();
    expect(window.counts).toMatchObject({ dialogs: 1, replays: 0 });
  });
});
