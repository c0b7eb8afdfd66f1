import type { Pod } from '../../../../src/kubernetes/api/index.ts';
import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../../src/kubernetes/api/index.ts';
import { Journal } from '../../../../src/control-plane/apiserver/moments/index.ts';
import { encodeText } from '../../../../src/base/index.ts';
import { createSimulatedWorld } from '../../../../src/platform/simulated/index.ts';
import { deployments, webDeployment } from '../../../editor/traces/web-deployment.ts';
import { bootSimulatedLab } from '../../../support/simulated-lab.ts';

/** Type, what, and the number of ready pods. */
const show = ({ spec }: Moment) =>
  [spec.type, spec.command ?? spec.reason, spec.object?.name, `${spec.readyPods} ready`].filter(Boolean).join(' ');

describe('moments', () => {
  it('are the changes by people, the steps of the pods, and trouble', async () => {
    const { cluster, world, send, moments } = await bootSimulatedLab({ nodes: 3 });
    await send({ verb: 'create', ...deployments, body: webDeployment(2), command: 'kubectl create' });
    await world.clock.advance(60_000);
    const body = { spec: { replicas: 1 } };
    const patchType = 'application/merge-patch+json';
    await send({
      verb: 'patch',
      ...deployments,
      name: 'web',
      subresource: 'scale',
      patchType,
      body,
      command: 'kubectl scale',
    });
    await world.clock.advance(60_000);
    const { items } = await send<{ items: Pod[] }>({ verb: 'list', group: '', version: 'v1', resource: 'pods' });
    const node = items[0]?.spec.nodeName ?? '';
    await cluster.stopNode(node);
    await world.clock.advance(60_000);
    expect((await moments()).map(show)).toEqual([
      'Start 0 ready',
      'Change kubectl create web 0 ready',
      'Progress 2 ready',
      'Change kubectl scale web 2 ready',
      'Progress 1 ready',
      `Trouble NodeLost ${node} 1 ready`,
      'Progress 0 ready',
    ]);
  });

  it('leave out the Secrets in which Helm keeps its releases', async () => {
    const { send, moments } = await bootSimulatedLab({ nodes: 3 });
    for (const name of ['sh.helm.release.v1.shop.v1', 'password'])
      await send({ verb: 'create', ...deployments, group: '', resource: 'secrets', body: { metadata: { name } } });
    expect((await moments()).map(show)).toEqual(['Start 0 ready', 'Change password 0 ready']);
  });

  it('are at most 2,000, and the latest stay', async () => {
    const { send, moments } = await bootSimulatedLab({ nodes: 1 });
    for (let index = 0; index <= 2_000; index++) {
      const body = { metadata: { name: `map-${index}` } };
      await send({ verb: 'create', ...deployments, group: '', resource: 'configmaps', body });
    }
    const kept = await moments();
    expect(kept.length).toBeLessThan(2_000);
    expect(kept.slice(-1).map(show)).toEqual(['Change map-2000 0 ready']);
  });

  it('are known after a restart, as far as the past goes back', async () => {
    const world = createSimulatedWorld(1);
    const first = await bootSimulatedLab({ nodes: 3, momentsDisk: world.disk }, { world });
    await first.send({ verb: 'create', ...deployments, body: webDeployment(2), command: 'kubectl create' });
    await world.clock.advance(10_000);
    const before = await first.moments();
    await first.cluster.stop();
    const second = await bootSimulatedLab({ nodes: 3, momentsDisk: world.disk }, { world, store: first.store });
    await world.clock.advance(5_000);
    expect((await second.moments()).slice(0, before.length).map(show)).toEqual(before.map(show));
    expect((await second.moments()).filter(({ spec }) => spec.type === 'Trouble').map(show)).toEqual([]); // nothing crashed
    await first.store.compact(Number(before.at(-1)?.spec.revision));
    expect((await second.moments()).slice(0, 2).map(show)).toEqual(['Start 0 ready', 'Progress 2 ready']);
  });

  it('are known after a restart, but for those whose line is damaged, and the log says so', async () => {
    const { disk, clock } = createSimulatedWorld(1);
    const moment = (name: string) => ({
      metadata: { name, creationTimestamp: '2026-01-01T00:00:00Z' },
      spec: { type: 'Progress', revision: '5', time: '2026-01-01T00:00:00.000000Z', readyPods: 1 },
    });
    const lines = [moment('a'), { spec: { revision: '6' } }, moment('b')].map((line) => JSON.stringify(line));
    await disk.writeAtomic('moments', encodeText(`${lines.join('\n')}\n{"metadata`));
    const problems: string[] = [];
    const journal = new Journal(disk, clock, (line) => problems.push(line));
    expect((await journal.read()).map(({ metadata }) => metadata.name)).toEqual(['a', 'b']);
    expect(problems).toEqual(['2 earlier moments are lost, because line 2 of the file moments is damaged']);
  });
});
