import type { Program } from '../kernel/process/process.ts';
import { spawnChild } from '../kernel/process/run-child.ts';
import { parseSignal } from '../kernel/process/signals.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { findCommand } from '../lib/other-commands.ts';
import { UsageError } from '../lib/command/index.ts';
import { optionsOf } from '../lib/parse-options.ts';
import { durationMs } from '../lib/units.ts';

export const sleep: Program = async (process) => {
  let totalMs = 0;
  if (process.args.length < 2) return process.complain('sleep: missing operand');
  for (const arg of process.args.slice(1)) {
    if (arg === 'infinity' || arg === 'inf') return process.block(new Promise<never>(() => undefined));
    const match = /^(\d+(?:\.\d*)?|\.\d+)([smhd]?)$/.exec(arg);
    if (match === null) return process.complain(`sleep: invalid number '${arg}'`);
    totalMs += durationMs(match[1], match[2]);
  }
  // A timer of the real machine can't wait longer than 2^31 ms.
  for (let leftMs = totalMs; leftMs > 0; leftMs -= 2_000_000_000) await process.sleep(Math.min(leftMs, 2_000_000_000));
  return 0;
};

export const timeout: Program = async (process) => {
  const options = optionsOf(
    process,
    '+s:k:',
    {
      signal: 's',
      'kill-after': 'k',
      foreground: '',
      'preserve-status': '',
    },
    { foreground: 'the command stays in the same process group, and only it gets the signal' },
  );
  const [duration = '', ...command] = options.operands;
  const [match, grace] = [duration, options.value('k') ?? '0'].map((text) => /^(\d+(?:\.\d+)?)([smhd]?)$/.exec(text));
  const signal = parseSignal(options.value('s') ?? 'TERM');
  if (signal === undefined) throw new UsageError(`'${options.value('s')}': invalid signal`);
  if (!match || !grace || command.length === 0)
    return process.complain('Usage: timeout [-s SIG] [-k KILL_SECS] SECS PROG ARGS');
  const found = findCommand(process, command);
  if ('error' in found)
    return process.complain(`timeout: can't execute '${command[0]}': No such file or directory`, 127);
  const child = spawnChild(process, found);
  if (Number(match[1]) === 0) return process.block(child.exited);
  let timedOut = false;
  let timer = process.system.clock.schedule(durationMs(match[1], match[2]), () => {
    timedOut = true;
    if (Number(grace[1]) > 0)
      timer = process.system.clock.schedule(durationMs(grace[1], grace[2]), () => child.signal('KILL'));
    child.signal(signal);
  });
  const code = await process.block(child.exited, () => timer.dispose());
  timer.dispose();
  return timedOut && code !== 137 && !options.has('preserve-status') ? (hasBusybox(process) ? 143 : 124) : code;
};
