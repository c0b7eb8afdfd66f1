import { createNodeMachine, withLanguage } from '../shared/index.ts';
import { runHelm } from './commands/run-helm.ts';

/** Runs helm as a program. */
void withLanguage(createNodeMachine())
  .then((machine) => runHelm(machine, process.argv.slice(2)))
  .then((exitCode) => {
    // Open connections and an open stdin would keep the process running.
    process.stdout.write('', () => process.stderr.write('', () => process.exit(exitCode)));
  });
