import { decodeText, encodeText, messageOf } from '../../base/index.ts';
import type { MessageSocket } from './machine.ts';

// The client side of exec and attach. The first byte of a message is the number of its stream.
// Kubernetes: client-go/tools/remotecommand.

/** The WebSocket subprotocols. They differ in one thing: only v5 can close stdin. */
export const remoteCommandProtocols = { v5: 'v5.channel.k8s.io', v4: 'v4.channel.k8s.io' } as const;

/** How a process in a container has ended. */
export interface RemoteExit {
  /** What has failed, mostly in the server's words. undefined if the process succeeded. */
  readonly message: string | undefined;
  /** undefined after another failure, for example if the process could not start or the connection broke. */
  readonly exitCode: number | undefined;
}

/** The fields that are read from the Status at the end. */
interface ExitStatus {
  readonly status?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly details?: { readonly causes?: readonly { readonly reason?: string; readonly message?: string }[] };
}

const streams = { stdin: 0, stdout: 1, stderr: 2, status: 3, resize: 4, close: 255 } as const;

/** The largest part of the input in one message. Servers refuse long messages. */
const pieceBytes = 32 * 1024;

/** Sends input to the process. The input keeps its order without waiting. Resolves when the socket can take more. */
export async function sendStdin(socket: MessageSocket, bytes: Uint8Array): Promise<void> {
  const sent: Promise<void>[] = [];
  for (let start = 0; start < bytes.length; start += pieceBytes)
    sent.push(send(socket, streams.stdin, bytes.subarray(start, start + pieceBytes)));
  await Promise.all(sent);
}

/** Tells the process that its input has ended. Needs v5. */
export function closeStdin(socket: MessageSocket): Promise<void> {
  return send(socket, streams.close, Uint8Array.of(streams.stdin));
}

/** Tells the process the size of its terminal. */
export function sendTerminalSize(socket: MessageSocket, columns: number, rows: number): Promise<void> {
  return send(socket, streams.resize, encodeText(JSON.stringify({ Width: columns, Height: rows })));
}

/** Passes on the output until the socket closes. If the server did not say how the process ended, that is a failure. */
export async function receiveOutput(
  socket: MessageSocket,
  onOutput: (stream: 'stdout' | 'stderr', bytes: Uint8Array) => Promise<void> | void,
): Promise<RemoteExit> {
  let exit: RemoteExit = { message: 'the connection to the container broke off', exitCode: undefined };
  for await (const message of socket.messages()) {
    const bytes = message.subarray(1);
    if (bytes.length === 0) continue; // a server starts with an empty message
    if (message[0] === streams.stdout) await onOutput('stdout', bytes);
    else if (message[0] === streams.stderr) await onOutput('stderr', bytes);
    else if (message[0] === streams.status) exit = parseExit(decodeText(bytes));
  }
  return exit;
}

function send(socket: MessageSocket, stream: number, bytes: Uint8Array): Promise<void> {
  const message = new Uint8Array(bytes.length + 1);
  message[0] = stream;
  message.set(bytes, 1);
  return socket.send(message);
}

function parseExit(json: string): RemoteExit {
  try {
    const { status, reason, message = '', details } = JSON.parse(json) as ExitStatus;
    if (status === 'Success') return { message: undefined, exitCode: 0 };
    const code = details?.causes?.find((cause) => cause.reason === 'ExitCode')?.message;
    return { message, exitCode: reason === 'NonZeroExitCode' && code !== undefined ? Number(code) : undefined };
  } catch (error) {
    const message = `error stream protocol error: ${messageOf(error)} in ${JSON.stringify(json)}`;
    return { message, exitCode: undefined };
  }
}
