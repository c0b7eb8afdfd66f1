import { type ChildProcess, spawn } from 'node:child_process';
import path from 'node:path';
import { parseClusterHostMessage, stopRequest } from '../../formats/messages/index.ts';
import type * as library from './library.d.ts';

/** library.d.ts describes it. */
export const startCluster: typeof library.startCluster = async ({
  nodes = 3,
  dataDir,
  strictInit = true,
  ...others
} = {}) => {
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new TypeError(`startCluster has no option ${unknown}. It has nodes, dataDir and strictInit`);
  if (dataDir !== undefined && typeof dataDir !== 'string')
    throw new TypeError('dataDir has to be a path, as a string');
  if (typeof strictInit !== 'boolean') throw new TypeError('strictInit has to be true or false');
  const flags = [`--nodes=${nodes}`, dataDir === undefined ? '--memory' : `--data-dir=${dataDir}`];
  if (!strictInit) flags.push('--no-strict-init');
  const child = spawn(process.execPath, ['--', path.join(__dirname, 'cli.js'), 'up', ...flags], {
    // Test runners put their loaders, coverage and debuggers into these.
    env: { ...process.env, NODE_OPTIONS: undefined, NODE_V8_COVERAGE: '' },
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    windowsHide: true,
  });
  const ended = whenEnded(child);
  const kubeconfig = await whenReady(child);
  child.unref();
  child.channel?.unref();
  return {
    kubeconfig,
    async stop() {
      child.ref();
      child.channel?.ref();
      if (child.connected) child.send(stopRequest, () => undefined); // Windows has no signal for a normal end
      const problem = await ended;
      if (problem !== undefined) throw new Error(`The cluster did not stop cleanly: ${problem}`);
    },
  };
};

/** Resolves when the process has ended, with the problem that it has reported while it stopped. */
function whenEnded(child: ChildProcess): Promise<string | undefined> {
  let problem: string | undefined;
  child.on('message', (value) => {
    const message = parseClusterHostMessage(value);
    if (message.type === 'stopFailed') problem = message.message;
  });
  return new Promise((resolve) => child.once('close', () => resolve(problem)));
}

/** Resolves with the path of the kubeconfig. Rejects when the process has ended. */
function whenReady(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let reason: string | undefined;
    child.on('message', (value) => {
      const message = parseClusterHostMessage(value);
      if (message.type === 'ready') resolve(message.kubeconfig);
      else if (message.type === 'failed' || message.type === 'newer') reason = message.message;
      else if (message.type === 'damaged') reason = 'its data is damaged. `drydock up --data-dir` tells more';
    });
    child.once('error', reject);
    child.once('close', (code, signal) =>
      reject(new Error(`The cluster did not start: ${reason ?? `its process ended with ${signal ?? code}`}`)),
    );
  });
}
