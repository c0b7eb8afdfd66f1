import { parseDuration } from '../../../formats/index.ts';
import { flag, type FlagValues } from '../../shared/index.ts';
import { type Docker, dockerCommand, DockerExit } from '../docker-command.ts';
import type { Query } from '../engine-client.ts';
import { processFlags, readVariables } from '../input/container-flags.ts';
import { copyOutput, joinTerminal, requireTerminal } from '../output/container-streams.ts';
import { followContainer } from './run-container.ts';

/** The flags of exec, also in Compose. */
export const execFlags = {
  ...processFlags,
  detach: flag.boolean('Detached mode: run command in the background', { short: 'd' }),
};

/** The flags of logs, also in Compose. */
export const logFlags = {
  follow: flag.boolean('Follow log output', { short: 'f' }),
  since: flag.text('Show logs since timestamp (e.g. "2013-01-02T13:23:37Z") or relative (e.g. "42m")'),
  tail: flag.text('Number of lines to show from the end of the logs', { short: 'n', default: 'all' }),
  timestamps: flag.boolean('Show timestamps', { short: 't' }),
  until: flag.text('Show logs before a timestamp (e.g. "2013-01-02T13:23:37Z") or relative (e.g. "42m")'),
};

export const execCommand = dockerCommand({
  summary: 'Execute a command in a running container',
  usage: 'CONTAINER COMMAND [ARG...]',
  flagsFirst: true,
  flags: execFlags,
  async run(docker, flags, [name = '', ...command]) {
    const { Id } = await docker.engine.inspect(name);
    await execInContainer(docker, Id, command, flags);
  },
});

export const attachCommand = dockerCommand({
  summary: 'Attach local standard input, output, and error streams to a running container',
  usage: 'CONTAINER',
  flags: { 'no-stdin': flag.boolean('Do not attach STDIN') },
  async run(docker, flags, [name = '']) {
    const { Id, Config, State } = await docker.engine.inspect(name);
    if (!State.Running) throw new Error('You cannot attach to a stopped container, start it first');
    const mode = { tty: Config.Tty, interactive: Config.OpenStdin && !flags['no-stdin'], rm: false };
    requireTerminal(docker, mode);
    await followContainer(docker, Id, mode);
  },
});

export const logsCommand = dockerCommand({
  summary: 'Fetch the logs of a container',
  usage: 'CONTAINER',
  flags: logFlags,
  async run(docker, flags, [name = '']) {
    const { Id, Config } = await docker.engine.inspect(name);
    const { body } = await docker.engine.open('GET', `/containers/${Id}/logs`, { query: logQuery(docker, flags) });
    await copyOutput(docker, body, Config.Tty);
  },
});

/** Runs a command in a container, and ends docker with its exit code. */
export async function execInContainer(
  docker: Docker,
  id: string,
  command: readonly string[],
  flags: FlagValues<typeof execFlags>,
): Promise<void> {
  const { engine } = docker;
  const { detach, tty, interactive } = flags;
  if (!detach) requireTerminal(docker, flags);
  const body = {
    Cmd: command,
    Env: await readVariables(docker, flags.env, flags['env-file']),
    User: flags.user,
    WorkingDir: flags.workdir,
    Tty: tty,
    AttachStdin: interactive && !detach,
    AttachStdout: !detach,
    AttachStderr: !detach,
  };
  const path = `/exec/${(await engine.post<{ Id: string }>(`/containers/${id}/exec`, {}, body)).Id}`;
  if (detach) return engine.post(`${path}/start`, {}, { Detach: true, Tty: tty });
  const stream = await engine.hijack(`${path}/start`, {}, { Detach: false, Tty: tty });
  if ((await joinTerminal(docker, path, stream, flags)) === 'detached') throw new Error('read escape sequence');
  throw new DockerExit((await engine.get<{ ExitCode: number | null }>(`${path}/json`)).ExitCode ?? 0);
}

/** The parameters of GET /containers/ID/logs. */
export function logQuery({ machine }: Docker, flags: FlagValues<typeof logFlags>): Query {
  const secondsOf = (name: 'since' | 'until') => {
    const text = flags[name];
    if (/^[\d.]*$/.test(text)) return text;
    const ms = /^\d{4}-/.test(text) ? Date.parse(text) : machine.clock.nowMs() - parseDuration(text);
    if (Number.isNaN(ms))
      throw new Error(`invalid value for "${name}": failed to parse value as time or duration: "${text}"`);
    return (ms / 1000).toFixed(3);
  };
  const { follow, tail, timestamps } = flags;
  return { stdout: true, stderr: true, follow, tail, timestamps, since: secondsOf('since'), until: secondsOf('until') };
}
