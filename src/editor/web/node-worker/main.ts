/** The Worker of one `node` process. It does the work of the desktop's preload, and of Node.js below that. */
import type { HostMessage } from '../../../images/nodejs/node-messages.ts';
import { setNetDriver } from '../../../platform/browser/node/net.ts';
import { process } from '../../../platform/browser/node/process.ts';
import type { ProgramFile } from '../../../platform/index.ts';
import type { ToWorker } from '../processes/worker-messages.ts';
import { installBuiltIns } from './built-ins.ts';
import { hasEnded, settle, tell } from './channel.ts';
import { isLocatingError } from './compile.ts';
import { exitWhenIdle, handleUncaught } from './end.ts';
import { acceptConnection, createPodDriver } from './network.ts';
import { setUpProcess } from './process.ts';
import { ModuleLoader } from './require.ts';
import { runProgram } from './run-program.ts';
import { settleStream } from './streams.ts';
import { estimateUsage, limitMemory, reportUsage } from './usage.ts';

interface WorkerEvents {
  readonly message: { readonly data: ToWorker };
  readonly error: { readonly error: unknown; preventDefault(): void };
  readonly unhandledrejection: { readonly reason: unknown; readonly promise: unknown; preventDefault(): void };
}

declare function addEventListener<Type extends keyof WorkerEvents>(
  type: Type,
  listener: (event: WorkerEvents[Type]) => void,
): void;

let code: readonly ProgramFile[] = [];

addEventListener('message', ({ data: message }) => {
  if (hasEnded()) return;
  if (message.type === 'code') code = message.files;
  else if (message.type === 'runtime') receive(message.message);
  else if (message.type === 'accept') acceptConnection(message);
  else settleStream(message);
});
addEventListener('error', (event) => {
  event.preventDefault();
  if (!isLocatingError()) handleSafely(() => handleUncaught(event.error, 'uncaughtException'));
});
addEventListener('unhandledrejection', (event) => {
  event.preventDefault();
  const { reason, promise } = event;
  handleSafely(
    () => process.emit('unhandledRejection', reason, promise) || handleUncaught(reason, 'unhandledRejection'),
  );
});
tell({ type: 'loaded', heapBytes: estimateUsage().heapBytes });

function receive(message: HostMessage): void {
  if (message.type === 'answer') return settle(message);
  if (message.type === 'signal') {
    process.emit(message.name, message.name);
    return;
  }
  const console = setUpProcess(message);
  const findBuiltIn = installBuiltIns(message, console);
  setNetDriver(createPodDriver(message));
  limitMemory(message.memoryBytesMax);
  reportUsage();
  exitWhenIdle();
  runProgram(message, new ModuleLoader(code, findBuiltIn));
}

/** The program's own listeners run here. What they throw would reach the lab as a failure of the Worker. */
function handleSafely(handle: () => unknown): void {
  try {
    handle();
  } catch (error) {
    handleUncaught(error, 'uncaughtException');
  }
}
