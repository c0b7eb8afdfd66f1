// Judges each mutant of a solution without the checks, and compares that with the checks' verdict.
import assert from 'node:assert/strict';
import type { CheckResult, LessonStep } from '../../../../src/editor/lessons/index.ts';
import type { KubernetesObject } from '../../../../src/kubernetes/api/index.ts';
import type { Mutant } from './mutants.ts';

/** What became of some manifests. */
export interface Outcome {
  readonly passed: boolean;
  /** What the cluster does with them, such as the result of `observeBehaviour`. */
  readonly behaviour: string;
  /** See `unexplainedChecks`. */
  readonly unexplained: readonly string[];
  /** What a milestone's trial has said. It is shown if the solution does not pass. */
  readonly trialReport?: string;
}

/** A step, task or milestone to sweep. */
export interface Subject {
  readonly solution: readonly KubernetesObject[];
  readonly mutants: readonly Mutant[];
  /** Regular expressions for the ids of the mutants that the task's text allows, as long as the app works the same. */
  readonly free: readonly string[];
  /** Applies manifests, waits for the verdict, and undoes them. `invalid`: the API server has refused them. */
  attempt(objects: readonly KubernetesObject[], mutant?: Mutant): Promise<Outcome | 'invalid'>;
}

/** The lists hold ids of mutants, and all should be empty. */
export interface SweepReport {
  readonly mutants: number;
  readonly invalid: number;
  readonly wrongPasses: readonly string[];
  readonly wrongRefusals: readonly string[];
  readonly unexplained: readonly string[];
}

/** A mutant meets the goal if its field is free and it behaves as the solution does. Rejects if the solution fails. */
export async function sweep({ solution, mutants, free, attempt }: Subject): Promise<SweepReport> {
  const reference = await attempt(solution);
  assert(reference !== 'invalid' && reference.passed, `the solution does not pass: ${JSON.stringify(reference)}`);
  const judged: (Outcome & { readonly id: string; readonly meetsGoal: boolean })[] = [];
  for (const mutant of mutants) {
    const outcome = await attempt(mutant.objects, mutant);
    if (outcome === 'invalid') continue;
    const isFree = free.some((pattern) => new RegExp(pattern).test(mutant.id));
    judged.push({ ...outcome, id: mutant.id, meetsGoal: isFree && outcome.behaviour === reference.behaviour });
  }
  return {
    mutants: mutants.length,
    invalid: mutants.length - judged.length,
    wrongPasses: judged.filter(({ passed, meetsGoal }) => passed && !meetsGoal).map(({ id }) => id),
    wrongRefusals: judged.filter(({ passed, meetsGoal }) => !passed && meetsGoal).map(({ id }) => id),
    unexplained: judged.flatMap(({ id, unexplained }) => unexplained.map((check) => `${id}: ${check}`)),
  };
}

/** The ids of the unmet checks that do not say what they found. */
export function unexplainedChecks(
  { checks }: LessonStep,
  results: ReadonlyMap<string, CheckResult>,
): readonly string[] {
  return checks.map(({ id }) => id).filter((id) => results.get(id)?.passed === false && !results.get(id)?.missing);
}
