import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { until } from './until.ts';

/** Without a TTY, a node's shell prints no prompt. So each line prints this when it ends. */
const endMark = '[end of line]';

/** A running `drydock ssh NODE` in the system's terminal. */
export interface NodeLogin {
  readonly hasEnded: boolean;
  /** Resolves with the line's output when it has ended, or has asked a question. The next line answers that. */
  enter(line: string): Promise<string>;
}

/** Takes over the pipes of a `drydock ssh NODE` that has just been started. */
export function attachNodeLogin(child: ChildProcessWithoutNullStreams): NodeLogin {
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
      child.stdin.write(isAsking() ? `${line}\n` : `{ ${line}; } 2>&1; echo '${endMark}'\n`);
      output = '';
      await until(
        () => `"${line}" does not end`,
        () => hasEnded || isAsking() || output.includes(endMark),
      );
      return output.replace(endMark, '');
    },
  };
}
