import { workflowText } from '../../../base/index.ts';
import type { WorkflowResult } from '../../../formats/messages/index.ts';
import { pullImage } from '../container/images.ts';
import { folderEntry, JobContainer, runnerFolder } from '../container/job-container.ts';
import { PublishedPorts } from '../container/published-ports.ts';
import { requestClusterAccess, serviceAccountText } from '../container/service-account.ts';
import { removeStepContainers } from '../container/step-containers.ts';
import { stepDocker } from '../container/step-docker.ts';
import { expand, expandTexts, type Scope } from '../file/expressions.ts';
import type { Job } from '../file/workflow.ts';
import { StepGit } from '../git/step-git.ts';
import { runnerContext } from './contexts.ts';
import type { PartLog } from './run-log.ts';
import { runStep, type StepEnd } from './run-step.ts';
import type { Run, RunningJob, Texts } from './run.ts';
import { timeLimit } from './time-limit.ts';

/** What later jobs see in `needs`. */
export interface JobEnd {
  readonly result: WorkflowResult;
  readonly outputs: Texts;
}

/** Like GitHub's Ubuntu, it has bash, curl and Node.js. This tag needs no download. */
const runnerImage = 'node:lts';
const usualPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Runs one job, or one combination of its matrix, in a new container. Rejects if that can't start. */
export async function runJob(run: Run, job: Job, key: string, scope: Scope): Promise<JobEnd> {
  const { machine, engine, contexts } = run;
  const log = run.log.of({ job: key }, job.line);
  const { image, variables } = placeOf(job, scope, log);
  const env = {
    DRYDOCK: 'true',
    ...expandTexts(run.workflow.env, scope),
    ...variables,
    ...expandTexts(job.env, scope),
  };
  const words = (minutes: number) => `The job has exceeded the maximum execution time of ${minutes} minutes.`;
  const limit = timeLimit(machine.clock, expand(job['timeout-minutes'], scope), run.signal, words);
  const git = new StepGit(machine.clock, contexts.github.repository);
  const current = { signal: limit.signal };
  const isSelfHosted = /self-hosted/i.test(JSON.stringify(expand(job['runs-on'], scope)));
  let container: JobContainer | undefined;
  try {
    log.say(workflowText('The steps run in a container of the lab, from the image {0}.', image));
    const ofImage = await pullImage(engine, image, log);
    const name = `workflow-${key.replace(/[^\w.-]/g, '-')}-${machine.random.uuid().slice(0, 8)}`;
    const cluster = await requestClusterAccess(run);
    if (cluster !== undefined) {
      run.log.hide(cluster.token);
      log.say(serviceAccountText);
    }
    const place = { name, image, cluster, isHosted: job.container === undefined };
    const started: JobContainer = await JobContainer.start(engine, place, (call) =>
      call.args[0] === 'git' ? git.run(call) : stepDocker(run, { container: started, ports }, call, current.signal),
    );
    const ports: PublishedPorts = new PublishedPorts(engine, started);
    container = started;
    await container.put([folderEntry(contexts.github.workspace)]);
    const path = [`${runnerFolder}/bin`, ofImage.get('PATH') ?? usualPath];
    return await runSteps({ run, job, container, ports, git, env, path, current }, key, scope, limit.signal);
  } finally {
    limit.dispose();
    await container?.remove();
    if (container !== undefined && !isSelfHosted) await discardMachine(run, container, log);
    await git.dispose();
  }
}

/** GitHub gives each job a new machine, so the next run finds no name or port in use. */
async function discardMachine({ engine }: Run, container: JobContainer, log: PartLog): Promise<void> {
  const names = await removeStepContainers(engine, container).catch(() => []); // the lab may have stopped
  if (names.length > 0)
    log.say(workflowText("As on GitHub, the job's containers end with it. Removed: {0}", names.join(', ')));
}

async function runSteps(running: RunningJob, key: string, outer: Scope, signal: AbortSignal): Promise<JobEnd> {
  const { run, job, env } = running;
  const steps = new Map<string, StepEnd>();
  let hasFailed = false;
  const statusNow = () => (signal.aborted ? 'cancelled' : hasFailed ? 'failure' : 'success');
  const scopeNow = (): Scope => {
    const status = statusNow();
    const github = { ...run.contexts.github, job: job.id };
    const own = { github, env, job: { status }, runner: runnerContext, steps: Object.fromEntries(steps) };
    return { status, contexts: { ...outer.contexts, ...own } };
  };
  for (const [index, step] of job.steps.entries()) {
    // After a cancel, steps with always() still get their time.
    const stepSignal = signal.aborted ? undefined : signal;
    const end = await runStep(running, step, { job: key, step: index }, scopeNow(), stepSignal);
    if (step.id !== undefined) steps.set(step.id, end);
    hasFailed ||= end.conclusion === 'failure';
  }
  const outputs = Object.entries(expandTexts(job.outputs, scopeNow())).filter(([name, value]) => {
    const isOpen = run.log.mask(value) === value;
    if (!isOpen)
      run.log.of({ job: key }, job.line).annotate('warning', `Skip output '${name}' since it may contain secret.`);
    return isOpen && value !== '';
  });
  const isLate = signal.aborted && !run.signal.aborted;
  return { result: isLate ? 'failure' : statusNow(), outputs: Object.fromEntries(outputs) };
}

/** The image in which a job runs, and its variables there. Throws if the job needs what the lab lacks. */
function placeOf(job: Job, scope: Scope, log: PartLog): { readonly image: string; readonly variables: Texts } {
  if (job.uses !== undefined)
    throw new Error(
      workflowText("The lab can't call the reusable workflow {0}. Copy its jobs into this file.", String(job.uses)),
    );
  if (job.services !== undefined)
    throw new Error(
      workflowText(
        "The lab can't start the services of a job. Start the program in a step, with & at the end of its line.",
      ),
    );
  const system = JSON.stringify(expand(job['runs-on'], scope)).match(/(windows|macos)[\w.-]*/i)?.[0];
  if (system !== undefined)
    throw new Error(workflowText('The lab has no runner for {0}. Use: runs-on: ubuntu-latest', system));
  if (job.environment !== undefined)
    log.annotate(
      'notice',
      workflowText("On GitHub, the job's environment may wait for an approval. The lab does not."),
    );
  const written = expand(job.container, scope) || runnerImage;
  const settings = (typeof written === 'object' ? written : { image: written }) as Record<string, unknown>;
  const { image, env, ...others } = settings;
  for (const name of Object.keys(others))
    log.annotate('warning', workflowText('container.{0} has no effect in the lab.', name));
  const variables = Object.entries(env ?? {}).map(([name, value]) => [name, String(value ?? '')]);
  return { image: String(image || runnerImage), variables: Object.fromEntries(variables) };
}
