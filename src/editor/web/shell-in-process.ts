import { EventEmitter } from 'node:events';
import { korean } from '../../base/korean.ts';
import { messageOf } from '../../base/index.ts';
import { parseShellEvent } from '../extension/runtime/parse-shell-event.ts';
import type { ShellProcess, ShellProcessOptions } from '../extension/runtime/shell-process.ts';
import type { ShellEvent } from '../../formats/messages/index.ts';
import { serveTools } from '../../lab/terminal/tools/serve-tools.ts';
import type { ToolThread } from '../../lab/terminal/tools/tool-pool.ts';
import { startWindowShell, type WindowShell } from '../../lab/terminal/window.ts';

/** Like startShellProcess, but the shell and its tools run in this thread, and so on its clock. */
export function startShellInProcess({ onEvent, onEnd }: ShellProcessOptions): ShellProcess {
  let shell: WindowShell | undefined;
  let isStopped = false;
  const post = (event: ShellEvent) => setImmediate(() => isStopped || onEvent(parseShellEvent(event)));
  const end = (exitCode: number | undefined, reason: string) => {
    shell?.dispose(); // its background jobs would outlive it
    setImmediate(() => isStopped || onEnd({ exitCode, reason, errors: '' })); // after its last output
  };
  return {
    send(request) {
      if (request.type !== 'start') return shell?.receive(request);
      shell = startWindowShell(request, request.settings.language === 'ko' ? korean : {}, post, startToolsInThread);
      shell.exited.then(
        (exitCode) => end(exitCode, `code ${exitCode}`),
        (error: unknown) => end(undefined, messageOf(error)),
      );
    },
    async stop() {
      isStopped = true;
      shell?.dispose();
    },
  };
}

function startToolsInThread(): ToolThread {
  const [near, far] = [new EventEmitter(), new EventEmitter()];
  const sendingTo = (other: EventEmitter) => ({
    postMessage: (message: unknown) =>
      void setImmediate((copy) => other.emit('message', copy), structuredClone(message)),
  });
  const tools = serveTools(Object.assign(far, sendingTo(near)), (error) => near.emit('error', error));
  return Object.assign(near, sendingTo(far), { terminate: () => tools.dispose() });
}
