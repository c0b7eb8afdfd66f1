import { withLanguage } from '../shared/index.ts';
import { createDockerMachine } from '../docker/index.ts';
import { runWorkflowCommand } from './command.ts';

// The editor cancels a run by closing its channel.
process.on('disconnect', () => process.emit('SIGINT'));

/** Runs `drydock workflow` as a program. */
void withLanguage(createDockerMachine())
  .then((machine) => runWorkflowCommand(machine, process.argv.slice(2)))
  .then((exitCode) => {
    // Keep-alive connections would keep the process running.
    process.stdout.write('', () => process.stderr.write('', () => process.exit(exitCode)));
  });
