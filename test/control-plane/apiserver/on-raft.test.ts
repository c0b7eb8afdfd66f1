import { expect, it } from 'vitest';
import { reviveStoredValue } from '../../../src/control-plane/apiserver/index.ts';
import { openEnsemble } from '../etcd/raft/ensemble.ts';
import { type Harness, type Loose, startServer } from './harness.ts';

it('three API servers start together on members of Raft, share node ports, and show each write', async () => {
  const { world, etcd, outcome } = await openEnsemble({ revive: reviveStoredValue });
  const problems: string[] = [];
  const start = (number: number) =>
    startServer({ world, store: etcd(number), onProblem: (line) => problems.push(line) });
  const servers = (await outcome(Promise.all([1, 2, 3].map(start)))) as Harness[];
  const adminOf = (index: number) => (servers[index % 3] as Harness).admin;
  // Every port is wanted by all three at once.
  const create = async (index: number) => {
    const spec = { type: 'NodePort', ports: [{ port: 80, nodePort: 30_000 + Math.floor(index / 3) }] };
    await adminOf(index).create('services', { metadata: { name: `s${index}` }, spec });
    return adminOf(index + 1).get('services', `s${index}`);
  };
  const results = (await outcome(
    Promise.allSettled(Array.from({ length: 12 }, (_, index) => create(index))),
  )) as PromiseSettledResult<Loose>[];
  const shown = results.map((each) =>
    each.status === 'fulfilled' ? each.value.spec.ports[0].nodePort : each.reason.code,
  );
  expect([shown.sort(), problems]).toEqual([[30_000, 30_001, 30_002, 30_003, ...Array(8).fill(422)], []]);
});
