import path from 'node:path';
import { connectTo } from '../support/load-client.ts';
import { buildProgram } from '../support/program.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { onFileFinished } from '../support/clean-up.ts';

/** The program as it is shipped, with a cluster of three nodes on disk. It stops with the test file. */
export type LongLab = Awaited<ReturnType<typeof startLab>>;

export async function startLab() {
  const program = await buildProgram();
  const folder = temporaryFolder();
  const cluster = await spawnLab(program, folder, ['--data-dir', path.join(folder, 'data'), '--nodes', '3']);
  const client = await connectTo(cluster.kubeconfig);
  onFileFinished(client.close);
  return { program, folder, kubeconfig: cluster.kubeconfig, client };
}
