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
  ...flag.readBy({ execInContainer }),
};

/** The flags of logs, also in Compose. */
export const logFlags = {
  follow: flag.boolean('Follow log output', { short: 'f' }),
  since: flag.text('Show logs since timestamp (e.g. "2013-01-02T13:23:37Z") or relative (e.g. "42m")'),
  tail: flag.text('Number of lines to show from the end of the logs', { short: 'n', default: 'all' }),
  timestamps: flag.boolean('Show timestamps', { short: 't' }),
  until: flag.text('Show logs before a timestamp (e.g. "2013-01-02T13:23:37Z") or relative (e.g. "42m")'),
  ...flag.readBy({ logQuery }),
};

export const execCommand = dockerCommand({
  summary: 'Execute a command in a running container',
  usage: 'CONTAINER COMMAND [ARG...]',
  flagsFirst: true,
  flags: execFlags,
  async run(docker, { execInContainer }, [name = '', ...command]) {
    const { Id } = await docker.engine.inspect(name);
    await execInContainer(docker, Id, command);
  },
});

export const attachCommand = dockerCommand({
  summary: 'Attach local standard input, output, and error streams to a running container',
  usage: 'CONTAINER',
  flags: { 'no-stdin': flag.boolean('Do not attach STDIN') },
  async run(docker, { 'no-stdin': noStdin }, [name = '']) {
    const { Id, Config, State } = await docker.engine.inspect(name);
    if (!State.Running) throw new Error('You cannot attach to a stopped container, start it first');
    const mode = { tty: Config.Tty, interactive: Config.OpenStdin && !noStdin, rm: false };
    requireTerminal(docker, mode);
    await followContainer(docker, Id, mode);
  },
});

export const logsCommand = dockerCommand({
  summary: 'Fetch the logs of a container',
  usage: 'CONTAINER',
  flags: logFlags,
  async run(docker, { logQuery }, [name = '']) {
    const { Id, Config } = await docker.engine.inspect(name);
    const { body } = await docker.engine.open('GET', `/containers/${Id}/logs`, { query: logQuery(docker) });
    await copyOutput(docker, body, Config.Tty);
  },
});

/** Runs a command in a container, and ends docker with its exit code. */
async function execInContainer(
  { detach, tty: wantsTerminal, interactive, env, 'env-file': envFile, user, workdir }: FlagValues<typeof execFlags>,
  docker: Docker,
  id: string,
  command: readonly string[],
  allowsTerminal = true,
): Promise<void> {
  const { engine } = docker;
  const tty = wantsTerminal && allowsTerminal;
  if (!detach) requireTerminal(docker, { tty, interactive });
  const body = {
    Cmd: command,
    Env: await readVariables(docker, env, envFile),
    User: user,
    WorkingDir: workdir,
    Tty: tty,
    AttachStdin: interactive && !detach,
    AttachStdout: !detach,
    AttachStderr: !detach,
  };
  const path = `/exec/${(await engine.post<{ Id: string }>(`/containers/${id}/exec`, {}, body)).Id}`;
  if (detach) return engine.post(`${path}/start`, {}, { Detach: true, Tty: tty });
  const stream = await engine.hijack(`${path}/start`, {}, { Detach: false, Tty: tty });
  if ((await joinTerminal(docker, path, stream, { tty, interactive })) === 'detached')
    throw new Error('read escape sequence');
  throw new DockerExit((await engine.get<{ ExitCode: number | null }>(`${path}/json`)).ExitCode ?? 0);
}

/** The parameters of GET /containers/ID/logs. */
function logQuery({ follow, tail, timestamps, since, until }: FlagValues<typeof logFlags>, { machine }: Docker): Query {
  const secondsOf = (name: 'since' | 'until', text: string) => {
    if (/^[\d.]*$/.test(text)) return text;
    const ms = /^\d{4}-/.test(text) ? Date.parse(text) : machine.clock.nowMs() - parseDuration(text);
    if (Number.isNaN(ms))
      throw new Error(`invalid value for "${name}": failed to parse value as time or duration: "${text}"`);
    return (ms / 1000).toFixed(3);
  };
  return {
    stdout: true,
    stderr: true,
    follow,
    tail,
    timestamps,
    since: secondsOf('since', since),
    until: secondsOf('until', until),
  };
}
