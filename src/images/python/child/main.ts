/**
 * The process of a Python program. It is a Node.js program of the container, with the preload's network and children,
 * that runs the interpreter. It is bundled into dist/python/python.js.
 */
import type { StartMessage } from '../../nodejs/node-messages.ts';
import { tellAtOnce } from '../../nodejs/preload/channel.ts';
import { enterContainer, onStart } from '../../nodejs/preload/enter-container.ts';
import { call } from '../../nodejs/preload/fs/call-runtime.ts';
import { reportUsage } from '../../nodejs/preload/report-usage.ts';
import { useContainerFiles } from './container-files.ts';
import { createHost } from './host.ts';
import { useLinuxErrno } from './linux-errno.ts';
import { loadInterpreter, sliceTime } from './load-interpreter.ts';
import { openStandardStreams } from './standard-streams.ts';

/** About what a real Python takes before it has imported anything. */
const startBytes = 8 * 1024 * 1024;

async function main(): Promise<number> {
  if (!['Suspending', 'Suspender'].some((name) => name in Reflect.get(globalThis, 'WebAssembly'))) {
    call('lackStackSwitching', process.versions.node);
    return 126;
  }
  let bytesMax = Number.POSITIVE_INFINITY;
  const [message, interpreter] = await Promise.all([
    new Promise<StartMessage>(onStart),
    loadInterpreter(__dirname, (bytes) => {
      if (bytes <= bytesMax) return;
      tellAtOnce({ type: 'outOfMemory' });
      process.exit(137);
    }),
  ]);
  const { pyodide, module } = interpreter;
  enterContainer(message);
  process.env['TZ'] = message.timeZone.id; // Emscripten asks JavaScript for the local time
  useLinuxErrno(interpreter);
  useContainerFiles(module);
  openStandardStreams(module, message.terminals);
  // The container is charged for what the program adds to the interpreter's memory.
  const freeBytes = module._sbrk(0) - startBytes;
  bytesMax = freeBytes + message.memoryBytesMax;
  reportUsage(() => module._sbrk(0) - freeBytes);
  sliceTime(interpreter);
  return pyodide
    .pyimport('_drydock.main')
    .run.callPromising(createHost(module), JSON.stringify({ ...message, token: undefined }));
}

function fail(error: unknown): never {
  process.stderr.write(
    `python: the interpreter has failed: ${error instanceof Error ? error.message : String(error)}\n`,
  );
  process.exit(134);
}

process.on('uncaughtException', fail); // Node.js would print the bundle's line, which is a megabyte long
main().then(process.exit, fail);
