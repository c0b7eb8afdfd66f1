import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { until } from './until.ts';

/** Without a TTY, a node's shell prints no prompt. So each line prints this when it ends. */
const endMark = '[end of line]';
/** A TTY echoes the command, so it must not contain the mark. */
const printEndMark = "echo '[end of' 'line]'";

/** A shell on a node or in a container, running in the system's terminal. */
export interface RemoteShell {
  readonly hasEnded: boolean;
  /** Resolves with the line's output when it has ended, or has asked a question. The next line answers that. */
  enter(line: string): Promise<string>;
}

/** Takes over the pipes of such a shell that has just been started. */
export function attachRemoteShell(child: ChildProcessWithoutNullStreams): RemoteShell {
  let output = '';
  let hasEnded = false;
  const isAsking = () => output.includes('[y/N]');
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  child.on('close', () => (hasEnded = true));
  return {
    get hasEnded() {
      return hasEnded;
    },
    async enter(line) {
      child.stdin.write(isAsking() ? `${line}\n` : `{ ${line}; } 2>&1; ${printEndMark}\n`);
      output = '';
      await until(
        () => `"${line}" does not end`,
        () => hasEnded || isAsking() || output.includes(endMark),
      );
      return output.replace(endMark, '');
    },
  };
}
