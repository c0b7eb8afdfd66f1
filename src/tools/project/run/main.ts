import { createNodeMachine, withLanguage } from '../../shared/index.ts';
import { runCommand } from './command/run-command.ts';

const args = process.argv.slice(2);

/** Runs `drydock run` as a program, or `drydock trial`, which has all its code too. */
void withLanguage(createNodeMachine())
  .then(async (machine) =>
    args[0] === '--drydock-trial'
      ? (await import('../trial/index.ts')).trialCommand(machine, args.slice(1))
      : runCommand(machine, args),
  )
  .then((exitCode) => {
    process.exitCode = exitCode;
  });
