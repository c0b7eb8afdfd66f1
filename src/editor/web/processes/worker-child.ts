import {
  createBytePipe,
  createDeferred,
  createDuplexPair,
  encodeText,
  runtimeNotLoadedCode,
  serverText,
} from '../../../base/index.ts';
import { encodeFrame } from '../../../images/nodejs/call-frames.ts';
import type { HostMessage } from '../../../images/nodejs/node-messages.ts';
import type { WebWorker } from '../../../platform/browser/bundles.ts';
import type { ChildProcess, ForkSpec, ProcessExit, ProgramFile } from '../../../platform/index.ts';
import type { FromWorker, ToWorker } from './worker-messages.ts';
import { WorkerOutput } from './worker-output.ts';
import { WorkerStreams } from './worker-streams.ts';

interface WorkerSpec {
  readonly entryPath: string;
  /** The container's modules. They are complete when the runtime sends `start`. */
  listCode(): readonly ProgramFile[];
  readonly onMessage: ForkSpec['onMessage'];
}

const notLoadedText = serverText("drydock: The browser could not load the lab's Node.js. Reload the page.");

/**
 * Makes a Worker look like a child process. It has no signals, like a process on Windows: the runtime sends a message
 * if the program handles the signal, and otherwise kills it, also in an endless loop.
 */
export function startWorkerChild(worker: WebWorker, { entryPath, listCode, onMessage }: WorkerSpec): ChildProcess {
  const outputs = { 1: new WorkerOutput(), 2: new WorkerOutput() };
  const [calls, ownCalls] = createDuplexPair();
  const post = (message: ToWorker) => worker.postMessage(message);
  const streams = new WorkerStreams(post, onMessage);
  const exit = createDeferred<ProcessExit>();
  let noticed: Promise<unknown> = Promise.resolve();
  let isOver = false;

  const end = async (code: number | undefined, signal?: string) => {
    if (isOver) return;
    isOver = true;
    worker.terminate();
    await Promise.all([noticed, streams.close()]);
    ownCalls.writer.end();
    outputs[1].end();
    outputs[2].end();
    exit.resolve({ code, signal, isOutOfMemory: false });
  };
  worker.onmessage = ({ data }) => {
    const message = data as FromWorker;
    if (isOver) return;
    if (message.type === 'runtime') onMessage?.(message.message);
    else if (message.type === 'print') outputs[message.descriptor].add(message.bytes);
    else if (message.type === 'exit') void end(message.code);
    else if (message.type !== 'notice') streams.receive(message);
    else
      noticed = noticed
        .then(() => ownCalls.writer.write(encodeFrame(message.call)))
        .then(() => ownCalls.reader.read()) // the runtime takes one call at a time
        .catch(() => undefined); // the container has ended
  };
  // The Worker reports the program's errors itself. So this one is ours, or the script is missing.
  worker.onerror = (event) => {
    event.preventDefault();
    outputs[2].add(
      encodeText(`${event.message ? `${event.message}\n` : ''}${notLoadedText} (${runtimeNotLoadedCode})\n`),
    );
    void end(126);
  };

  return {
    pid: 0,
    entryPath,
    measureRuntime: () => () => undefined,
    stdin: createBytePipe().writer, // the Worker asks the runtime for its input
    stdout: outputs[1],
    stderr: outputs[2],
    calls,
    send(value) {
      const message = value as HostMessage;
      if (message.type === 'start') {
        streams.token = message.token;
        post({ type: 'code', files: listCode().map(withOwnBytes) });
      }
      post({ type: 'runtime', message });
    },
    exited: exit.promise,
    kill(signal) {
      if (signal !== 'SIGKILL') return false;
      ownCalls.reader.cancel(); // the runtime may answer no more
      void end(undefined, signal);
      return true;
    },
  };
}

/** A message copies the whole buffer behind a view, which may be a layer of an image. */
function withOwnBytes(file: ProgramFile): ProgramFile {
  return file.kind === 'file' ? { ...file, bytes: new Uint8Array(file.bytes) } : file;
}
