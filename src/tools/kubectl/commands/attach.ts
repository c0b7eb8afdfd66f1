import type { Pod } from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import { command } from '../command-line/command.ts';
import { type Input, text } from '../../shared/index.ts';
import { fail } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { findContainer, podPath, podToAttach, readObject, readPodTimeout } from '../resources/pods.ts';
import { Detached, joinProcess } from '../server/process-streams.ts';
import { chooseStreams, refuseCompleted, streamFlags } from './exec.ts';

/** How to connect the terminal to a container's first process. */
export interface AttachOptions {
  /** The container's name; '' means the pod's default container. */
  readonly container: string;
  readonly stdin: boolean;
  readonly tty: boolean;
  readonly quiet: boolean;
  /** e.g. ctrl-p,ctrl-q */
  readonly detachKeys?: string;
  /** The command that the user can type to attach again, e.g. `kubectl attach`. */
  readonly commandName?: string;
}

export const attach = command({
  name: 'attach',
  summary: 'Connect your terminal to the running process of a container',
  usage: '(POD | TYPE/NAME) -c CONTAINER',
  completes: 'pod',
  examples: [
    ['See what the pod web prints from now on', 'kubectl attach web'],
    ['Also send what you type', 'kubectl attach -it web'],
  ],
  flags: {
    ...streamFlags,
    'detach-keys': text('The keys that disconnect your terminal; the container keeps running', {
      default: 'ctrl-p,ctrl-q',
    }),
  },
  async run(
    { kubectl, args, path },
    { 'pod-running-timeout': podRunningTimeout, container, stdin, tty, quiet, 'detach-keys': detachKeys },
  ) {
    const timeoutMs = readPodTimeout(podRunningTimeout, path);
    if (args.length === 0) fail('at least 1 argument is required for attach');
    if (args.length > 2)
      fail(`expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${args.length}: [${args.join(' ')}]`);
    const pod = await podToAttach(kubectl, await readObject(kubectl, args), timeoutMs);
    refuseCompleted(pod, 'attach');
    await attachToPod(kubectl, pod, { container, stdin, tty, quiet, detachKeys, commandName: path });
  },
});

/**
 * Attaches to the first process of a container until it ends or the user detaches. Throws as joinProcess does.
 * Kubernetes: AttachOptions.Run.
 */
export async function attachToPod(kubectl: Kubectl, pod: Pod, options: AttachOptions): Promise<void> {
  const { quiet, stdin, commandName = 'kubectl attach', detachKeys = 'ctrl-p,ctrl-q' } = options;
  const { errors } = kubectl.machine;
  const { container, list } = await findContainer(pod, options.container, quiet ? undefined : errors).catch(
    (error: unknown) => fail(`cannot attach to the container: ${messageOf(error)}`),
  );
  const hasTerminal = container.tty === true;
  if (options.tty && !hasTerminal && !quiet)
    await kubectl.tell(`error: Unable to use a TTY - container ${container.name} did not allocate one`);
  const streams = await chooseStreams(kubectl, { stdin, tty: hasTerminal, quiet });
  if (!quiet) await kubectl.tell("If you don't see a command prompt, try pressing enter.");
  const keys = bytesOfKeys(detachKeys);
  await joinProcess(
    kubectl,
    podPath(pod, 'attach'),
    { container: container.name },
    {
      ...streams,
      redraws: true,
      ...(streams.terminal === true && streams.stdin !== undefined ? { stdin: detachable(streams.stdin, keys) } : {}),
    },
  );
  if (quiet || streams.terminal !== true) return;
  const { name, namespace } = pod.metadata;
  const line = `'${commandName} ${name} -c ${container.name} ${list === 'ephemeralContainers' ? `-n ${namespace} ` : ''}-i -t'`;
  await kubectl.print(
    list === 'ephemeralContainers'
      ? `Session ended, the ephemeral container will not be restarted but may be reattached using ${line} if it is still running`
      : `Session ended, resume using ${line} command when the pod is running`,
  );
}

/** The bytes that a terminal sends for keys such as `ctrl-p,ctrl-q`. */
function bytesOfKeys(keys: string): readonly number[] {
  return keys.split(',').map((key) => {
    const [, control] = /^ctrl-([a-zA-Z@[\\\]^_])$/.exec(key) ?? [];
    if (control !== undefined) return control.toUpperCase().charCodeAt(0) & 31;
    if (key.length !== 1) fail(`could not bind detach keys: Unknown character: '${key}'`);
    return key.charCodeAt(0);
  });
}

/** Input that ends when the user types the keys one after another. */
const detachable = (input: Pick<Input, 'chunks'>, keys: readonly number[]): Pick<Input, 'chunks'> => ({
  async *chunks() {
    let typed = 0;
    for await (const chunk of input.chunks()) {
      for (const byte of chunk) {
        typed = byte === keys[typed] ? typed + 1 : byte === keys[0] ? 1 : 0;
        if (typed === keys.length) throw new Detached();
      }
      yield chunk;
    }
  },
});
