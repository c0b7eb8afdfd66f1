import type { Process } from '../kernel/process/process.ts';
import { spawnChild } from '../kernel/process/run-child.ts';
import { findCommand, refuseCommand } from '../lib/other-commands.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

const seconds = (ms: number, digits: number) => (Math.floor(ms / 10 ** (3 - digits)) / 10 ** digits).toFixed(digits);
const formats = {
  posix: (ms: number) => ` ${seconds(ms, 2)}`,
  busybox: (ms: number) => `\t${Math.floor(ms / 60_000)}m ${seconds(ms % 60_000, 2)}s`,
  bash: (ms: number) => `\t${Math.floor(ms / 60_000)}m${seconds(ms % 60_000, 3)}s`,
};

/** busybox's `time`. In bash, `time` is a word of the shell. */
export const time = defineCommand({
  summary: 'Run a command, and tell how long it took',
  usage: 'COMMAND [ARG]...',
  flagsFirst: true,
  flags: {
    isPosix: flag.boolean('-p', 'Print plain seconds'),
  },
  async run(process, { isPosix }, operands) {
    if (operands.length === 0) return process.complain('Usage: time [-p] PROG ARGS');
    const report = startTiming(process, isPosix ? 'posix' : 'busybox');
    const found = findCommand(process, operands);
    const code = await ('error' in found
      ? refuseCommand(process, "can't execute", operands, found.error)
      : process.block(spawnChild(process, found).exited));
    if (code !== 0) await process.complain(`Command exited with non-zero status ${code}`);
    return process.complain(report(), code);
  },
});

/** Returns a function that tells the time since now, on the lab's clock. `user` is the reckoned processor time. */
export function startTiming(process: Process, format: keyof typeof formats): () => string {
  const usedMs = () => process.cpuMs + process.childrenCpuMs;
  const [startMs, usedBeforeMs, show] = [process.system.nowMs(), usedMs(), formats[format]];
  return () => `real${show(process.system.nowMs() - startMs)}\nuser${show(usedMs() - usedBeforeMs)}\nsys${show(0)}`;
}
