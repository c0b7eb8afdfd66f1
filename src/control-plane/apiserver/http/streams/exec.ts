import { setImmediate as nextTurn } from 'node:timers/promises';
import { checkParameter } from '../../../../formats/index.ts';
import { StatusError } from '../../../../kubernetes/api/index.ts';
import { newBadRequest, newUnknownResource } from '../../errors.ts';
import { authorizeOrThrow } from '../authorization.ts';
import type { HttpDeps } from '../deps.ts';
import type { Upgrade } from '../exchange.ts';
import type { HttpCall } from '../http-call.ts';
import { unknownProtocol } from '../http-errors.ts';
import { chooseContainer, connectKubelet, podNameOf, readPod } from '../pod-target.ts';
import { booleanParameter, type QueryParameters, textParameter } from '../query.ts';
import { respondError, respondText } from '../respond.ts';
import { openSpdyStreams } from './exec-spdy.ts';
import { openWebSocketStreams } from './exec-web-socket.ts';
import { createLateStreams, type LateStreams } from './late-streams.ts';
import { closedStatus, exitStatus, failureStatus, type RemoteStatus } from './remote-status.ts';
import type { RemoteStreams, StreamOptions } from './remote-streams.ts';

/** Serves pods/exec and pods/attach. The caller has checked the permission. */
export async function serveRemoteCommand(
  deps: HttpDeps,
  { exchange, namespace, name, parameters }: HttpCall,
  verb: 'exec' | 'attach',
): Promise<void> {
  const options = streamOptions(parameters);
  const command = parameters.get('command') ?? [];
  if (verb === 'exec' && command.length === 0)
    throw newBadRequest('you must specify at least one command for the container');
  const pod = await readPod(deps, namespace, name);
  const container = chooseContainer(pod, parameters);
  const { upgrade } = exchange;
  if (upgrade === undefined) throw newBadRequest('Upgrade request required');
  const kubelet = await connectKubelet(deps, pod);

  const streams = createLateStreams(options);
  const process = {
    ...streams.process,
    isCheck: booleanParameter(parameters, checkParameter),
  };
  // Only exec carries an exit code. An attach succeeds, however the container ends. Kubernetes: ServeAttach.
  const running = (
    verb === 'exec'
      ? kubelet.exec(podNameOf(pod), container, command, process)
      : kubelet.attach(podNameOf(pod), container, process).then(() => ({ exitCode: 0 }))
  ).then(exitStatus);
  // If the kubelet refuses, it does so before the protocol is switched. Then kubectl says "unable to upgrade
  // connection: …".
  const refusal = await earlyRefusal(running);
  if (refusal !== undefined) {
    // kubectl parses the message as YAML. With a colon, that gives an empty Status, and kubectl prints nothing. So such
    // errors are sent as a Status.
    if (refusal.message.includes(': ')) return respondError(exchange, refusal);
    return respondText(exchange, refusal.code, refusal.message);
  }

  const what = verb === 'exec' ? 'error executing command in container' : 'error attaching to container';
  await relay(
    streams,
    () => open(upgrade, options, deps),
    running.catch((error: unknown) => failureStatus(error, what)),
  );
}

/** Serves machines/exec, a shell on a node. The caller has checked the permission. */
export async function serveNodeShell(deps: HttpDeps, call: HttpCall): Promise<void> {
  const { name, parameters } = call;
  const { upgrade } = call.exchange;
  const options = streamOptions(parameters);
  if (upgrade === undefined) throw newBadRequest('Upgrade request required');
  const runShell = deps.kubelets.connectShell?.(name);
  if (runShell === undefined) throw newUnknownResource();
  const streams = createLateStreams(options);
  const disconnected = new AbortController();
  if (upgrade.socket.destroyed) disconnected.abort();
  upgrade.socket.once('close', () => disconnected.abort());
  const result = runShell({
    commandLine: (parameters.get('command') ?? []).join(' '),
    authorize: (node) => authorizeOrThrow(deps, call, { ...call, verb: 'create', name: node }),
    language: textParameter(parameters, 'language'),
    streams: {
      ...streams.process,
      isCheck: booleanParameter(parameters, checkParameter),
    },
    signal: disconnected.signal,
  }).then(exitStatus, closedStatus);
  await relay(streams, () => open(upgrade, options, deps), result);
}

/** Connects a process to its client, and sends the result when it has ended. */
async function relay(
  streams: LateStreams,
  openRemote: () => Promise<RemoteStreams>,
  result: Promise<RemoteStatus>,
): Promise<void> {
  let remote: RemoteStreams;
  try {
    remote = await openRemote();
  } catch (error) {
    streams.fail();
    throw error;
  }
  streams.connect(remote);
  const status = await result;
  remote.stdin?.cancel();
  remote.resize?.cancel();
  await remote.finish(status).catch(() => undefined); // the client may have gone
}

function open(upgrade: Upgrade, options: StreamOptions, deps: HttpDeps): Promise<RemoteStreams> {
  if (upgrade.protocol === 'websocket') return openWebSocketStreams(upgrade, options, deps.world.clock);
  if (upgrade.protocol === 'spdy/3.1') return openSpdyStreams(upgrade, options, deps);
  throw unknownProtocol(upgrade.protocol);
}

/** Kubernetes: remotecommand.NewOptions. */
function streamOptions(parameters: QueryParameters): StreamOptions {
  const flag = (name: string) => booleanParameter(parameters, name) ?? false;
  const tty = flag('tty');
  const options = { stdin: flag('stdin'), stdout: flag('stdout'), stderr: flag('stderr') && !tty, tty };
  if (!options.stdin && !options.stdout && !options.stderr)
    throw newBadRequest('you must specify at least 1 of stdin, stdout, stderr');
  return options;
}

/** If the promise rejects within two turns of the event loop, returns its StatusError (except 500). */
async function earlyRefusal(running: Promise<RemoteStatus>): Promise<StatusError | undefined> {
  let refusal: unknown;
  running.catch((error: unknown) => {
    refusal = error;
  });
  for (let turn = 0; turn < 2 && refusal === undefined; turn++) await nextTurn();
  return refusal instanceof StatusError && refusal.code !== 500 ? refusal : undefined;
}
