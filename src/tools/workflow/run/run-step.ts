import { concatBytes, decodeHex, messageOf } from '../../../base/index.ts';
import { readDockerignore } from '../../../formats/index.ts';
import type { RunPart, WorkflowResult } from '../../../formats/messages/index.ts';
import { sha256 } from '../../../platform/index.ts';
import { runAction } from '../actions/run-action.ts';
import { pathInside } from '../container/paths.ts';
import { expand, expandText, expandTexts, holds, type Scope } from '../file/expressions.ts';
import type { Step } from '../file/workflow.ts';
import { defaultVariables } from './contexts.ts';
import type { RunningJob, Texts } from './run.ts';
import { commandFiles, runScript } from './run-script.ts';
import { timeLimit } from './time-limit.ts';

/** What later steps see in `steps`. With `continue-on-error`, a failure is the outcome but not the conclusion. */
export interface StepEnd {
  readonly outcome: WorkflowResult;
  readonly conclusion: WorkflowResult;
  readonly outputs: Texts;
}

/** The name of a step before its expressions are replaced. */
export function plainName({ name, uses, run }: Step): string {
  return String(name ?? `Run ${uses ?? String(run).trim().split('\n')[0]}`);
}

/** Runs a step if its condition holds, and reports it. Never rejects. */
export async function runStep(
  job: RunningJob,
  step: Step,
  part: RunPart,
  outer: Scope,
  jobSignal: AbortSignal | undefined,
): Promise<StepEnd> {
  const { run } = job;
  const { clock } = run.machine;
  const log = run.log.of(part, step.line);
  const startMs = clock.elapsedMs();
  let name = plainName(step);
  let outcome: WorkflowResult = 'skipped';
  let isForgiven = false;
  try {
    const withFiles = JSON.stringify(step).includes('hashFiles')
      ? { ...outer, hashFiles: await fileHasher(job) }
      : outer;
    const env = { ...job.env, ...expandTexts(step.env, withFiles) };
    const scope = { ...withFiles, contexts: { ...outer.contexts, env } };
    name = expandText(name, scope);
    if (holds(step.if, scope)) {
      run.log.tell({ ...part, type: 'start', name });
      isForgiven = expand(step['continue-on-error'], scope) === true;
      const words = (minutes: number) => `The action '${name}' has timed out after ${minutes} minutes.`;
      const limit = timeLimit(clock, expand(step['timeout-minutes'], scope), jobSignal, words);
      const { signal } = limit;
      job.current.signal = signal;
      const own = { ...defaultVariables({ ...run.contexts.github, job: job.job.id }), ...commandFiles };
      const running = { ...job, log, signal, environment: { PATH: job.path.join(':'), ...env, ...own } };
      try {
        if (step.uses === undefined) await runScript(running, step, scope);
        else await runAction(running, step.uses, expandTexts(step.with, scope));
      } catch (error) {
        throw signal.aborted ? signal.reason : error;
      } finally {
        limit.dispose();
      }
      outcome = 'success';
    }
  } catch (error) {
    outcome = jobSignal?.aborted ? 'cancelled' : 'failure';
    log.flush();
    log.annotate(isForgiven ? 'warning' : 'error', messageOf(error));
  }
  log.flush();
  const conclusion = outcome === 'failure' && isForgiven ? 'success' : outcome;
  run.log.tell({ ...part, type: 'end', name, result: conclusion, durationMs: clock.elapsedMs() - startMs });
  return { outcome, conclusion, outputs: Object.fromEntries(log.outputs) };
}

/** hashFiles, for the files that the workspace has now: the hash of their hashes. */
async function fileHasher({ run, container }: RunningJob): Promise<(patterns: readonly string[]) => string> {
  const { workspace } = run.contexts.github;
  const files = (await container.get(workspace)).filter(({ type }) => type === 'file');
  return (patterns) => {
    const filter = readDockerignore(patterns.join('\n')); // the same patterns
    const found = files.filter(({ name }) => filter.isIgnored(pathInside(workspace, name) ?? ''));
    return found.length === 0 ? '' : sha256(concatBytes(found.map(({ data }) => decodeHex(sha256(data)))));
  };
}
