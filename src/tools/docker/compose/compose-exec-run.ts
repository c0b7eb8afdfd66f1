import { flag } from '../../shared/index.ts';
import { execFlags } from '../commands/exec-attach-logs.ts';
import { followContainer } from '../commands/run-container.ts';
import { type Docker, dockerCommand } from '../docker-command.ts';
import { containerFlags, readVariables, streamFields } from '../input/container-flags.ts';
import { readRestartPolicy, splitPair } from '../input/parse-flag-values.ts';
import { chooseServices, loadProject, withDependencies } from './compose-project.ts';
import type { ComposeService } from './compose-service.ts';
import { currentMembers } from './compose-up.ts';
import { convergeService, createMember, prepareServices } from './converge-project.ts';
import { allMembers, awaitDependencies, type Member, startMembers } from './project-containers.ts';

/** In Compose, a process gets input and a terminal unless the user says otherwise. */
const common = {
  ...execFlags,
  interactive: { ...execFlags.interactive, default: true },
  'no-TTY': flag.boolean('Disable pseudo-TTY allocation', { short: 'T' }),
  tty: { ...execFlags.tty, default: true },
};

export const indexFlag = flag.integer('Index of the container if service has multiple replicas');

export const composeExec = dockerCommand({
  summary: 'Execute a command in a running container',
  usage: 'SERVICE COMMAND [ARGS...]',
  flagsFirst: true,
  flags: { ...common, index: indexFlag },
  run: async (docker, { index, 'no-TTY': noTTY, execInContainer }, [service = '', ...command]) =>
    execInContainer(docker, (await runningMember(docker, service, index)).Id, command, !noTTY && hasTerminal(docker)),
});

export const composeRun = dockerCommand({
  summary: 'Run a one-off command on a service',
  usage: 'SERVICE [COMMAND] [ARGS...]',
  flagsFirst: true,
  flags: {
    ...common,
    build: flag.boolean('Build image before starting container'),
    name: containerFlags.name,
    'no-deps': flag.boolean("Don't start linked services"),
    rm: containerFlags.rm,
    'service-ports': flag.boolean("Run command with all service's ports enabled and mapped to the host", {
      short: 'P',
    }),
  },
  async run(
    docker,
    {
      tty,
      'no-TTY': noTTY,
      interactive,
      detach,
      rm,
      'no-deps': noDeps,
      build,
      env,
      'env-file': envFile,
      user,
      workdir,
      'service-ports': servicePorts,
      name: givenName,
    },
    [serviceName = '', ...command],
  ) {
    const mode = { tty: tty && !noTTY && hasTerminal(docker), interactive, detach, rm };
    const project = await loadProject(docker, 'file', [serviceName]);
    const service = chooseServices(project, [serviceName])[0] as ComposeService;
    const others = noDeps ? [] : withDependencies(project.services, [service]).slice(0, -1);
    await prepareServices(docker, project, [...others, service], build);
    for (const other of others) await convergeService(docker, project, other, 'changed');
    const members = await currentMembers(docker, project, others);
    await startMembers(docker, members);
    await awaitDependencies(docker, [...service.dependsOn], members);
    const given = await readVariables(docker, env, envFile);
    const variables = [...service.config.Env, ...given];
    const overridden = new Set([...given.map((text) => splitPair(text)[0]), command.length > 0 && 'command']);
    const config = {
      ...service.config,
      ...streamFields(mode),
      Cmd: command.length > 0 ? command : service.config.Cmd,
      Env: [...new Map(variables.map((text) => [splitPair(text)[0], text])).values()],
      User: user || service.config.User,
      WorkingDir: workdir || service.config.WorkingDir,
    };
    const hostConfig = {
      ...service.hostConfig,
      AutoRemove: rm,
      RestartPolicy: readRestartPolicy('no'),
      PortBindings: servicePorts ? service.hostConfig.PortBindings : {},
    };
    const name = givenName || `${project.name}-${service.name}-run-${docker.machine.random.uuid().slice(-12)}`;
    const valueChanges = () => service.valueChanges().filter((change) => !overridden.has(change.usedIn ?? change.name));
    const id = await createMember(docker, project, { ...service, config, hostConfig, valueChanges }, name);
    const start = () => docker.engine.post(`/containers/${id}/start`);
    await (detach ? start().then(() => docker.print(id)) : followContainer(docker, id, mode, start));
  },
});

/** The running container of a service with this number. With 0, the first one. */
export async function runningMember(docker: Docker, service: string, index: number): Promise<Member> {
  const members = await allMembers(docker, await loadProject(docker, 'name'));
  const found = members.find(
    (member) => member.service === service && member.State === 'running' && (index === 0 || member.number === index),
  );
  if (found === undefined)
    throw new Error(`service "${service}" is not running${index === 0 ? '' : ` container #${index}`}`);
  return found;
}

const hasTerminal = ({ machine }: Docker): boolean => machine.output.isTerminal && machine.input.isTerminal;
