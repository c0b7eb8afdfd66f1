import type { ByteReader, ByteWriter } from '../../../base/index.ts';
import { foldersOfGroups, newStatusError, StatusError } from '../../../api/index.ts';
import type { ProcessStreams, TerminalSize } from '../../../client/index.ts';
import { newBadRequest } from '../../errors.ts';
import type { HttpDeps } from '../deps.ts';
import type { Upgrade } from '../exchange.ts';
import type { HttpCall } from '../http-call.ts';
import { chooseContainer, connectKubelet, dialError, podNameOf, readPod } from '../pod-target.ts';
import { booleanParameter, type QueryParameters, textParameter } from '../query.ts';
import { respondError, respondText } from '../respond.ts';
import { nextTurn } from '../turn.ts';
import { openSpdyStreams } from './exec-spdy.ts';
import { openWebSocketStreams } from './exec-web-socket.ts';
import { exitStatus, failureStatus, type RemoteStatus } from './remote-status.ts';
import type { RemoteStreams, StreamOptions } from './remote-streams.ts';

/** Serves pods/exec and pods/attach. The caller has checked the permission. */
export async function serveRemoteCommand(
  deps: HttpDeps,
  { exchange, namespace, name, parameters, user: { groups } }: HttpCall,
  verb: 'exec' | 'attach',
): Promise<void> {
  const options = streamOptions(parameters);
  const command = parameters.get('command') ?? [];
  if (verb === 'exec' && command.length === 0)
    throw newBadRequest('you must specify at least one command for the container');
  const pod = await readPod(deps, namespace, name);
  const container = chooseContainer(pod, textParameter(parameters, 'container') ?? '');
  const { upgrade } = exchange;
  if (upgrade === undefined) throw newBadRequest('Upgrade request required');
  const kubelet = await connectKubelet(deps, pod, (address) => `error dialing backend: ${dialError(address)}`);

  const streams = createLateStreams(options);
  const process = { ...streams.process, folders: foldersOfGroups(groups) };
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

  let remote: RemoteStreams;
  try {
    remote = await open(upgrade, options, deps);
  } catch (error) {
    streams.fail();
    running.catch(() => undefined); // the client gets the first error, not this one
    throw error;
  }
  streams.connect(remote);
  const what = verb === 'exec' ? 'error executing command in container' : 'error attaching to container';
  const status = await running.catch((error: unknown) => failureStatus(error, what));
  remote.stdin?.cancel();
  remote.resize?.cancel();
  await remote.finish(status).catch(() => undefined); // the client may have gone
}

function open(upgrade: Upgrade, options: StreamOptions, deps: HttpDeps): Promise<RemoteStreams> {
  if (upgrade.protocol === 'websocket') return openWebSocketStreams(upgrade, options, deps.world.clock);
  if (upgrade.protocol === 'spdy/3.1') return openSpdyStreams(upgrade, options, deps);
  return Promise.reject(
    newBadRequest(
      `unable to upgrade: missing upgrade headers in request: protocol ${JSON.stringify(upgrade.protocol)} is not known`,
    ),
  );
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

interface LateStreams {
  readonly process: ProcessStreams;
  connect(remote: RemoteStreams): void;
  /** Says that the client's streams could not be opened. */
  fail(): void;
}

/** Streams for a process that starts before its client's streams are ready. */
function createLateStreams(options: StreamOptions): LateStreams {
  let settle!: { resolve(remote: RemoteStreams): void; reject(error: Error): void };
  const remote = new Promise<RemoteStreams>((resolve, reject) => {
    settle = { resolve, reject };
  });
  remote.catch(() => undefined); // it may reject before somebody waits for it
  let connected: RemoteStreams | undefined;
  const lateWriter = (pick: (streams: RemoteStreams) => ByteWriter | undefined): ByteWriter => {
    const late = async (chunk: Uint8Array) => {
      await pick(await remote)?.write(chunk);
    };
    return {
      write: (chunk) => (connected === undefined ? late(chunk) : (pick(connected)?.write(chunk) ?? Promise.resolve())),
      end: () =>
        void remote.then(
          (streams) => pick(streams)?.end(),
          () => undefined,
        ),
      abort: (error) =>
        void remote.then(
          (streams) => pick(streams)?.abort(error),
          () => undefined,
        ),
    };
  };
  const stdin: ByteReader = {
    read: async () => (connected ?? (await remote)).stdin?.read(),
    cancel: () =>
      void remote.then(
        (streams) => streams.stdin?.cancel(),
        () => undefined,
      ),
  };
  return {
    process: {
      tty: options.tty,
      ...(options.stdin ? { stdin } : {}),
      ...(options.stdout ? { stdout: lateWriter((streams) => streams.stdout) } : {}),
      ...(options.stderr ? { stderr: lateWriter((streams) => streams.stderr) } : {}),
      ...(options.tty
        ? {
            onResize: (listener) =>
              void remote.then(
                (streams) => readSizes(streams.resize, listener),
                () => undefined,
              ),
          }
        : {}),
    },
    connect(streams) {
      connected = streams;
      settle.resolve(streams);
    },
    fail() {
      settle.reject(newStatusError(500, 'InternalError', 'the client has gone'));
    },
  };
}

/** Reads sizes such as {"Width":80,"Height":24}, one after the other. Invalid ones are ignored. */
async function readSizes(reader: ByteReader | undefined, listener: (size: TerminalSize) => void): Promise<void> {
  if (reader === undefined) return;
  let text = '';
  try {
    for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) {
      text += Buffer.from(chunk).toString('latin1');
      for (let end = text.indexOf('}'); end >= 0; end = text.indexOf('}')) {
        const size = parseSize(text.slice(0, end + 1));
        text = text.slice(end + 1);
        if (size !== undefined) listener(size);
      }
      if (text.length > 1024) text = '';
    }
  } catch {
    // The connection is closed, so there are no more sizes.
  }
}

function parseSize(text: string): TerminalSize | undefined {
  const columns = /"Width"\s*:\s*(\d{1,5})\b/i.exec(text)?.[1];
  const rows = /"Height"\s*:\s*(\d{1,5})\b/i.exec(text)?.[1];
  return columns === undefined || rows === undefined ? undefined : { columns: Number(columns), rows: Number(rows) };
}
