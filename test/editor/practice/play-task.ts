import { restoreNodes } from '../../../src/editor/extension/cluster/break/lesson-nodes.ts';
import { expectReason } from '../../support/ask-why.ts';
import type { Task } from '../../../src/editor/practice/index.ts';
import type { PracticeLab } from './lab.ts';

/** A scene's pods start within this time, and its checks have been asked. */
const settleMs = 2500;
/** Checks that wait for a dropped connection take seconds each, and come one after the other. */
const refusalMs = 25_000;

/** The task is open at the start, and its solution solves it. */
export function playSolution(lab: PracticeLab, { number, reason }: Task, seed: number): Promise<void> {
  const exercise = lab.make({ task: number, seed });
  return lab.play(exercise, async (open) => {
    await open.expectUnsolved('the untouched task', settleMs);
    if (reason !== undefined) await expectReason(open.cluster, undefined, reason);
    await open.solve(exercise.solution);
    await open.expectSolved('the solution');
  });
}

export async function playOtherSolution(lab: PracticeLab, { number }: Task, seed: number): Promise<void> {
  const exercise = lab.make({ task: number, seed });
  const { otherSolution } = exercise;
  if (otherSolution === undefined) return;
  await lab.play(exercise, async (open) => {
    await open.solve(otherSolution);
    await open.expectSolved('another right answer');
  });
}

/** Without a near miss of its own, the task is tried with the repair command. */
export function playNearMiss(lab: PracticeLab, { number }: Task, seed: number): Promise<void> {
  const exercise = lab.make({ task: number, seed });
  return lab.play(exercise, async (open) => {
    await (exercise.shortCut === undefined ? restoreNodes(open.cluster) : open.act(exercise.shortCut));
    for (const { id, kind } of open.session.state.step.checks) if (kind === 'answer') open.session.write(id, 'a guess');
    await open.expectUnsolved('a near miss', refusalMs);
  });
}
