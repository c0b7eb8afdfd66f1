import { createNodeMachine } from '../shared/index.ts';
import { runWhy } from './run-why.ts';

/** Runs `drydock why` as a program. */
void runWhy(createNodeMachine(), process.argv.slice(2)).then((exitCode) => {
  process.exitCode = exitCode;
});
