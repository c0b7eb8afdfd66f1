import { concatBytes, messageOf, ownValue, sha256 } from '../../base/index.ts';
import { readDockerignore } from '../../docker/cli/index.ts';
import type { RunPart, WorkflowResult } from '../../protocol/index.ts';
import { runAction, whyMissing } from '../actions/run-action.ts';
import { fileEntry, runnerFolder, textIn } from '../container/job-container.ts';
import { pathInside, resolveIn } from '../container/paths.ts';
import { expand, expandText, expandTexts, holds, type Scope } from '../file/expressions.ts';
import type { Step } from '../file/workflow.ts';
import { defaultVariables } from './contexts.ts';
import type { RunningJob, RunningStep, Texts } from './run.ts';
import { timeLimit } from './time-limit.ts';
import { readVariableFile } from './variable-file.ts';

/** What later steps see in `steps`. With `continue-on-error`, a failure is the outcome but not the conclusion. */
export interface StepEnd {
  readonly outcome: WorkflowResult;
  readonly conclusion: WorkflowResult;
  readonly outputs: Texts;
}

const stepFolder = `${runnerFolder}/step`;
/** The files through which a step talks to the runner, by the names of their variables. */
const commandFiles = Object.fromEntries(
  ['ENV', 'OUTPUT', 'PATH', 'STEP_SUMMARY'].map((name) => [`GITHUB_${name}`, `${stepFolder}/${name.toLowerCase()}`]),
);
const shells = { bash: 'bash -e -o pipefail {0}', sh: 'sh -e {0}' };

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
      await (step.uses === undefined
        ? runScript(running, step, scope)
        : runAction(running, step.uses, expandTexts(step.with, scope))
      )
        .catch((error: unknown) => Promise.reject(signal.aborted ? signal.reason : error))
        .finally(() => limit.dispose());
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

async function runScript(running: RunningStep, step: Step, scope: Scope): Promise<void> {
  const { run, job, container, log, environment, signal } = running;
  const settings = { ...run.workflow.defaults?.run, ...job.defaults?.run, ...step };
  const script = expandText(step.run, scope);
  const shell = expandText(settings.shell, scope) || (job.container === undefined ? 'bash -e {0}' : 'sh');
  const line = ownValue<string>(shells, shell) ?? shell;
  if (!line.includes('{0}')) throw new Error(`The lab has no shell '${shell}'. Use bash or sh.`);
  const folder = resolveIn(run.contexts.github.workspace, expandText(settings['working-directory'], scope));
  if (!(await container.has(folder)))
    throw new Error(`The working directory '${folder}' does not exist. Is actions/checkout before this step?`);
  const file = `${stepFolder}/script`;
  log.say(script.trimEnd(), 'command');
  await container.put([fileEntry(file, script), ...Object.values(commandFiles).map((name) => fileEntry(name, ''))]);
  const args = line
    .trim()
    .split(/\s+/)
    .map((word) => word.replace('{0}', file));
  const exitCode = await container.run({ args, folder, environment, print: log.print }, signal);
  log.flush();
  await obeyFiles(running);
  if (exitCode !== 0)
    throw new Error([`Process completed with exit code ${exitCode}.`, ...whyMissing(log.missingProgram)].join('\n'));
}

async function obeyFiles({ container, log, env, path }: RunningStep): Promise<void> {
  const entries = await container.get(stepFolder);
  const read = (name: string) => textIn(entries, `${stepFolder}/${name}`);
  Object.assign(env, readVariableFile(read('env'), 'env'));
  for (const [name, value] of Object.entries(readVariableFile(read('output'), 'output'))) log.outputs.set(name, value);
  path.unshift(...read('path').split('\n').filter(Boolean).reverse());
  if (read('step_summary') === '') return;
  log.say('Summary', 'group');
  await log.print(1, read('step_summary'));
}

/** hashFiles, for the files that the workspace has now: the hash of their hashes. */
async function fileHasher({ run, container }: RunningJob): Promise<(patterns: readonly string[]) => string> {
  const { workspace } = run.contexts.github;
  const files = (await container.get(workspace)).filter(({ type }) => type === 'file');
  const bytesOf = (hex: string) => Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
  return (patterns) => {
    const filter = readDockerignore(patterns.join('\n')); // the same patterns
    const found = files.filter(({ name }) => filter.isIgnored(pathInside(workspace, name) ?? ''));
    return found.length === 0 ? '' : sha256(concatBytes(found.map(({ data }) => bytesOf(sha256(data)))));
  };
}
