import { ownValue, workflowText } from '../../../base/index.ts';
import { languageLines, whyMissing } from '../actions/run-action.ts';
import { fileEntry, runnerFolder, textIn } from '../container/job-container.ts';
import { resolveIn } from '../container/paths.ts';
import { noServiceAccountLines } from '../container/service-account.ts';
import { expandText, type Scope } from '../file/expressions.ts';
import type { Step } from '../file/workflow.ts';
import type { RunningStep } from './run.ts';
import { readVariableFile } from './variable-file.ts';

const stepFolder = `${runnerFolder}/step`;
/** The files through which a step talks to the runner, by the names of their variables. */
export const commandFiles = Object.fromEntries(
  ['ENV', 'OUTPUT', 'PATH', 'STEP_SUMMARY'].map((name) => [`GITHUB_${name}`, `${stepFolder}/${name.toLowerCase()}`]),
);
const shells = { bash: 'bash -e -o pipefail {0}', sh: 'sh -e {0}', python: 'python {0}' };

/** Runs the script of a `run` step. Rejects if it fails. */
export async function runScript(running: RunningStep, step: Step, scope: Scope): Promise<void> {
  const { run, job, container, log, environment, signal } = running;
  const settings = { ...run.workflow.defaults?.run, ...job.defaults?.run, ...step };
  const script = expandText(step.run, scope);
  const shell = expandText(settings.shell, scope) || (job.container === undefined ? 'bash -e {0}' : 'sh');
  const line = ownValue<string>(shells, shell) ?? shell;
  if (!line.includes('{0}'))
    throw new Error(workflowText("The lab has no shell '{0}'. Use bash, sh or python.", shell));
  const folder = resolveIn(run.contexts.github.workspace, expandText(settings['working-directory'], scope));
  if (!(await container.has(folder)))
    throw new Error(
      workflowText("The working directory '{0}' does not exist. Is actions/checkout before this step?", folder),
    );
  const file = `${stepFolder}/script`;
  log.say(script.trimEnd(), 'command');
  await container.put([fileEntry(file, script), ...Object.values(commandFiles).map((name) => fileEntry(name, ''))]);
  const args = line
    .trim()
    .split(/\s+/)
    .map((word) => word.replace('{0}', file));
  const exitCode = await container.run({ args, folder, environment, print: log.print }, signal);
  log.flush();
  await readCommandFiles(running);
  if (exitCode === 0) return;
  const advice = log.missesCluster ? noServiceAccountLines : whyMissing(log.missingProgram);
  const cause = languageLines('command', log.missingProgram);
  throw new Error([...cause, `Process completed with exit code ${exitCode}.`, ...advice].join('\n'));
}

/** Takes over the variables, outputs, PATH and summary that the script has written to its command files. */
async function readCommandFiles({ container, log, env, path }: RunningStep): Promise<void> {
  const entries = await container.get(stepFolder);
  const read = (name: string) => textIn(entries, `${stepFolder}/${name}`);
  Object.assign(env, readVariableFile(read('env'), 'env'));
  for (const [name, value] of Object.entries(readVariableFile(read('output'), 'output'))) log.outputs.set(name, value);
  path.unshift(...read('path').split('\n').filter(Boolean).reverse());
  if (read('step_summary') === '') return;
  log.say('Summary', 'group');
  await log.print(1, read('step_summary'));
}
