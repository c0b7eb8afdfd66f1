import { spawnChild } from '../kernel/process/run-child.ts';
import { parseSignal } from '../kernel/process/signals.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { findCommand } from '../lib/other-commands.ts';
import { defineCommand, flag, UsageError } from '../lib/command/index.ts';
import { durationMs } from '../lib/units.ts';

const durationHelp = 'A duration is a number of seconds, or has a unit: 30s, 5m, 2h, 1d.';

export const sleep = defineCommand({
  summary: 'Wait for some time',
  usage: 'DURATION... | infinity',
  syntax: 'operands',
  details: durationHelp,
  async run(process, _, operands) {
    let totalMs = 0;
    if (operands.length === 0) return process.complain('sleep: missing operand');
    for (const arg of operands) {
      if (arg === 'infinity' || arg === 'inf') return process.block(new Promise<never>(() => undefined));
      const match = /^(\d+(?:\.\d*)?|\.\d+)([smhd]?)$/.exec(arg);
      if (match === null) return process.complain(`sleep: invalid number '${arg}'`);
      totalMs += durationMs(match[1], match[2]);
    }
    // A timer of the real machine can't wait longer than 2^31 ms.
    for (let leftMs = totalMs; leftMs > 0; leftMs -= 2_000_000_000)
      await process.sleep(Math.min(leftMs, 2_000_000_000));
    return 0;
  },
});

export const timeout = defineCommand({
  summary: 'Run a command, and stop it if it takes too long',
  usage: 'DURATION COMMAND [ARG]...',
  flagsFirst: true,
  usageExitCode: { gnu: 125, busybox: 1 },
  details: durationHelp,
  flags: {
    signalName: flag.text('-s --signal SIGNAL', 'The signal that stops it (default: TERM)'),
    killAfter: flag.text('-k --kill-after DURATION', 'Send KILL if it outlives the signal by this long'),
    preservesStatus: flag.boolean('--preserve-status', "Always end with the command's exit code"),
    foreground: flag.noEffect(
      '--foreground',
      'the command stays in the same process group, and only it gets the signal',
    ),
  },
  async run(process, { signalName, killAfter, preservesStatus }, operands) {
    const [duration = '', ...command] = operands;
    const [match, grace] = [duration, killAfter ?? '0'].map((text) => /^(\d+(?:\.\d+)?)([smhd]?)$/.exec(text));
    const signal = parseSignal(signalName ?? 'TERM');
    if (signal === undefined) throw new UsageError(`'${signalName}': invalid signal`);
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
    return timedOut && code !== 137 && !preservesStatus ? (hasBusybox(process) ? 143 : 124) : code;
  },
});
