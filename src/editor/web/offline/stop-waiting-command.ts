import type { Listen } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { ShellProcess, ShellProcessOptions } from '../../extension/runtime/shell-process.ts';
import { isEndless } from '../../lessons/command-line.ts';
import { type DownloadNews, reportMsMax } from './protocol.ts';

/** What `stopWaitingCommands` needs from its surroundings. */
export interface WaitWatch {
  readonly clock: Pick<Clock, 'elapsedMs'>;
  readonly onNews: Listen<DownloadNews>;
  /** The line that the terminal prints. */
  describeStop(): string;
}

/** A command that has printed something more recently is working. */
const silenceMsMax = 4000;

/**
 * Starts a shell whose commands do not wait for a connection. Nobody knows which command needs a download, so one gets
 * Ctrl-C and a reason if it is new and silent while a download waits. One that is meant to run on, or that the
 * user works with, is left alone.
 */
export function stopWaitingCommands(
  options: ShellProcessOptions,
  start: (options: ShellProcessOptions) => ShellProcess,
  { clock, onNews, describeStop }: WaitWatch,
): ShellProcess {
  let command: { readonly startedMs: number; activeMs: number } | undefined;
  let waiting: { readonly sinceMs: number; readonly lastMs: number } | undefined;
  const shell = start({
    ...options,
    onEvent(event) {
      const nowMs = clock.elapsedMs();
      if (event.type === 'started')
        command = isEndless(event.command) ? undefined : { startedMs: nowMs, activeMs: nowMs };
      else if (['ended', 'edit', 'perform'].includes(event.type)) command = undefined;
      else if (command !== undefined) command.activeMs = nowMs;
      options.onEvent(event);
    },
  });

  const listener = onNews((news) => {
    const nowMs = clock.elapsedMs();
    const sinceMs = waiting !== undefined && nowMs - waiting.lastMs < reportMsMax ? waiting.sinceMs : nowMs;
    waiting = news === 'waiting' ? { sinceMs, lastMs: nowMs } : undefined;
    if (waiting === undefined || command === undefined) return;
    const hasItsCode = command.startedMs < sinceMs - reportMsMax;
    if (hasItsCode || nowMs - command.activeMs < silenceMsMax) return;
    command = undefined;
    options.onEvent({ type: 'output', text: `${describeStop()}\r\n` });
    shell.send({ type: 'keys', text: '\x03' });
  });
  return {
    send(request) {
      if (request.type === 'keys') command = undefined; // it may wait for the user
      shell.send(request);
    },
    stop() {
      listener.dispose();
      return shell.stop();
    },
  };
}
