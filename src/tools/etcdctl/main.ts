import { createNodeMachine, withLanguage } from '../shared/index.ts';
import { runEtcdctl } from './run-etcdctl.ts';

/** Runs etcdctl as a program. */
void withLanguage(createNodeMachine())
  .then((machine) => runEtcdctl(machine, process.argv.slice(2)))
  .then((exitCode) => {
    // An open stdin would keep the process running.
    process.stdout.write('', () => process.stderr.write('', () => process.exit(exitCode)));
  });
