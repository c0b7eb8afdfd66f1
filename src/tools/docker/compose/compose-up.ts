import { createDeferred, type Message, message } from '../../../base/index.ts';
import { flag, type FlagValues } from '../../shared/index.ts';
import { type Docker, dockerCommand, DockerExit } from '../docker-command.ts';
import { ifFound, readJsonAnswer } from '../engine-client.ts';
import { splitPair } from '../input/parse-flag-values.ts';
import { chooseServices, type ComposeProject, loadProject, withDependencies } from './compose-project.ts';
import { composeWarning, logPrefix, printPrefixed } from './compose-reports.ts';
import type { ComposeService } from './compose-service.ts';
import { convergeService, prepareServices } from './converge-project.ts';
import {
  allMembers,
  awaitCondition,
  logName,
  type Member,
  membersOf,
  startMembers,
  stopMembers,
} from './project-containers.ts';

/** The arguments of most commands of Compose. */
export const anyServices = '[SERVICE...]';
export const timeoutFlag = flag.integer('Specify a shutdown timeout in seconds', { short: 't' });
export const orphansFlag = flag.boolean('Remove containers for services not defined in the Compose file');
export const prefixFlags = {
  'no-color': flag.boolean('Produce monochrome output'),
  'no-log-prefix': flag.boolean("Don't print prefix in logs"),
  ...flag.readBy({ logPrefix }),
};

/** The value of --timeout. Without it, each container has its own grace period. */
export function stopSecondsOf({ given }: Docker, timeout: number): number | undefined {
  return given.has('timeout') ? timeout : undefined;
}

/** For `compose watch` and `compose up --watch`. */
export const insteadOfWatch: Message = message(
  "The built-in Compose does not watch files. Run '{0}' now and after each change, or bind-mount your code.",
  'docker compose up -d --build',
);

export const composeUp = dockerCommand({
  summary: 'Create and start containers',
  usage: anyServices,
  alternatives: new Map(['--watch', '-w'].map((name) => [name, insteadOfWatch])),
  flags: {
    ...prefixFlags,
    ...flag.readBy({ runAttached }),
    'abort-on-container-exit': flag.boolean('Stops all containers if any container was stopped'),
    build: flag.boolean('Build images before starting containers'),
    detach: flag.boolean('Detached mode: Run containers in the background', { short: 'd' }),
    'force-recreate': flag.boolean("Recreate containers even if their configuration and image haven't changed"),
    'no-deps': flag.boolean("Don't start linked services"),
    'no-recreate': flag.boolean("If containers already exist, don't recreate them"),
    'no-start': flag.boolean("Don't start the services after creating them"),
    'quiet-pull': flag.noEffect(flag.boolean('pulls never show their layers here')),
    'remove-orphans': orphansFlag,
    scale: flag.texts('Scale SERVICE to NUM instances (SERVICE=NUM)'),
    timeout: timeoutFlag,
    wait: flag.boolean('Wait for services to be running|healthy. Implies detached mode.'),
  },
  async run(
    docker,
    {
      'force-recreate': forceRecreate,
      'no-recreate': noRecreate,
      'abort-on-container-exit': abortOnContainerExit,
      detach,
      wait,
      scale,
      'no-deps': noDeps,
      timeout,
      build,
      'remove-orphans': removeOrphans,
      'no-start': noStart,
      runAttached,
    },
    names,
  ) {
    if (forceRecreate && noRecreate) throw new Error('--force-recreate and --no-recreate are incompatible');
    if (abortOnContainerExit && (detach || wait))
      throw new Error(`--${wait ? 'wait' : 'detach'} cannot be combined with --abort-on-container-exit`);
    const project = scaled(await loadProject(docker, 'file', names), scale);
    const chosen = chooseServices(project, names);
    if (chosen.length === 0) throw new Error('no service selected');
    const services = noDeps ? chosen : withDependencies(project.services, chosen);
    const seconds = stopSecondsOf(docker, timeout);
    await prepareServices(docker, project, services, build);
    await handleOrphans(docker, project, removeOrphans);
    for (const service of services) {
      const recreates = forceRecreate && chosen.includes(service) ? 'all' : 'changed';
      await convergeService(docker, project, service, noRecreate ? 'none' : recreates, seconds);
    }
    if (noStart) return;
    const members = await currentMembers(docker, project, services);
    if (!detach && !wait) {
      const shown = members.filter((member) => chosen.some(({ name }) => name === member.service));
      return runAttached(docker, members, shown, seconds);
    }
    await startMembers(docker, members);
    const completed = 'service_completed_successfully';
    const conditionOf = ({ service }: Member) =>
      services.some(({ dependsOn }) => dependsOn.get(service) === completed) ? completed : 'running_or_healthy';
    if (wait) await Promise.all(members.map((member) => awaitCondition(docker, member, conditionOf(member))));
  },
});

/** The containers of services, with the dependencies that the file has now. Their labels may be older. */
export async function currentMembers(
  docker: Docker,
  project: ComposeProject,
  services: readonly ComposeService[],
): Promise<readonly Member[]> {
  const members = await membersOf(
    docker,
    project,
    services.map(({ name }) => name),
  );
  return members.flatMap((member) =>
    services
      .filter(({ name }) => name === member.service)
      .map(({ dependsOn }) => ({ ...member, dependsOn: [...dependsOn] })),
  );
}

function scaled(project: ComposeProject, scales: readonly string[]): ComposeProject {
  const wrong = scales.find((scale) => !/^[^=]+=\d+$/.test(scale));
  if (wrong !== undefined) throw new Error(`invalid --scale option "${wrong}". Should be SERVICE=NUM`);
  const counts = new Map(scales.map(splitPair));
  chooseServices(project, [...counts.keys()]);
  return {
    ...project,
    services: project.services.map((service) => ({
      ...service,
      replicas: Number(counts.get(service.name) ?? service.replicas),
    })),
  };
}

async function handleOrphans(docker: Docker, project: ComposeProject, removes: boolean): Promise<void> {
  const orphans = (await allMembers(docker, project)).filter(
    ({ service }) => !project.services.some(({ name }) => name === service),
  );
  if (removes) await stopMembers(docker, orphans, undefined, { volumes: false });
  else if (orphans.length > 0)
    await composeWarning(
      docker,
      `Found orphan containers ([${orphans.map(({ name }) => name).join(' ')}]) for this project. If you removed or renamed this service in your compose file, you can run this command with the --remove-orphans flag to clean it up.`,
    );
}

/** Starts containers and shows their output until all have ended. Ctrl-C stops them, and a second one kills them. */
async function runAttached(
  {
    'abort-on-container-exit': abortOnContainerExit,
    logPrefix,
  }: FlagValues<typeof prefixFlags> & { readonly 'abort-on-container-exit': boolean },
  docker: Docker,
  members: readonly Member[],
  shown: readonly Member[],
  seconds: number | undefined,
): Promise<void> {
  const names = shown.map(logName);
  const stopped = createDeferred<number>();
  let isStopping = false;
  const stop = (reason: string, exitCode: number) => {
    if (isStopping) return;
    isStopping = true;
    docker
      .warn(reason)
      .then(() => stopMembers(docker, members, seconds))
      .then(() => stopped.resolve(exitCode), stopped.reject);
  };
  const interrupts = docker.machine.onInterrupt(() => {
    if (isStopping) void Promise.allSettled(members.map(({ Id }) => docker.engine.post(`/containers/${Id}/kill`)));
    stop('Gracefully Stopping... press Ctrl+C again to force', 130);
  });
  const endings: Promise<void>[] = [];
  const watch = async (member: Member): Promise<void> => {
    const path = `/containers/${member.Id}`;
    const { Config } = await docker.engine.inspect(member.Id);
    const exit = await docker.engine.open('POST', `${path}/wait`, { query: { condition: 'next-exit' } });
    const stream = await docker.engine.hijack(`${path}/attach`, { stream: true, stdout: true, stderr: true });
    const follow = async () => {
      await printPrefixed(docker, logPrefix(docker, names, logName(member)), stream.chunks(), Config.Tty);
      const { StatusCode } = await readJsonAnswer<{ StatusCode: number }>(exit);
      const state = (await ifFound(docker.engine.inspect(member.Id)))?.State;
      const restarts = state?.Running || state?.Restarting;
      await docker.print(`${logName(member)} exited with code ${StatusCode}${restarts ? ' (restarting)' : ''}`);
      if (abortOnContainerExit) stop('Aborting on container exit...', StatusCode);
      else if (restarts && !isStopping) await watch(member);
    };
    endings.push(follow().catch(stopped.reject));
  };
  const runAll = async () => {
    await docker.print(`Attaching to ${names.join(', ')}`);
    await startMembers(docker, members, async (member) => {
      if (shown.includes(member)) await watch(member);
      if (isStopping) throw new DockerExit(130);
    }).catch((error: unknown) => (isStopping ? undefined : Promise.reject(error)));
    for (const ending of endings) await ending; // the list grows when a container restarts
    return isStopping ? stopped.promise : 0;
  };
  const exitCode = await Promise.race([runAll(), stopped.promise]).finally(() => interrupts.dispose());
  if (exitCode !== 0) await docker.warn('');
  throw new DockerExit(exitCode);
}
