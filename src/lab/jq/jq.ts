import { createDeferred } from '../../base/index.ts';
import { beforeRead, FileError, openPath, type Process, type Program } from '../../linux/kernel/index.ts';
import type { JqAnswer, JqRequest, JqStart } from './messages.ts';
import { startJqThread } from './thread.ts';

/** How many jq one terminal, or all containers together, run at a time. Each may fill 256 MiB, the limit of its WebAssembly memory. */
const runningMax = 8;
/** jq's files get descriptors from here on, above those of the shell's process substitutions. */
const firstDescriptor = 100;

/** Makes the program `jq` of one terminal or one lab. Each run has a thread, which ends when its process is killed. */
export function createJq(): Program {
  let runningCount = 0;
  const waiting = new Set<() => void>();
  return async (process) => {
    while (runningCount >= runningMax) {
      const { promise, resolve } = createDeferred<void>();
      waiting.add(resolve);
      await process.block(promise, () => waiting.delete(resolve));
    }
    const { worker, ended, stop } = startJqThread(startOf(process), (request) => answer(process, request));
    runningCount++;
    worker.on('exit', () => {
      runningCount--;
      for (const wake of waiting) wake();
      waiting.clear();
    });
    const failed = new Promise<never>((_, reject) => worker.on('error', reject));
    try {
      const { exitCode, message } = await process.block(Promise.race([ended, failed]));
      return message === undefined ? exitCode : await process.complain(message, exitCode);
    } finally {
      stop();
    }
  };
}

function startOf(process: Process): JqStart {
  return {
    args: ['jq', ...process.args.slice(1)],
    environment: [...process.environment].map(([name, value]) => `${name}=${value}`),
    workingFolder: process.workingFolder,
    isTerminal: [0, 1, 2].map((descriptor) => process.file(descriptor)?.terminal !== undefined),
  };
}

function answer(process: Process, request: JqRequest): Promise<JqAnswer> {
  return perform(process, request).catch((error: unknown): JqAnswer => {
    if (!(error instanceof FileError) || request.type === 'write') throw error;
    return { error: error.code };
  });
}

async function perform(process: Process, request: JqRequest): Promise<JqAnswer> {
  switch (request.type) {
    case 'stat':
      return { isFolder: process.system.files.get(process.path(request.path)).node.kind === 'folder' };
    case 'open': {
      await beforeRead(process, request.path);
      let descriptor = firstDescriptor;
      while (process.file(descriptor) !== undefined) descriptor++;
      process.setFile(descriptor, openPath(process, request.path, 'read'));
      return { descriptor };
    }
    case 'read': {
      const bytes = await process.read(request.descriptor);
      if (bytes === undefined) return {};
      if (bytes.length > request.bytesMax) process.file(request.descriptor)?.unread(bytes.subarray(request.bytesMax));
      return { bytes: new Uint8Array(bytes.subarray(0, request.bytesMax)) };
    }
    case 'close':
      process.setFile(request.descriptor, undefined);
      return {};
    case 'write':
      await process.write(request.descriptor, request.bytes);
      return {};
  }
}
