import { describe, expect, it } from 'vitest';
import { labelHostname, labelZone, type Node, type Pod, selectorOfMap } from '../../../src/kubernetes/api/index.ts';
import { NodeTable } from '../../../src/control-plane/scheduler/cache/node-table.ts';
import { podInfoOf } from '../../../src/control-plane/scheduler/cache/pod-info.ts';
import { systemDefaultConstraints } from '../../../src/control-plane/scheduler/plugins/pod-topology-spread/constraints.ts';
import { spreadScores } from '../../../src/control-plane/scheduler/plugins/pod-topology-spread/score.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

const labels = { app: 'web' };
const pod = (name: string) =>
  ({ metadata: { namespace: 'a', name, labels }, spec: { containers: [] } }) as unknown as Pod;

describe('the default spreading', () => {
  // With the zone first, the scores are computed for each node, and not for each kind of node.
  it.each([
    ['no zones', 0, 200],
    ['three zones', 3, 200],
    ['too many zones for the fast way', 40, 1000],
  ])('gives the same scores in either order of its constraints, with %s', (_name, zoneCount, podCount) => {
    const { random } = createSimulatedWorld(1);
    const table = new NodeTable();
    for (let index = 0; index < 50; index++) {
      const name = `node-${index}`;
      const zone = zoneCount > 0 && index > 4 ? { [labelZone]: `zone-${index % zoneCount}` } : {};
      table.setNode({ metadata: { name, labels: { [labelHostname]: name, ...zone } }, spec: {} } as unknown as Node);
    }
    for (let index = 0; index < podCount; index++)
      table.addPod(podInfoOf(pod(`web-${index}`)), `node-${Math.floor(random.next() * 50)}`);
    const constraints = systemDefaultConstraints(selectorOfMap(labels));
    const [scores, byRow] = [constraints, constraints.toReversed()].map((each) => [
      ...spreadScores(pod('new'), table, table.rows, each, []),
    ]);
    expect(scores).toEqual(byRow);
    expect(new Set(scores).size).toBeGreaterThan(3);
  });
});
