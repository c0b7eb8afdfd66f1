import { toDisposable } from '../../base/index.ts';
import { createNodeMachine, type Machine, withLanguage } from '../../tools/shared/index.ts';
import { runCommand } from './command/run-command.ts';

const args = process.argv.slice(2);

/** Runs `drydock run` as a program, or `drydock trial`, which has all its code too. */
void withLanguage(withHangUp(createNodeMachine()))
  .then(async (machine) =>
    args[0] === '--drydock-trial'
      ? (await import('../trial/index.ts')).trialCommand(machine, args.slice(1))
      : runCommand(machine, args),
  )
  .then((exitCode) => {
    process.exitCode = exitCode;
  });

/** Closing the terminal counts as Ctrl-C, so that no release stays pending and no trial's lab is left behind. */
function withHangUp(machine: Machine): Machine {
  return {
    ...machine,
    onInterrupt(run) {
      const interrupts = machine.onInterrupt(run);
      process.on('SIGHUP', run);
      return toDisposable(() => {
        interrupts.dispose();
        process.off('SIGHUP', run);
      });
    },
  };
}
