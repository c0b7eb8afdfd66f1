import { inEnglish, serverText, toDisposable } from '../../../base/index.ts';
import { type DockerMachine, type LabAccess, runDocker } from '../../docker/index.ts';
import type { HttpRequest, Output } from '../../shared/index.ts';
import type { Call } from './agent-calls.ts';
import { containerFiles } from './container-files.ts';
import type { JobContainer } from './job-container.ts';
import type { PublishedPorts } from './published-ports.ts';
import { withJobLabel } from './step-containers.ts';

/** The user's machine, and the way from there to the lab. */
export interface Lab {
  readonly machine: DockerMachine;
  readonly access: LabAccess;
}

/** The job whose step calls docker. */
interface Caller {
  readonly container: JobContainer;
  readonly ports: PublishedPorts;
}

/** Others would reach the user's files through a container of theirs, or print the lab's credentials. */
const commands =
  'build buildx tag push pull login logout images image rmi history inspect run ps logs stop rm port version info --version --help'.split(
    ' ',
  );
/** The same commands after the word `container`. */
const containerCommands = 'run ls list ps logs stop rm remove port inspect'.split(' ');

/**
 * Plays `docker` for a step: the lab's built-in one, but with the container's files, variables and logins in place of the
 * machine's. Returns the exit code.
 */
export async function stepDocker(lab: Lab, caller: Caller, call: Call, signal: AbortSignal): Promise<number> {
  const [, command = '--help', ...rest] = call.args;
  const isLongForm = command === 'container' && containerCommands.includes(rest[0] ?? '');
  if (!commands.includes(command) && !isLongForm) {
    const name = call.args.slice(1, command === 'container' ? 3 : 2).join(' ');
    throw new Error(
      serverText(
        "docker: a step in the lab can't use 'docker {0}'. It can use: {1}",
        name,
        commands.slice(0, -2).join(', '),
      ),
    );
  }
  return runDocker(stepMachine(lab, caller, call, signal), [command, ...rest]).finally(() =>
    caller.ports.closeUnused(),
  );
}

function stepMachine({ machine, access }: Lab, { container, ports }: Caller, call: Call, signal: AbortSignal) {
  const nothing = () => toDisposable(() => undefined);
  const refuse = () => Promise.reject(new Error('this command does not work in a workflow'));
  const output = (descriptor: 1 | 2): Output => ({
    isTerminal: false,
    columns: 80,
    rows: 24,
    write: (data) => call.print(descriptor, data),
    t: inEnglish,
    onResize: nothing,
  });
  const { DRYDOCK_DOCKER: _program, ...environment } = call.environment;
  const own: DockerMachine = {
    ...machine,
    environment,
    platform: 'linux',
    homeFolder: '/root',
    workingFolder: call.folder,
    files: containerFiles(container, call.folder),
    output: output(1),
    errors: output(2),
    input: {
      isTerminal: false,
      readAll: call.readInput,
      async *chunks() {
        yield await call.readInput();
      },
      rawMode: nothing,
    },
    connect(server) {
      const client = machine.connect(server);
      return {
        async send(request) {
          const answer = await client.send({ ...withJobLabel(withoutBinds(request), container), signal });
          const started = /\/containers\/(\w+)\/start\b/.exec(request.path)?.[1];
          if (started !== undefined) await ports.open(started, call.print);
          return answer;
        },
        openSocket: refuse,
        dispose: () => client.dispose(),
      };
    },
    run: refuse,
    listen: refuse,
    serve: refuse,
    onInterrupt: nothing,
  };
  return { ...own, labAccess: { ...access, configFolder: '/root/.docker' } };
}

/** The engine would take the source of a mount for a folder of the user. */
function withoutBinds(request: HttpRequest): HttpRequest {
  if (!request.path.includes('/containers/create') || typeof request.body !== 'string') return request;
  const host = (JSON.parse(request.body) as { HostConfig?: Record<string, { length?: number } | null> }).HostConfig;
  if (['Binds', 'Mounts', 'VolumesFrom'].some((name) => host?.[name]?.length))
    throw new Error(
      serverText("a step in the lab can't mount folders or volumes. COPY the files into an image instead"),
    );
  return request;
}
