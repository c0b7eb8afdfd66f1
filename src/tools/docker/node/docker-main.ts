import { withLanguage } from '../../shared/index.ts';
import { runDocker } from '../run-docker.ts';
import { createDockerMachine } from './docker-machine.ts';

/** Runs docker as a program. */
void withLanguage(createDockerMachine())
  .then((machine) => runDocker(machine, process.argv.slice(2)))
  .then((exitCode) => {
    // Keep-alive connections and an open stdin would keep the process running.
    process.stdout.write('', () => process.stderr.write('', () => process.exit(exitCode)));
  });
