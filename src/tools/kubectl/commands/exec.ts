import { say } from '../../../base/index.ts';
import type { Pod } from '../../../kubernetes/api/index.ts';
import { command } from '../command-line/command.ts';
import { boolean, list, relaying, text } from '../../shared/index.ts';
import { fail, usageError } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { findContainer, podPath, podTimeoutFlag, podToAttach, readObject, readPodTimeout } from '../resources/pods.ts';
import { joinProcess, type ProcessStreams } from '../server/process-streams.ts';

/** The flags that say how to connect the terminal to a process. */
export const streamFlags = {
  ...podTimeoutFlag(60_000),
  container: text('The container; by default the one in the pod’s annotation, or the first', {
    short: 'c',
    completes: 'container',
  }),
  quiet: boolean('Print only what the container prints', { short: 'q' }),
  stdin: boolean('Send what you type to the container', { short: 'i' }),
  tty: boolean('Give the process a terminal; with -i', { short: 't' }),
};

/** Decides if the process gets stdin and a terminal. Kubernetes: StreamOptions.SetupTTY. */
export async function chooseStreams(
  { machine, tell }: Kubectl,
  { stdin, tty, quiet }: { readonly stdin: boolean; readonly tty: boolean; readonly quiet: boolean },
): Promise<ProcessStreams> {
  const { input, output, errors } = machine;
  const terminal = stdin && tty && input.isTerminal;
  if (stdin && tty && !terminal && !quiet) {
    await tell('Unable to use a TTY - input is not a terminal or the right kind of file');
    if (input.keyboardAdvice !== undefined) await tell(say(input.keyboardAdvice, errors.t));
  }
  return {
    stdout: relaying(output, 'program'),
    terminal,
    ...(stdin ? { stdin: input } : {}),
    ...(terminal ? {} : { stderr: relaying(errors, 'program') }),
  };
}

export const exec = command({
  name: 'exec',
  summary: 'Run a command in a container',
  usage: '(POD | TYPE/NAME) [-c CONTAINER] [flags] -- COMMAND [args...]',
  completes: 'pod',
  examples: [
    ['Run date in the pod web', 'kubectl exec web -- date'],
    ['Open a shell', 'kubectl exec -it web -- sh'],
    ['In one of several containers', 'kubectl exec web -c proxy -- ls /etc'],
    ['In a pod of a Deployment', 'kubectl exec deployment/web -- env'],
    ['Send a file to a command', 'kubectl exec -i web -- sh -c "cat > /tmp/a" < a'],
  ],
  flags: {
    ...streamFlags,
    filename: list('The object in this file; its pod is used', { short: 'f', completes: 'file' }),
  },
  async run(
    { kubectl, args, beforeDashes, path },
    { filename, quiet, 'pod-running-timeout': podRunningTimeout, container: containerName, stdin, tty },
  ) {
    if (beforeDashes === undefined && (args.length > 1 || (args.length > 0 && filename.length > 0)))
      throw usageError(path, 'exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead');
    const timeoutMs = readPodTimeout(podRunningTimeout, path);
    const names = beforeDashes === 0 ? [] : args.slice(0, 1);
    if (names.length === 0 && filename.length === 0) fail('pod, type/name or --filename must be specified');
    const line = beforeDashes === undefined ? [] : args.slice(beforeDashes);
    if (line.length === 0) fail('you must specify at least one command for the container');
    const pod = await podToAttach(kubectl, await readObject(kubectl, names, filename), timeoutMs);
    refuseCompleted(pod, 'exec into');
    const { container } = await findContainer(pod, containerName, quiet ? undefined : kubectl.machine.errors);
    const streams = await chooseStreams(kubectl, { stdin, tty, quiet });
    await joinProcess(kubectl, podPath(pod, 'exec'), { command: line, container: container.name }, streams);
  },
});

/** Throws if the pod has completed. doing: what the user wanted to do, e.g. `exec into`. */
export function refuseCompleted({ status }: Pod, doing: string): void {
  if (status?.phase === 'Succeeded' || status?.phase === 'Failed')
    fail(`cannot ${doing} a container in a completed pod; current phase is ${status.phase}`);
}
