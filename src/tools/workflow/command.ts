import { messageOf } from '../../base/index.ts';
import { type DockerMachine, EngineClient, findEngine, findLabAccess } from '../docker/index.ts';
import { showInvisible } from '../../formats/index.ts';
import { flag, type FlagValues, parseFlags, UserFiles } from '../shared/index.ts';
import { eventText, translateEvent, type WorkflowResult } from '../../formats/messages/index.ts';
import { readWorkflow } from './file/read-workflow.ts';
import type { Workflow } from './file/workflow.ts';
import { openRepository } from './git/repository.ts';
import { runContexts, type RunRequest } from './run/contexts.ts';
import type { Run, Texts } from './run/run.ts';
import { runWorkflow } from './run/run-workflow.ts';
import { RunLog } from './run/run-log.ts';

/** The flags of `drydock workflow`. */
export const flags = {
  secret: flag.texts('NAME=VALUE for secrets.NAME. Without it, the lab makes one up'),
  var: flag.texts('NAME=VALUE for vars.NAME'),
  input: flag.texts('NAME=VALUE for inputs.NAME'),
  event: flag.text("the event that starts it. Default: push, or else the workflow's own"),
  json: flag.boolean('print one line of JSON for everything that happens'),
  help: flag.boolean('print this text', { short: 'h' }),
};

const usage = `Drydock's own runner for the workflows of GitHub Actions. Steps run in the lab's containers; nothing goes to GitHub.

Usage: drydock workflow run [FILE] [flags]

Without FILE, it runs the one workflow in .github/workflows.

${Object.entries(flags)
  .map(([name, { help }]) => `  --${name.padEnd(8)}${help}\n`)
  .join('')}`;

/** `drydock workflow …`. Never rejects. Returns the exit code: 1 if the workflow fails, 2 if the command line is wrong. */
export async function runWorkflowCommand(machine: DockerMachine, args: readonly string[]): Promise<number> {
  const userFiles = new UserFiles(machine.files);
  let [exitCode, message] = [2, ''];
  try {
    exitCode = await dispatch(machine, args, userFiles);
  } catch (error) {
    message = messageOf(error);
    await machine.errors.write(`${showInvisible(message)}\n`);
  }
  const hint =
    exitCode === 1 || exitCode === 2 ? await userFiles.hintLine({ args, message }, machine.errors.t) : undefined;
  if (hint !== undefined) await machine.errors.write(`${hint}\n`);
  return exitCode;
}

async function dispatch(machine: DockerMachine, args: readonly string[], userFiles: UserFiles): Promise<number> {
  const { values, positional } = parseFlags(flags, args);
  const options = values as FlagValues<typeof flags>;
  const [verb, name, ...more] = positional;
  if (options.help) return await machine.output.write(usage).then(() => 0);
  if (verb !== 'run' || more.length > 0) return await machine.errors.write(usage).then(() => 2);
  const path = await findFile(machine, name);
  const result = await runFile(machine, path, await userFiles.read(path), options);
  return result === 'success' ? 0 : result === 'cancelled' ? 130 : 1;
}

/** Runs the workflow in a file, and prints its log. */
export async function runFile(
  machine: DockerMachine,
  path: string,
  text: string,
  { secret, var: variables, input, event: eventName, json }: FlagValues<typeof flags>,
): Promise<WorkflowResult> {
  const { files, clock, output } = machine;
  const given = { secrets: pairsOf(secret), vars: pairsOf(variables), inputs: pairsOf(input) };
  const file = /\.github[\\/]workflows[\\/][^\\/]+$/.exec(path)?.[0].replaceAll('\\', '/');
  const folder = file === undefined ? machine.workingFolder : files.resolve(path, '../../..');
  const look = { file: file ?? path, hasColors: output.isTerminal && !machine.environment['NO_COLOR'], t: output.t };
  const { translateServerTexts = (english) => english } = output;
  const log = new RunLog(
    (event) =>
      void output.write(
        json ? `${JSON.stringify(event)}\n` : eventText(translateEvent(event, translateServerTexts), look),
      ),
  );
  const cancel = new AbortController();
  // A second Ctrl-C ends this program at once.
  const interrupts = machine.onInterrupt(() => {
    interrupts.dispose();
    cancel.abort(new Error('The operation was canceled.'));
  });
  const startMs = clock.elapsedMs();
  const read = readWorkflow(text);
  const name = ('workflow' in read ? read.workflow.name : undefined) ?? look.file;
  let result: WorkflowResult = 'failure';
  log.tell({ type: 'start', name });
  try {
    if ('problems' in read)
      for (const { line, message } of read.problems) log.of({}, line).annotate('error', showInvisible(message));
    else {
      const request = { ...given, text, file: look.file, folder, event: eventName };
      result = await runWorkflow(await prepareRun(machine, read.workflow, request, log, cancel.signal));
    }
  } catch (error) {
    log.of({}).annotate('error', messageOf(error));
  }
  interrupts.dispose();
  log.tell({ type: 'end', name, result, durationMs: clock.elapsedMs() - startMs });
  return result;
}

/** Finds the lab and the user's repository. Rejects if the request does not fit. */
async function prepareRun(
  machine: DockerMachine,
  workflow: Workflow,
  request: RunRequest,
  log: RunLog,
  signal: AbortSignal,
): Promise<Run> {
  const server = await findEngine(machine);
  const lab = { machine, access: await findLabAccess(machine) };
  const repository = await openRepository(request.folder, machine.environment).catch((error: Error) => error);
  const opened = repository instanceof Error ? undefined : repository;
  const contexts = runContexts(workflow, opened, request, machine.clock.nowMs(), log.of({}));
  for (const secret of Object.values(contexts.secrets)) log.hide(secret);
  const engine = new EngineClient(machine, async () => server);
  return { ...lab, workflow, engine, repository, contexts, artifacts: new Map(), log, signal };
}

/** The absolute path of a workflow. A name alone may also be in .github/workflows, here or in a folder above. */
async function findFile({ files, errors: { t } }: DockerMachine, name: string | undefined): Promise<string> {
  if (name !== undefined && (await files.stat(name))?.isFolder === false) return files.resolve(name);
  let top = files.resolve('.');
  const has = async (child: string) => (await files.stat(files.join(top, child))) !== undefined;
  while (!(await has('.github')) && !(await has('.git')) && top !== files.resolve(top, '..'))
    top = files.resolve(top, '..');
  const folder = files.join(top, '.github', 'workflows');
  const children = await files.list(folder).catch(() => []); // the folder may be missing
  const all = children.filter((child) => /\.ya?ml$/.test(child));
  const found = all.filter((child) => name === undefined || [child, child.replace(/\.ya?ml$/, '')].includes(name));
  if (found.length === 1) return files.join(folder, found[0] as string);
  const misnamed = children.find((child) => /\.ya?ml\.txt$/i.test(child));
  const advice = misnamed === undefined ? '' : t(' Remove ".txt" from the name of {0}.', misnamed);
  if (all.length === 0)
    throw new Error(
      t(
        '{0}. Workflows are files such as .github/workflows/ci.yml.{1}',
        name === undefined ? t('There is no workflow') : t('There is no file {0}', name),
        advice,
      ),
    );
  throw new Error(
    `${t('Name one of these workflows:')}\n${all.map((child) => `  drydock workflow run ${child}`).join('\n')}`,
  );
}

function pairsOf(texts: readonly string[]): Texts {
  const pairs = texts.map((text) => text.split(/=(.*)/s, 2));
  if (pairs.some((pair) => pair.length < 2)) throw new Error('--secret, --var and --input take NAME=VALUE');
  return Object.fromEntries(pairs);
}
