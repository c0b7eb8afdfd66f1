import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { root } from '../../../scripts/root.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { buildProgram } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('a pod that writes to its claim while it stops is replaced, and the next one has the data', async () => {
  const program = await buildProgram();
  const folder = temporaryFolder();
  const cluster = await spawnLab(program, folder, ['--data-dir', path.join(folder, 'data')]);
  const kubectl = async (...args: string[]) => {
    const line = [program.cliPath, 'kubectl', '--kubeconfig', cluster.kubeconfig, ...args];
    return (await promisify(execFile)(process.execPath, line, { timeout: 40_000 })).stdout;
  };
  try {
    await kubectl('apply', '-f', path.join(root, 'test', 'examples', 'database.yaml'));
    await kubectl('rollout', 'status', 'statefulset/db');
    await kubectl('exec', 'db-0', '--', 'redis-cli', 'set', 'owner', 'ann');
    await kubectl('delete', 'pod', 'db-0');
    await kubectl('wait', '--for=create', 'pod/db-0');
    await kubectl('wait', '--for=condition=Ready', 'pod/db-0');
    expect(await kubectl('exec', 'db-0', '--', 'redis-cli', 'get', 'owner')).toBe('ann\n');
  } finally {
    await cluster.stop();
  }
});
