import { createDeferred, messageOf } from '../../../base/index.ts';
import { signalContainer } from '../signal-container.ts';
import { withComputerPaths } from '../input/bind-sources.ts';
import { flag, FlagError } from '../../shared/index.ts';
import { type Docker, dockerCommand, DockerExit, forEachName } from '../docker-command.ts';
import type { CreatedContainer } from '../engine-answers.ts';
import { ifFound, readJsonAnswer } from '../engine-client.ts';
import { type ContainerFlags, containerFlags } from '../input/container-flags.ts';
import { readImageName } from '../input/parse-flag-values.ts';
import { joinTerminal, requireTerminal, type StreamMode } from '../output/container-streams.ts';
import { checkOutputFolder } from '../output/output-folder.ts';
import { noProgress } from '../output/show-progress.ts';
import { requestPull } from './image-actions.ts';

const createFlags = { ...containerFlags, ...flag.readBy({ createContainer }) };

/** After so many times Ctrl-C, docker ends even if the container does not. */
const interruptsMax = 3;

export const runCommand = dockerCommand({
  summary: 'Create and run a new container from an image',
  usage: 'IMAGE [COMMAND] [ARG...]',
  flagsFirst: true,
  flags: {
    ...createFlags,
    detach: flag.boolean('Run container in background and print container ID', { short: 'd' }),
  },
  async run(docker, { detach, tty, interactive, rm, createBodyOf, createContainer }, args) {
    const body = await createBodyOf(docker, args).catch(refuse('run'));
    if (!detach) requireTerminal(docker, { tty, interactive });
    const id = await createContainer(docker, args[0] as string, body).catch(refuse('run'));
    const start = () => docker.engine.post(`/containers/${id}/start`).catch(refuse('run', startExitCode));
    if (!detach) return followContainer(docker, id, { tty, interactive, rm }, start);
    await docker.print(id);
    await start();
  },
});

export const createCommand = dockerCommand({
  summary: 'Create a new container',
  usage: 'IMAGE [COMMAND] [ARG...]',
  flagsFirst: true,
  flags: createFlags,
  async run(docker, { createBodyOf, createContainer }, args) {
    const body = await createBodyOf(docker, args).catch(refuse('create'));
    await docker.print(await createContainer(docker, args[0] as string, body));
  },
});

export const startCommand = dockerCommand({
  summary: 'Start one or more stopped containers',
  usage: 'CONTAINER [CONTAINER...]',
  flags: {
    attach: flag.boolean('Attach STDOUT/STDERR and forward signals', { short: 'a' }),
    interactive: flag.boolean("Attach container's STDIN", { short: 'i' }),
  },
  async run(docker, { attach, interactive }, names) {
    const start = (name: string) => docker.engine.post(`/containers/${name}/start`);
    if (!attach && !interactive)
      return forEachName(
        names,
        (name) => start(name).then(() => docker.print(name)),
        (failed) => `Error: failed to start containers: ${failed.join(', ')}`,
      );
    if (names.length > 1) throw new Error('you cannot start and attach multiple containers at once');
    const { Id, Config, HostConfig } = await docker.engine.inspect(names[0] ?? '');
    const mode = {
      tty: Config.Tty,
      interactive: interactive && Config.OpenStdin,
      rm: HostConfig.AutoRemove === true,
    };
    await followContainer(docker, Id, mode, () => start(Id));
  },
});

/** Attaches to a container, starts it, and ends docker with the container's exit code. Ctrl-C goes to the container. */
export async function followContainer(
  docker: Docker,
  id: string,
  mode: StreamMode & { readonly rm: boolean },
  start?: () => Promise<unknown>,
): Promise<void> {
  const { engine } = docker;
  const path = `/containers/${id}`;
  // Both requests come before the start, so that neither the first output nor a quick exit is lost.
  const exit = await engine.open('POST', `${path}/wait`, {
    query: { condition: mode.rm ? 'removed' : start ? 'next-exit' : '' },
  });
  const stream = await engine.hijack(`${path}/attach`, {
    stream: true,
    stdin: mode.interactive,
    stdout: true,
    stderr: true,
  });
  await start?.();
  const givenUp = createDeferred<never>();
  let count = 0;
  const interrupts = docker.machine.onInterrupt(() => {
    if (++count === interruptsMax) givenUp.reject(new Error(`\ngot ${count} SIGTERM/SIGINTs, forcefully exiting`));
    else signalContainer(docker, 'kill', { Id: id, name: id.slice(0, 12) }, { signal: 'INT' }).catch(() => undefined); // it may have ended already
  });
  const end = await Promise.race([joinTerminal(docker, path, stream, mode), givenUp.promise]).finally(() =>
    interrupts.dispose(),
  );
  if (end === 'ended') throw new DockerExit((await readJsonAnswer<{ StatusCode: number }>(exit)).StatusCode);
}

async function createContainer(
  { pull: pullPolicy, cidfile, quiet, name }: ContainerFlags,
  docker: Docker,
  image: string,
  body: object,
): Promise<string> {
  if (!['always', 'missing', 'never'].includes(pullPolicy))
    throw new Error(`invalid pull option: '${pullPolicy}': must be one of "always", "missing" or "never"`);
  const { files } = docker.machine;
  if (cidfile !== '') {
    if (await files.stat(cidfile))
      throw new Error(`container ID file found, make sure the other container isn't running or delete ${cidfile}`);
    await checkOutputFolder(files, cidfile);
  }
  const { familiar, tag, digest } = readImageName(image);
  const pull = () => requestPull(docker, image, quiet ? noProgress : docker.machine.errors);
  const query = { name };
  const request = await withComputerPaths(files, body);
  const create = () => docker.engine.post<CreatedContainer>('/containers/create', query, request);
  if (pullPolicy === 'always') await pull();
  let created = await (pullPolicy === 'missing' ? ifFound(create()) : create());
  if (created === undefined) {
    if (!quiet) await docker.warn(`Unable to find image '${familiar}${digest ? `@${digest}` : `:${tag}`}' locally`);
    await pull();
    created = await create();
  }
  await docker.warn(...(created.Warnings ?? []).map((warning) => `WARNING: ${warning}`));
  if (cidfile !== '') await files.write(cidfile, created.Id);
  return created.Id;
}

/** Exit code 125 says that docker itself has failed, and not the container's command. */
function refuse(verb: string, exitCodeOf: (message: string) => number = () => 125) {
  return (error: unknown): never => {
    if (error instanceof FlagError) throw error;
    const message = messageOf(error);
    throw new DockerExit(exitCodeOf(message), `docker: ${message}\n\nRun 'docker ${verb} --help' for more information`);
  };
}

/** As in a shell: 127 if the command is missing, 126 if it can't run. */
function startExitCode(message: string): number {
  if (/executable file not found|no such file or directory/.test(message)) return 127;
  return /permission denied|is a directory/.test(message) ? 126 : 125;
}
