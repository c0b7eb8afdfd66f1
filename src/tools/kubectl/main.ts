import { createNodeMachine } from '../shared/index.ts';
import { runRestore } from './restore.ts';
import { runKubectl } from './run-kubectl.ts';

/** Runs kubectl as a program. The launcher also starts `drydock restore` here. */
const machine = createNodeMachine();
const args = process.argv.slice(2);
void (args[0] === '--drydock-restore' ? runRestore(machine, args.slice(1)) : runKubectl(machine, args)).then(
  (exitCode) => {
    process.exitCode = exitCode;
    // Keep-alive connections, watches and an open stdin would keep the process running.
    if (process.stdout.writableLength === 0 && process.stderr.writableLength === 0) process.exit(exitCode);
    else process.stdout.write('', () => process.stderr.write('', () => process.exit(exitCode)));
  },
);
