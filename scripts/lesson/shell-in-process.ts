import { EventEmitter } from 'node:events';
import { korean } from '../../src/base/korean.ts';
import { messageOf } from '../../src/base/index.ts';
import { parseShellEvent } from '../../src/editor/extension/views/terminal/parse-shell-event.ts';
import type { ShellProcess, ShellProcessOptions } from '../../src/editor/extension/views/terminal/shell-process.ts';
import type { ShellEvent } from '../../src/formats/messages/index.ts';
import { serveTools } from '../../src/lab/terminal/tools/serve-tools.ts';
import type { ToolThread } from '../../src/lab/terminal/tools/tool-pool.ts';
import { startWindowShell, type WindowShell } from '../../src/lab/terminal/window.ts';

/** Like startShellProcess, but the shell and its tools run in this thread, and so on its clock. */
export function startShellInProcess({ onEvent, onEnd }: ShellProcessOptions): ShellProcess {
  let shell: WindowShell | undefined;
  let isStopped = false;
  const post = (event: ShellEvent) => setImmediate(() => isStopped || onEvent(parseShellEvent(event)));
  return {
    send(request) {
      if (request.type !== 'start') return shell?.receive(request);
      shell = startWindowShell(request, request.settings.language === 'ko' ? korean : {}, post, startToolsInThread);
      void shell.exited
        .then((exitCode) => `code ${exitCode}`, messageOf)
        .then((reason) => isStopped || onEnd({ exitCode: undefined, reason, errors: '' }));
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
  const tools = serveTools(Object.assign(far, sendingTo(near)));
  return Object.assign(near, sendingTo(far), { terminate: () => tools.dispose() });
}
