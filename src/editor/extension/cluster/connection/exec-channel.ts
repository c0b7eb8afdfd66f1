import { type Disposable, encodeText } from '../../../../base/index.ts';
import { receiveOutput, remoteCommandProtocols, sendStdin, sendTerminalSize } from '../../../../tools/shared/index.ts';
import type { HttpsTransport } from './https-transport.ts';

/** Receives the output of a process in a container. */
export interface ExecSink {
  onOutput(bytes: Uint8Array): void;
  /** Called once, at the end. `message` says what has failed. It is undefined if the process succeeded. */
  onClose(message: string | undefined, exitCode: number | undefined): void;
}

/** A process in a container, started by exec or attach. */
export interface ExecChannel extends Disposable {
  write(text: string): void;
  resize(columns: number, rows: number): void;
}

/**
 * Runs a command in a container. `path` is the path of the exec subresource, with its query. Rejects if the server
 * refuses it.
 */
export async function openExec(
  transport: Pick<HttpsTransport, 'openSocket'>,
  path: string,
  sink: ExecSink,
): Promise<ExecChannel> {
  const socket = await transport.openSocket(path, Object.values(remoteCommandProtocols));
  let isDisposed = false;
  void receiveOutput(socket, (_, bytes) => {
    if (!isDisposed) sink.onOutput(bytes);
  }).then(({ message, exitCode }) => {
    if (!isDisposed) sink.onClose(message, exitCode);
  });
  return {
    write: (text) => void sendStdin(socket, encodeText(text)),
    resize: (columns, rows) => void sendTerminalSize(socket, columns, rows),
    dispose() {
      isDisposed = true;
      socket.close();
    },
  };
}
