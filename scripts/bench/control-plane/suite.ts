import { execFileSync } from 'node:child_process';
import { loadavg } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { buildProgram } from '../built-cluster.ts';
import { middleOf, type Row } from '../row.ts';
import { type Contender, residentMegabytes } from './contender.ts';
import { createLab } from './lab.ts';
import { createRealControlPlane, missingPrograms } from './real.ts';
import { timeRollout, timeWrites, withCluster } from './work.ts';

const rounds = Number(process.env['ROUNDS'] ?? 5);
/** How long a cluster rests before its memory is read. */
const idleMs = 30_000;

/** One round's figures of one cluster, by the name of their row. */
type Figures = Readonly<Record<string, number>>;

/**
 * Compares Drydock with the real etcd, kube-apiserver, controller manager and scheduler, which envtest and kwok run.
 * The two take turns, with new folders in each round and the same client. Ratios are medians of pairs.
 */
export async function measureControlPlane(folder: string): Promise<Row[]> {
  const missing = missingPrograms();
  if (missing.length > 0) {
    console.log(
      `control-plane is skipped: the PATH lacks ${missing.join(', ')} (conda-forge: kubernetes-server, etcd)`,
    );
    return [];
  }
  for (const program of ['kube-apiserver', 'etcd'])
    console.log(execFileSync(program, ['--version'], { encoding: 'utf8' }).split('\n')[0]);
  const cli = await buildProgram(path.join(folder, 'control-plane'), ['cli', 'yaml', 'pod-preload']);
  const pairs: { ours: Figures; peer: Figures }[] = [];
  for (let round = 1; round <= rounds; round++) {
    const at = (name: string) => path.join(folder, 'control-plane', `${name}-${round}`);
    console.log(`round ${round} of ${rounds} takes two minutes or more`);
    // This start finds no compiled code in its home. The real programs have no such start.
    const first = await withCluster(createLab(cli, at('home'), at('first')), 'first', (_, times) => times);
    const ours = await measure(createLab(cli, at('home'), at('lab')));
    const peer = await measure(await createRealControlPlane(at('real')));
    pairs.push({
      ours: { [installed]: first.podMs, ...ours },
      peer: { [installed]: peer[newPod] as number, ...peer },
    });
    for (const [id, value] of Object.entries({ [installed]: first.podMs, ...ours }))
      console.log(`  ${id}: ${value.toFixed()}, real ${(peer[id] ?? peer[newPod])?.toFixed()}`);
    console.log(`  the machine's load: ${loadavg()[0]?.toFixed(1)}`);
  }
  return Object.keys(pairs[0]?.ours ?? {}).map((id) => {
    const values = pairs.map(({ ours, peer }) => ({ ours: ours[id] as number, peer: peer[id] as number }));
    return {
      id,
      ours: middleOf(values.map(({ ours }) => ours)),
      peer: middleOf(values.map(({ peer }) => peer)),
      unit: id === memory ? 'MB' : 'ms',
      ratio: middleOf(values.map(({ ours, peer }) => peer / ours)),
    };
  });
}

const installed = 'first start after the installation, to the first Ready pod';
const newPod = 'new cluster, to the first Ready pod';
const memory = 'resident memory at rest';

async function measure(contender: Contender): Promise<Figures> {
  const fresh = await withCluster(contender, 'new', async (_, { writeMs, podMs }) => {
    await sleep(idleMs);
    return {
      'new cluster, to the first write': writeMs,
      [newPod]: podMs,
      [memory]: residentMegabytes(contender.processes),
    };
  });
  return withCluster(contender, 'later', async (client, { writeMs, podMs }) => ({
    ...fresh,
    'later start, to the first write': writeMs,
    'later start, to the first Ready pod': podMs,
    '1,000 writes over HTTPS, one at a time': await timeWrites(client, 1000, 1),
    '1,000 writes over HTTPS, 16 at a time': await timeWrites(client, 1000, 16),
    '300 replicas Ready': await timeRollout(client, 300),
  }));
}
