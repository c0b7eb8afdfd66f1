// @module-tag also-long
// @module-tag cpu-bound
import { describe, expect, it } from 'vitest';
import { Raft } from '../../../../src/control-plane/etcd/raft/core/index.ts';
import { mutatedCore, mutations } from './mutations.ts';
import { testStorms } from './storms.ts';
import { simulateCore } from './simulate-core.ts';
import { simulateMembers } from './simulate-members.ts';
import { everyNth } from '../../../support/gate-sample.ts';

/** Each mistake shows within a few hundred seeds. The rest is room for changes of the core. */
const seedsMax = 5000;
const promises =
  /^(election safety|log matching|leader completeness|state machine safety|nothing lost|fresh reads|at most once|progress): /;

describe('Raft in a storm', () => {
  testStorms('the core keeps its promises', 40, (seed) => simulateCore(Raft, seed));
  testStorms('a whole etcd keeps its promises', 3, simulateMembers);

  it.each(everyNth(5, mutations))('is found out if $name', async (mutation) => {
    const core = await mutatedCore(mutation);
    expect(() => {
      for (let seed = 1; seed <= seedsMax; seed++) simulateCore(core, seed);
    }).toThrow(promises);
  });
});
