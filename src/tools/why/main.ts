import { createNodeMachine, withLanguage } from '../shared/index.ts';
import { runWhy } from './run-why.ts';

/** Runs `drydock why` as a program. */
void withLanguage(createNodeMachine())
  .then((machine) => runWhy(machine, process.argv.slice(2)))
  .then((exitCode) => {
    process.exitCode = exitCode;
  });
