import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { connectTo, type LoadClient } from '../support/load-client.ts';
import { buildProgram, type Program } from '../support/program.ts';
import { spawnLab } from '../support/spawned-lab.ts';

/** The program as it is shipped, with a cluster of three nodes on disk. */
export interface LongLab {
  readonly program: Program;
  readonly folder: string;
  readonly kubeconfig: string;
  readonly client: LoadClient;
  stop(): Promise<void>;
}

export async function startLab(): Promise<LongLab> {
  const program = await buildProgram();
  const folder = await mkdtemp(path.join(tmpdir(), 'drydock-long-'));
  const cluster = await spawnLab(program, folder, ['--data-dir', path.join(folder, 'data'), '--nodes', '3']);
  const client = await connectTo(cluster.kubeconfig);
  return {
    program,
    folder,
    kubeconfig: cluster.kubeconfig,
    client,
    async stop() {
      client.close();
      await cluster.stop();
      await program.remove();
      await rm(folder, { recursive: true, force: true });
    },
  };
}
