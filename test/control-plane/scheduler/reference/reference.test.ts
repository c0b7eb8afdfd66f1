// @module-tag cpu-bound
import { expect, it } from 'vitest';
import { compareOnCluster } from './compare.ts';

it('the scheduler finds the same nodes and scores as a naive reference, on 400 random clusters', () => {
  const counts = new Map<string, number>();
  for (let seed = 1; seed <= 400; seed++)
    for (const what of new Set(compareOnCluster(seed))) counts.set(what, (counts.get(what) ?? 0) + 1);
  // The clusters are worth something only if each plugin has often made a difference.
  expect([...counts.keys()].filter((what) => (counts.get(what) ?? 0) >= 35).sort()).toEqual([
    'filter InterPodAffinity',
    'filter NodeAffinity',
    'filter NodePorts',
    'filter NodeResourcesFit',
    'filter NodeUnschedulable',
    'filter PodTopologySpread',
    'filter TaintToleration',
    'score ImageLocality',
    'score InterPodAffinity',
    'score NodeAffinity',
    'score NodeResourcesBalancedAllocation',
    'score NodeResourcesFit',
    'score PodTopologySpread',
    'score TaintToleration',
  ]);
});
