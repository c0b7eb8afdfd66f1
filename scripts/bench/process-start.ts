import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { startBuiltCluster } from './built-cluster.ts';
import { atMost, middleOf, type Row } from './row.ts';

/** After this time a cluster has saved its compiled code. */
const savedAfterMs = 22_000;
const rounds = 9;

/** From the start of `drydock up` until 3 nodes are Ready, with the lab's folder and compiled code of an earlier run. */
export async function measureProcessStart(folder: string): Promise<Row[]> {
  const { cli, environment, cluster } = await startBuiltCluster(`${folder}/start`);
  await sleep(savedAfterMs);
  cluster.kill();
  await once(cluster, 'exit');
  const untilOutput = async (...args: string[]) => {
    const startMs = performance.now();
    const child = spawn(process.execPath, args, { env: environment, stdio: ['ignore', 'pipe', 'ignore'] });
    const ended = once(child, 'exit');
    await once(child.stdout, 'data');
    const ms = performance.now() - startMs;
    child.kill();
    await ended;
    return ms;
  };
  await untilOutput(cli, 'up'); // makes the folder
  const ours: number[] = [];
  const bare: number[] = [];
  for (let round = 0; round < rounds; round++) {
    ours.push(await untilOutput(cli, 'up'));
    bare.push(await untilOutput('-p', '1'));
  }
  return [
    atMost('process start to 3 nodes Ready, warm; peer: bare Node.js', middleOf(ours), 120, 'ms', middleOf(bare)),
  ];
}
