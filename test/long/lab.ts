import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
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

/** In MiB. */
interface Memory {
  readonly resident: number;
  readonly heap: number;
}

/** The smallest sizes during a rest, which have the least garbage. */
export async function rest(lab: LongLab, name: string, seconds: number): Promise<Memory> {
  let [resident, heap] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  for (let passed = 0; passed < seconds; passed += 5) {
    await sleep(5_000);
    resident = Math.min(resident, await lab.client.residentMebibytes());
    heap = Math.min(heap, await lab.client.heapMebibytes());
  }
  console.log(`${name}: ${resident.toFixed(1)} MiB resident, ${heap.toFixed(1)} MiB of heap`);
  return { resident, heap };
}
