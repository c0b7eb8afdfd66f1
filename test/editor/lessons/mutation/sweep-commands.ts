// A lab can't be copied, and a play takes seconds. So one play tries a mutant in each step, and only suspects play alone.
import type { Correction } from './corrections.ts';
import { type CommandMutant, type MutantPlayer, withMutantPlayer } from './mutant-player.ts';
import type { Program } from '../../../support/program.ts';

/** What has become of a lesson's mutants. */
export interface CommandSweepReport {
  /** The command failed, or its step did not pass. */
  readonly refused: string[];
  /** The step passed, and so did the rest of the lesson. */
  readonly harmless: string[];
  /** A later step, or the step of a corrected value, did not pass, and showed a warning. */
  readonly advised: string[];
  /** Such a step did not pass, and showed none. */
  readonly deadEnds: string[];
  /** The step passed after a wrong value was corrected, and no object kept that value. */
  readonly corrected: string[];
  /** The step passed after a wrong value was corrected, but an object kept that value. */
  readonly wrongTicks: string[];
}

type Play = <T>(use: (player: MutantPlayer) => Promise<T>) => Promise<T>;

/** Tries the mutants of a lesson's commands whose ids match. Rejects if the lesson's own solution fails. */
export async function sweepCommands(lessonId: string, program: Program, only: RegExp): Promise<CommandSweepReport> {
  const report: CommandSweepReport = {
    refused: [],
    harmless: [],
    advised: [],
    deadEnds: [],
    corrected: [],
    wrongTicks: [],
  };
  const durationsMs = new Map<string, number>();
  const play: Play = (use) => withMutantPlayer(lessonId, program, durationsMs, use);
  const corrections = new Set<Correction>();
  const untried = new Set(
    await play(async (player) => {
      for (const _ of player.stepIds)
        for (const one of await player.solveForCorrections()) if (only.test(one.id)) corrections.add(one);
      return player.mutants.filter(({ id }) => only.test(id));
    }),
  );

  let ticked: readonly CommandMutant[] = [];
  while (untried.size > 0) ticked = [...ticked, ...(await play((player) => findTicked(player, untried, report)))];

  while (ticked.length > 0) {
    const group = [...new Map(ticked.map((mutant) => [mutant.stepId, mutant])).values()];
    await followToEnd(play, group, report);
    ticked = ticked.filter((mutant) => !group.includes(mutant));
  }

  while (corrections.size > 0) await play((player) => tryCorrections(player, corrections, report));
  return report;
}

/** Takes at least one correction out of `untried`. The play ends at the first step that does not pass. */
async function tryCorrections(
  player: MutantPlayer,
  untried: Set<Correction>,
  report: CommandSweepReport,
): Promise<void> {
  let isLabClean = true;
  for (const [index, stepId] of player.stepIds.entries()) {
    const ahead = [...untried].filter((one) => player.stepIds.includes(one.stepId, index));
    if (ahead.length === 0) return;
    const wrong = ahead.find((one) => one.stepId === stepId);
    if (wrong === undefined) {
      if (isLabClean) await player.solve();
      else if (!(await player.attempt([])).hasTicked) return;
      continue;
    }

    const { hasTicked, leftovers } = await player.correct(wrong);
    isLabClean = false;
    untried.delete(wrong);
    if (!hasTicked) {
      const advice = await player.readAdvice();
      report[advice ? 'advised' : 'deadEnds'].push(`${wrong.id}\n  ${stepId}: ${advice || player.readReasons()}`);
      return;
    }
    if (leftovers.length === 0) report.corrected.push(wrong.id);
    else report.wrongTicks.push(`${wrong.id}\n  ${leftovers.join(', ')}`);
  }
}

/** Takes at least one mutant out of `untried`. The play ends when the solution can't repair a refused one. */
async function findTicked(
  player: MutantPlayer,
  untried: Set<CommandMutant>,
  { refused }: CommandSweepReport,
): Promise<readonly CommandMutant[]> {
  const ticked: CommandMutant[] = [];
  let isLabClean = true;
  for (const [index, stepId] of player.stepIds.entries()) {
    const ahead = [...untried].filter((mutant) => player.stepIds.includes(mutant.stepId, index));
    if (ahead.length === 0) break;
    const candidates = ahead.filter((mutant) => mutant.stepId === stepId);
    if (candidates.length === 0) {
      if (isLabClean) await player.solve();
      else if (!(await player.attempt([])).hasTicked) break;
      continue;
    }

    const { tried, hasTicked } = await player.attempt(candidates);
    const goesOn = hasTicked || (await player.attempt([])).hasTicked;
    if (!goesOn && ticked.length > 0) break; // an earlier mutant may be the cause
    isLabClean = false;
    for (const mutant of tried) {
      untried.delete(mutant);
      if (hasTicked && mutant === tried.at(-1)) ticked.push(mutant);
      else refused.push(mutant.id);
    }
    if (!goesOn) break;
  }
  return ticked;
}

/** Plays the whole lesson with mutants of different steps. If it stops, each half of them plays again. */
async function followToEnd(play: Play, group: readonly CommandMutant[], report: CommandSweepReport): Promise<void> {
  const [verdict, detail] = await play(async (player): Promise<[keyof CommandSweepReport, string]> => {
    for (const stepId of player.stepIds) {
      const mutant = group.find((one) => one.stepId === stepId);
      try {
        if (mutant === undefined) await player.solve();
        else if (!(await player.attempt([mutant])).hasTicked) return ['refused', ''];
      } catch (error) {
        const advice = await player.readAdvice();
        return [advice ? 'advised' : 'deadEnds', `\n  ${stepId}: ${advice || error}`];
      }
    }
    return ['harmless', ''];
  });
  if (verdict === 'harmless' || group.length === 1) report[verdict].push(...group.map(({ id }) => id + detail));
  else
    for (const half of [group.slice(0, group.length / 2), group.slice(group.length / 2)])
      await followToEnd(play, half, report);
}
