import { type ChildProcess, spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { parseCredentials } from '../../../src/editor/extension/cluster/connection/kubeconfig.ts';
import { type Contender, endAll, nodeCount } from './contender.ts';

/** `drydock up` with its data on disk. It keeps its compiled code in `home`. */
export function createLab(cli: string, home: string, folder: string): Contender {
  const processes: ChildProcess[] = [];
  return {
    processes,
    async start() {
      const child = spawn(process.execPath, [cli, 'up', '--data-dir', folder, '--nodes', String(nodeCount)], {
        env: { PATH: process.env['PATH'] ?? '', HOME: home },
        stdio: ['ignore', 'pipe', 'ignore'],
      });
      processes.push(child);
      await new Promise((resolve, reject) => {
        child.stdout.once('data', resolve);
        child.once('exit', (code) => reject(new Error(`drydock up ended with code ${code}`)));
      });
      const credentials = parseCredentials(await readFile(path.join(folder, 'kubeconfig'), 'utf8'));
      return { credentials, started: Promise.resolve() };
    },
    stop: () => endAll(processes, 'SIGTERM'),
  };
}
