import type { Disposable } from '../../../base/index.ts';
import type { HttpsTransport } from './https-transport.ts';

/** Receives the output of a process in a container. */
export interface ExecSink {
  onOutput(bytes: Uint8Array): void;
  /** Called once, at the end. `message` is the server's text, or undefined if the process succeeded. */
  onClose(message: string | undefined, exitCode: number | undefined): void;
}

/** A process in a container, started by exec or attach. */
export interface ExecChannel extends Disposable {
  write(text: string): void;
  resize(columns: number, rows: number): void;
}

/** Kubernetes: the remotecommand protocol. The first byte of a message is the number of its stream. */
const protocols = ['v5.channel.k8s.io', 'v4.channel.k8s.io'];
const streams = { stdin: 0, stdout: 1, stderr: 2, error: 3, resize: 4 } as const;

/**
 * Runs a command in a container. `path` is the path of the exec subresource, with its query. Rejects if the server
 * refuses it.
 */
export async function openExec(
  transport: Pick<HttpsTransport, 'openSocket'>,
  path: string,
  sink: ExecSink,
): Promise<ExecChannel> {
  const socket = await transport.openSocket(path, protocols);
  let isDisposed = false;
  const send = (stream: number, text: string) =>
    void socket.send(Buffer.concat([Buffer.of(stream), Buffer.from(text)]));
  const read = async () => {
    let result: ReturnType<typeof readStatus>;
    for await (const bytes of socket.messages()) {
      if (isDisposed) return;
      if (bytes.length < 2) continue;
      if (bytes[0] === streams.stdout || bytes[0] === streams.stderr) sink.onOutput(bytes.subarray(1));
      else if (bytes[0] === streams.error) result = readStatus(Buffer.from(bytes.subarray(1)).toString('utf8'));
    }
    if (!isDisposed) sink.onClose(result?.message, result?.exitCode);
  };
  void read();
  return {
    write: (text) => send(streams.stdin, text),
    resize: (columns, rows) => send(streams.resize, JSON.stringify({ Width: columns, Height: rows })),
    dispose() {
      isDisposed = true;
      socket.close();
    },
  };
}

/** Reads the Status that ends a stream: Success, or a Failure with the exit code in its causes. */
function readStatus(
  text: string,
): { readonly message: string | undefined; readonly exitCode: number | undefined } | undefined {
  try {
    const status = JSON.parse(text) as {
      readonly status?: string;
      readonly message?: string;
      readonly details?: { readonly causes?: readonly { readonly reason?: string; readonly message?: string }[] };
    };
    if (status.status === 'Success') return { message: undefined, exitCode: 0 };
    const exitCode = status.details?.causes?.find((cause) => cause.reason === 'ExitCode')?.message;
    return { message: status.message ?? '', exitCode: exitCode === undefined ? undefined : Number(exitCode) };
  } catch {
    return undefined; // the text is not a Status, so the exit code is unknown
  }
}
