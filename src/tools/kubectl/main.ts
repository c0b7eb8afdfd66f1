import { ownValue } from '../../base/index.ts';
import { createNodeMachine, withLanguage } from '../shared/index.ts';
import { runRepairNodes } from './repair-nodes.ts';
import { runRestore } from './restore.ts';
import { runKubectl } from './run-kubectl.ts';
import { runSsh } from './ssh.ts';

/** Runs kubectl as a program. The launcher also starts `drydock restore`, `ssh` and `repair-nodes` here. */
const args = process.argv.slice(2);
const runOther = ownValue(
  { '--drydock-restore': runRestore, '--drydock-ssh': runSsh, '--drydock-repair-nodes': runRepairNodes },
  args[0] ?? '',
);
void withLanguage(createNodeMachine())
  .then((machine) => runOther?.(machine, args.slice(1)) ?? runKubectl(machine, args))
  .then((exitCode) => {
    process.exitCode = exitCode;
    // Keep-alive connections, watches and an open stdin would keep the process running.
    if (process.stdout.writableLength === 0 && process.stderr.writableLength === 0) process.exit(exitCode);
    else process.stdout.write('', () => process.stderr.write('', () => process.exit(exitCode)));
  });
