import { messageOf } from '../../base/index.ts';
import { runInConsole } from './console.ts';
import { serveWindow } from './window.ts';

/** `drydock shell`. The launcher has set DRYDOCK_LAB and KUBECONFIG. */
const args = process.argv.slice(2);
(args[0] === '--window' && process.connected ? serveWindow() : runInConsole(args))
  .catch((error: unknown) => {
    process.stderr.write(`drydock shell: ${messageOf(error)}\n`);
    return 1;
  })
  // Workers and an open stdin would keep the process running.
  .then((exitCode) => process.stdout.write('', () => process.stderr.write('', () => process.exit(exitCode))));
