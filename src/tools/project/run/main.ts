import { createNodeMachine, withLanguage } from '../../shared/index.ts';
import { runCommand } from './command/run-command.ts';

/** Runs `drydock run` as a program. */
void withLanguage(createNodeMachine())
  .then((machine) => runCommand(machine, process.argv.slice(2)))
  .then((exitCode) => {
    process.exitCode = exitCode;
  });
