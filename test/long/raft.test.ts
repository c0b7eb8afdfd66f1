import { describe } from 'vitest';
import { Raft } from '../../src/control-plane/etcd/raft/core/index.ts';
import { simulateCore } from '../control-plane/etcd/simulation/simulate-core.ts';
import { simulateMembers } from '../control-plane/etcd/simulation/simulate-members.ts';
import { testStorms } from '../control-plane/etcd/simulation/storms.ts';
import { firstSeedOf, shareOf } from './sample.ts';

// SEEDS=5000 npm run test:long raft
describe('Raft in a storm', () => {
  testStorms('the core keeps its promises', shareOf(10_000), (seed) => simulateCore(Raft, seed), firstSeedOf(10_000));
  testStorms('a whole etcd keeps its promises', shareOf(1000), simulateMembers, firstSeedOf(1000));
});
