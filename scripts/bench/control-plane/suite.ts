import { execFileSync } from 'node:child_process';
import { loadavg } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from '../../../src/kubernetes/client/index.ts';
import { buildProgram } from '../built-cluster.ts';
import { middleOf, type Row } from '../row.ts';
import { type Contender, residentMegabytes } from './contender.ts';
import { createLab } from './lab.ts';
import { createRealControlPlane, missingPrograms } from './real.ts';
import { type StartTimes, timeRollout, timeWrites, withCluster } from './work.ts';

const rounds = Number(process.env['ROUNDS'] ?? 5);
/** How long a cluster rests before its memory is read. */
const idleMs = 30_000;
/** The real controllers are still busy for a moment after the first pod. */
const settleMs = 3_000;
const memory = 'resident memory at rest';
const work: Readonly<Record<string, (client: Client) => Promise<number>>> = {
  '1,000 writes over HTTPS, one at a time': (client) => timeWrites(client, 1000, 1),
  '1,000 writes over HTTPS, 16 at a time': (client) => timeWrites(client, 1000, 16),
  '300 replicas Ready': (client) => timeRollout(client, 300),
};

/** The same thing of both clusters. */
interface Pair<T> {
  readonly ours: T;
  readonly peer: T;
}

/** Takes one round's figures for a row. */
type Note = (id: string, ours: number, peer: number) => void;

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
  const rows = new Map<string, Pair<number>[]>();
  const note: Note = (id, ours, peer) => {
    rows.set(id, [...(rows.get(id) ?? []), { ours, peer }]);
    console.log(`  ${id}: ${ours.toFixed()}, real ${peer.toFixed()} (load ${loadavg()[0]?.toFixed(1)})`);
  };
  for (let round = 1; round <= rounds; round++) {
    console.log(`round ${round} of ${rounds}`);
    await measureRound(cli, path.join(folder, 'control-plane', `round-${round}`), note);
  }
  return [...rows].map(([id, pairs]) => ({
    id,
    ours: middleOf(pairs.map(({ ours }) => ours)),
    peer: middleOf(pairs.map(({ peer }) => peer)),
    unit: id === memory ? 'MB' : 'ms',
    ratio: middleOf(pairs.map(({ ours, peer }) => peer / ours)),
  }));
}

async function measureRound(cli: string, folder: string, note: Note): Promise<void> {
  const at = (name: string) => path.join(folder, name);
  const both = { ours: createLab(cli, at('home'), at('lab')), peer: await createRealControlPlane(at('real')) };
  const noteStart = (start: string, { ours, peer }: Pair<StartTimes>) => {
    note(`${start}, to the first write`, ours.writeMs, peer.writeMs);
    note(`${start}, to the first Ready pod`, ours.podMs, peer.podMs);
  };
  // This start finds no compiled code in its home. The real programs have no such start.
  const first = await withCluster(createLab(cli, at('home'), at('first')), 'first', (_, times) => times);
  await withBoth(both, 'new', async (_, times) => {
    note('first start after the installation, to the first Ready pod', first.podMs, times.peer.podMs);
    noteStart('new cluster', times);
    await sleep(idleMs);
    note(memory, residentMegabytes(both.ours.processes), residentMegabytes(both.peer.processes));
  });
  await withBoth(both, 'later', async (clients, times) => {
    noteStart('later start', times);
    await sleep(settleMs);
    for (const [id, time] of Object.entries(work)) note(id, await time(clients.ours), await time(clients.peer));
  });
}

/** Starts one cluster after the other. Both then stay up, so that the figures of a pair are taken close in time. */
function withBoth(
  { ours, peer }: Pair<Contender>,
  name: string,
  more: (clients: Pair<Client>, times: Pair<StartTimes>) => Promise<void>,
): Promise<void> {
  return withCluster(ours, name, (ourClient, ourTimes) =>
    withCluster(peer, name, (client, times) =>
      more({ ours: ourClient, peer: client }, { ours: ourTimes, peer: times }),
    ),
  );
}
