import { createBytePipe, createDeferred, createDuplexPair, encodeText, messageOf } from '../../../base/index.ts';
import type { ChildProcess, ProcessExit } from '../../../platform/index.ts';

/**
 * Runs kubectl, helm or an etcd tool of a container in this thread. A kill only closes its pipes. The tool can do
 * nothing without them, so it stops at its next call.
 */
export function startToolChild(entryPath: string): ChildProcess {
  const stdin = createBytePipe();
  const stdout = createBytePipe();
  const stderr = createBytePipe();
  const exit = createDeferred<ProcessExit>();
  const end = (code: number | undefined, signal?: string) => {
    stdin.reader.cancel();
    stdout.writer.end();
    stderr.writer.end();
    exit.resolve({ code, signal, isOutOfMemory: false });
  };
  const ignoreClosedPipe = () => undefined;
  const write = (frame: Uint8Array) => void stdout.writer.write(frame).catch(ignoreClosedPipe);

  void import('../../../tools/in-container/serve-tool.ts')
    .then(({ serveContainerTool }) => serveContainerTool(stdin.reader, write))
    .catch((error: unknown) => stderr.writer.write(encodeText(`Error: ${messageOf(error)}\n`)))
    .catch(ignoreClosedPipe)
    .then(() => end(1));

  return {
    pid: 0,
    entryPath,
    measureRuntime: () => () => undefined,
    stdin: stdin.writer,
    stdout: stdout.reader,
    stderr: stderr.reader,
    calls: createDuplexPair()[0],
    send: () => undefined, // a tool gets its messages on standard input
    exited: exit.promise,
    kill(signal) {
      end(undefined, signal);
      return true;
    },
  };
}
