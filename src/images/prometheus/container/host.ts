import { type Disposable, decodeText } from '../../../base/index.ts';
import { NetworkError } from '../../../linux/kernel/net/index.ts';
import type { Host } from '../index.ts';
import { FileError, kernelRelease, type Process } from '../../../linux/kernel/index.ts';
import { hasPattern, matchesPattern } from '../../../linux/shell/index.ts';
import {
  clientLeftStatus,
  doWork,
  errorText,
  fileErrorOf,
  serveHttp,
  type Work,
  writeErrorIn,
} from '../../../linux/lib/index.ts';
import { createGet } from '../../shared/go-client.ts';
import { openDataFolder } from './data-folder.ts';

/** No file of configuration, rules or keys is larger. */
const fileBytesMax = 1024 * 1024;

/** Gives a program of src/images/prometheus its container. */
export function hostOf(process: Process, version: string): Host {
  const { system } = process;
  const timers = new Set<Disposable>();
  process.onExit(() => {
    for (const timer of timers) timer.dispose();
  });
  return {
    args: process.args.slice(1),
    version,
    clock: system.clock,
    run: (work) =>
      doWork(
        process,
        whileWanted(work, () => process.exitCode === undefined),
      ),
    spawn: (task) => void task().catch((error: unknown) => process.start(() => Promise.reject(error))),
    schedule(delayMs, run) {
      const timer = system.clock.schedule(delayMs, () => timers.delete(timer) && run());
      if (process.exitCode === undefined) timers.add(timer);
      else timer.dispose();
      return { dispose: () => void (timers.delete(timer) && timer.dispose()) };
    },
    sleep: (delayMs) => process.sleep(delayMs),
    variable: (name) => process.variable(name),
    readFile(path) {
      try {
        const bytes = system.files.readFile(process.path(path));
        if (bytes.length > fileBytesMax) throw new Error(`read ${path}: file too large`);
        return decodeText(bytes);
      } catch (error) {
        throw error instanceof FileError ? new Error(`open ${path}: ${error.message.toLowerCase()}`) : error;
      }
    },
    writeError(folder) {
      fileErrorOf(() => system.files.makeFolders(process.path(folder)));
      return writeErrorIn(process, folder)?.message.toLowerCase();
    },
    openFolder: (folder) => openDataFolder(process, folder),
    findFiles: async (pattern) => doWork(process, findFiles(process, pattern)),
    write: (descriptor, text) => process.post(descriptor, text),
    get: createGet(process),
    serve: (address, answer) => serve(process, address, answer),
    onSignal: (name, handler) => process.handle(name, handler),
    useMemory: (memoryBytes) => process.use({ cores: 0, memoryBytes }),
    machine: () => ({
      ...system.host.machine(),
      hostname: system.hostname,
      kernelRelease,
      traffic: system.network.traffic,
    }),
  };
}

function* whileWanted<T>(work: Work<T>, isWanted: () => boolean): Work<T> {
  while (isWanted()) {
    const part = work.next();
    if (part.done === true) return part.value;
    yield;
  }
  throw new Error('context canceled');
}

function* findFiles(process: Process, pattern: string): Work<string[]> {
  const { files } = process.system;
  const folder = pattern.slice(0, pattern.lastIndexOf('/') + 1);
  const found: string[] = [];
  try {
    if (!hasPattern(pattern)) return files.find(process.path(pattern)) === undefined ? [] : [pattern];
    for (const name of files.list(process.path(`${folder}.`)))
      if (yield* matchesPattern(pattern.slice(folder.length), name)) found.push(folder + name);
  } catch (error) {
    if (!(error instanceof FileError)) throw error; // as in Go, a missing folder has no files
  }
  return found.sort();
}

function serve(process: Process, address: string, answer: Parameters<Host['serve']>[1]): void {
  const [, host = '', port] = /^\[?(.*?)\]?:(\d{1,5})$/.exec(address) ?? [];
  if (port === undefined) throw new Error(`listen tcp: address ${address}: missing port in address`);
  try {
    serveHttp(process, Number(port), {
      address: host,
      commonHeaders: () => [],
      errorResponse: (status) => ({ status }),
      async handle(request) {
        request.life.whenOver(() => undefined); // only then does it notice that the client has left
        const isWanted = () => process.exitCode === undefined && !request.life.hasClientLeft;
        try {
          const { status, headers, parts } = await answer(request, (work) =>
            doWork(process, whileWanted(work, isWanted)),
          );
          const streamBytes = parts.reduce((sum, { length }) => sum + length, 0);
          request.life.hold(streamBytes); // clients that never read must not fill the memory
          return { status, headers, stream: streamOf(process, parts), streamBytes };
        } catch (error) {
          if (isWanted()) throw error;
          return { status: clientLeftStatus };
        }
      },
    });
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    throw new Error(`listen tcp ${address}: bind: ${errorText(error).toLowerCase()}`);
  }
}

async function* streamOf(process: Process, parts: readonly Uint8Array[]): AsyncIterable<Uint8Array> {
  for (const part of parts) {
    await process.step(part.length);
    yield part;
  }
}
