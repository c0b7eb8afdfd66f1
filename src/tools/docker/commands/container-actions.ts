import { messageOf } from '../../../base/index.ts';
import { flag } from '../../shared/index.ts';
import { type Docker, dockerCommand, forEachName } from '../docker-command.ts';
import { DaemonError } from '../engine-client.ts';
import { readImageName } from '../input/parse-flag-values.ts';
import { signalContainer } from '../signal-container.ts';

const several = 'CONTAINER [CONTAINER...]';
const signal = flag.text('Signal to send to the container', { short: 's' });

/** Commands that are one request for each container. */
export const containerActions = {
  stop: stopping('stop', 'Stop one or more running containers'),
  restart: stopping('restart', 'Restart one or more containers'),
  kill: dockerCommand({
    summary: 'Kill one or more running containers',
    usage: several,
    flags: { signal },
    run: (docker, { signal }, names) => postToAll(docker, names, 'kill', { signal }),
  }),
  rm: dockerCommand({
    summary: 'Remove one or more containers',
    usage: several,
    flags: {
      force: flag.boolean('Force the removal of a running container (uses SIGKILL)', { short: 'f' }),
      volumes: flag.boolean('Remove anonymous volumes associated with the container', { short: 'v' }),
    },
    run: (docker, { force, volumes }, names) =>
      forEachName(names, (name) =>
        docker.engine
          .delete(`/containers/${name}`, { force, v: volumes })
          .then(() => docker.print(name), warnIfMissing(docker, force)),
      ),
  }),
  wait: dockerCommand({
    summary: 'Block until one or more containers stop, then print their exit codes',
    usage: several,
    run: (docker, _flags, names) =>
      forEachName(names, async (name) => {
        const { StatusCode } = await docker.engine.post<{ StatusCode: number }>(`/containers/${name}/wait`);
        await docker.print(String(StatusCode));
      }),
  }),
  commit: dockerCommand({
    summary: "Create a new image from a container's changes",
    usage: 'CONTAINER [REPOSITORY[:TAG]]',
    flags: { author: flag.text('Author', { short: 'a' }), message: flag.text('Commit message', { short: 'm' }) },
    async run({ engine, print }, { author, message }, [container, image]) {
      const name = image === undefined ? undefined : readImageName(image);
      const query = { container, author, comment: message, repo: name?.repository, tag: name?.tag };
      await print((await engine.post<{ Id: string }>('/commit', query)).Id);
    },
  }),
  rename: dockerCommand({
    summary: 'Rename a container',
    usage: 'CONTAINER NEW_NAME',
    run: (docker, _flags, [old = '', name]) =>
      forEachName(
        [old],
        () => docker.engine.post(`/containers/${old}/rename`, { name }),
        () => `Error: failed to rename container named ${old}`,
      ),
  }),
};

/** With --force, removing something that does not exist is only a warning. */
export function warnIfMissing(docker: Docker, force: boolean) {
  return (error: unknown): Promise<void> =>
    force && error instanceof DaemonError && error.status === 404
      ? docker.warn(messageOf(error))
      : Promise.reject(error);
}

function stopping(action: 'stop' | 'restart', summary: string) {
  return dockerCommand({
    summary,
    usage: several,
    flags: {
      signal,
      timeout: flag.integer('Seconds to wait before killing the container', { short: 't' }),
      time: flag.integer('The former name of --timeout', { hidden: true }),
    },
    run(docker, { signal, timeout, time }, names) {
      const hasTimeout = docker.given.has('timeout') || docker.given.has('time');
      return postToAll(docker, names, action, {
        signal,
        t: hasTimeout ? String(timeout || time) : '',
      });
    },
  });
}

/** Sends all requests at once, because each container may need its whole grace period. */
async function postToAll(
  docker: Docker,
  names: readonly string[],
  action: 'stop' | 'restart' | 'kill',
  query: Record<string, string> = {},
): Promise<void> {
  const requests = names.map((name) => signalContainer(docker, action, { Id: name, name }, query));
  void Promise.allSettled(requests); // failures are reported below, in order
  await forEachName(names, async (name, index) => {
    await requests[index];
    await docker.print(name);
  });
}
