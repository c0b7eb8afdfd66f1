#!/usr/bin/env -S node --
// Without the dashes, Node.js would take `docker run --env-file` for its own flag.
import path from 'node:path';
import { defaultDataFolder } from './data-folder.ts';
import { collectGarbageAtExit } from '../../platform/real/garbage/index.ts';
import { cacheFolder } from '../../platform/real/systems/index.ts';
import { keepMemorySmall, withDefaultFlags } from './memory.ts';
import { runCached } from './run-cached.ts';

/** After this time the cluster is up and has run most of its functions. */
const saveAfterMs = 20_000;

if (process.argv[2] === 'docker-env') process.argv.splice(2, 1, 'docker', 'env');
if (process.argv[2] === 'restore') process.argv.splice(2, 1, 'kubectl', '--drydock-restore');
if (process.argv[2] === 'ssh') process.argv.splice(2, 1, 'kubectl', '--drydock-ssh');
if (process.argv[2] === 'repair-nodes') process.argv.splice(2, 1, 'kubectl', '--drydock-repair-nodes');
if (process.argv[2] === 'trial') process.argv.splice(2, 1, 'run', '--drydock-trial');
const verb = process.argv[2];

// The error is from scripts/split/linker.ts. Node.js would bury it under a line of minified code.
process.on('uncaughtExceptionMonitor', (error: NodeJS.ErrnoException | undefined) => {
  if (error?.code !== 'ERR_BUILD_REPLACED') return;
  process.stderr.write(`${error.message}\n`);
  process.exit(1);
});

if (['kubectl', 'helm', 'docker', 'etcdctl', 'workflow', 'shell', 'why', 'run'].includes(verb ?? '')) {
  process.argv.splice(2, 1);
  // Uses the lab's cluster, not the shell's KUBECONFIG. Only --kubeconfig names another one. A VS Code terminal sets
  // DRYDOCK_KUBECONFIG to its own.
  const labFolder = process.env['DRYDOCK_LAB'] || defaultDataFolder();
  process.env['DRYDOCK_USER_KUBECONFIG'] ??= process.env['KUBECONFIG'] ?? ''; // for drydock run --context
  process.env['KUBECONFIG'] = process.env['DRYDOCK_KUBECONFIG'] || path.join(labFolder, 'kubeconfig');
  // In a VS Code terminal, only flags can name another etcd. A shell's profile may name one that is in production.
  if (process.env['DRYDOCK_LAB'] !== undefined)
    for (const name of ['ENDPOINTS', 'CACERT', 'CERT', 'KEY', 'USER', 'PASSWORD'])
      delete process.env[`ETCDCTL_${name}`];
  process.env['DRYDOCK_LAB'] = labFolder;
  const client = runCached(path.join(__dirname, `${verb}.js`), cacheFolder());
  process.once('exit', () => client.save());
} else if (verb === 'doctor') {
  runCached(path.join(__dirname, 'doctor.js'), cacheFolder());
} else {
  const program = runCached(path.join(__dirname, 'drydock.js'), cacheFolder());
  setTimeout(() => program.isCached || withDefaultFlags(program.save), saveAfterMs).unref();
  // The clusters of a test suite may never get that old.
  if (verb === 'up' && !process.argv.includes('--help'))
    process.once('exit', (code) => code === 0 && withDefaultFlags(program.saveEarly));
  keepMemorySmall();
}
collectGarbageAtExit();
