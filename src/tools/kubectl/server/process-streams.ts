import type { Status } from '../../../kubernetes/api/index.ts';
import { decodeText, DisposableStore, encodeText } from '../../../base/index.ts';
import { CommandError } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import type { Input, MessageSocket, Output } from '../../shared/index.ts';

/** The protocol for exec and attach. The first byte of a message is its stream's number. Kubernetes: remotecommand. */
const protocol = 'v5.channel.k8s.io';
const stdin = 0;
const stdoutChannel = 1;
const stderrChannel = 2;
const statusChannel = 3;
const resizeChannel = 4;
/** A message with this number says that a stream has ended. Its second byte is the stream's number. */
const close = 255;

/** The largest part of the input in one message. Servers refuse long messages. */
const pieceBytes = 32 * 1024;

/** The streams to connect to a process in a container. */
export interface ProcessStreams {
  readonly stdin?: Pick<Input, 'chunks'>;
  readonly stdout?: Pick<Output, 'write'>;
  readonly stderr?: Pick<Output, 'write'>;
  /** True: the process uses this terminal. Each key is sent to it at once. */
  readonly terminal?: boolean;
  /** For attach: changes the terminal's size once, so that a running program draws its screen again. */
  readonly redraws?: boolean;
}

/** Thrown by the input when the user detaches. The process continues to run. */
export class Detached extends Error {}

/**
 * Runs a process in a container (exec) or attaches to a running one, until it ends. path: the path of the subresource
 * exec or attach. query: container and command. Throws CommandError with the process's exit code, or the server's
 * error.
 */
export async function joinProcess(
  { api, machine }: Kubectl,
  path: string,
  query: Readonly<Record<string, string | readonly string[]>>,
  { stdin, stdout, stderr, terminal = false, redraws = false }: ProcessStreams,
): Promise<void> {
  const parameters = new URLSearchParams();
  for (const [name, values] of Object.entries(query))
    for (const value of [values].flat()) parameters.append(name, value);
  for (const [name, isOn] of Object.entries({ stdin, stdout, stderr, tty: terminal }))
    if (isOn !== undefined && isOn !== false) parameters.append(name, 'true');
  const store = new DisposableStore();
  const { output, input } = machine;
  if (terminal) store.add(input.rawMode()); // keys typed from now on are for the process
  const socket = await api.socket(`${path}?${parameters}`, [protocol]).catch((error: unknown) => {
    store.dispose();
    throw error;
  });
  if (terminal) {
    const resize = (more = 0) =>
      void send(
        socket,
        resizeChannel,
        encodeText(JSON.stringify({ Width: output.columns + more, Height: output.rows + more })),
      );
    if (redraws) resize(1);
    resize();
    store.add(output.onResize(() => resize()));
  }
  let failure: unknown;
  if (stdin !== undefined)
    sendInput(socket, stdin).catch((error: unknown) => {
      failure = error;
      socket.close();
    });
  let status: Status | undefined;
  try {
    for await (const message of socket.messages()) {
      const bytes = message.subarray(1);
      if (message[0] === stdoutChannel) await stdout?.write(bytes);
      else if (message[0] === stderrChannel) await stderr?.write(bytes);
      else if (message[0] === statusChannel) status = JSON.parse(decodeText(bytes)) as Status;
    }
  } finally {
    store.dispose();
    socket.close();
  }
  if (failure instanceof Detached) return;
  if (failure !== undefined) throw failure;
  if (status === undefined) throw new Error('the connection to the container broke off');
  if (status.status !== 'Success') throw failureOf(status);
}

const send = (socket: MessageSocket, stream: number, bytes: Uint8Array): Promise<void> => {
  const message = new Uint8Array(bytes.length + 1);
  message[0] = stream;
  message.set(bytes, 1);
  return socket.send(message);
};

async function sendInput(socket: MessageSocket, input: Pick<Input, 'chunks'>): Promise<void> {
  for await (const chunk of input.chunks())
    for (let start = 0; start < chunk.length; start += pieceBytes) {
      if (socket.isClosed) return; // the process has ended and reads no more input
      await send(socket, stdin, chunk.subarray(start, start + pieceBytes));
    }
  await send(socket, close, Uint8Array.of(stdin));
}

function failureOf({ reason, details, message = '' }: Status): Error {
  const code = details?.causes?.find((cause) => cause.reason === 'ExitCode')?.message;
  if (reason !== 'NonZeroExitCode' || code === undefined) return new Error(message);
  return new CommandError(`command terminated with exit code ${code}`, { exitCode: Number(code), standsAlone: true });
}
