import { writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { type Members, onlyMember, openDiskStore, reviveAsBytes } from '../../src/control-plane/etcd/index.ts';
import { openMembers } from '../../src/control-plane/etcd/raft/index.ts';
import { createRealWorld, realClock as clock, realRandom as random } from '../../src/platform/real/index.ts';
import { digestOf, Peer, recording } from '../control-plane/etcd/wire/peer.ts';
import { randomRequests } from '../control-plane/etcd/wire/random-requests.ts';
import { connect, eventually, serveEtcd } from '../control-plane/etcd/wire/served-etcd.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { needsEtcd, startEtcd } from './etcd-program.ts';

/** Sends the same requests to ours and to a real etcd, and compares every answer. Returns the real one's. */
async function compare(members: Members | undefined, seed: number, count: number): Promise<readonly string[]> {
  const ours = new Peer((await serveEtcd(members)).connect());
  const { url } = await startEtcd(temporaryFolder());
  const real = new Peer(connect({ endpoint: url }));
  const answers: string[] = [];
  const differences: string[] = [];
  for (const [index, request] of (await randomRequests(seed, count)).entries()) {
    const { sent, answer, counts } = await ours.ask(request);
    if (request.method === 'compact') await watchersHaveCaughtUp(url);
    const expected = (await real.ask(request, counts)).answer;
    answers.push(expected);
    real.newsCount = ours.newsCount;
    if (answer !== expected) differences.push(`request ${index}: ${sent}\nours ${answer}\nreal ${expected}`);
    if (differences.length === 3) break;
  }
  expect(differences.length, differences.join('\n\n')).toBe(0);
  return answers;
}

/** The real etcd needs up to 100 ms for a watch from the past. A compaction in that time would cancel it. */
const watchersHaveCaughtUp = (url: string) =>
  eventually(async () =>
    expect(await (await fetch(`${url}/metrics`)).text()).toMatch(/^etcd_debugging_mvcc_slow_watcher_total 0$/m),
  );

describe('ours and a real etcd give the same answers', needsEtcd, () => {
  const seed = Number(process.env['SEED'] ?? 2);

  it('in memory, to the requests that npm test plays', async () => {
    const digests = (await compare(undefined, recording.seed, recording.count)).map(digestOf);
    if (process.env['UPDATE']) writeFileSync(recording.file, `${digests.join(' ').replace(/(.{119}) /g, '$1\n')}\n`);
  });

  it('on disk, to 10,000 requests', async () => {
    const store = await openDiskStore({ disk: createRealWorld(temporaryFolder()).disk, revive: reviveAsBytes });
    await compare(onlyMember(store), seed, 10_000);
  });

  it('with three members, to 10,000 requests', async () => {
    await compare(await openMembers({ count: 3, clock, random }), seed + 1, 10_000);
  });
});
