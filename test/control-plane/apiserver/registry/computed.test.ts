import { expect, it } from 'vitest';
import { annotationInitialEventsEnd } from '../../../../src/kubernetes/api/index.ts';
import type { WatchEvent } from '../../../../src/kubernetes/client/index.ts';
import { bootSimulatedLab } from '../../../support/simulated-lab.ts';

const person = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };

it.each(['moments', 'trafficflows'])(
  'a watch of %s says when the objects that are there are complete',
  async (resource) => {
    const { cluster, world } = await bootSimulatedLab({ nodes: 3 });
    const events: WatchEvent[] = [];
    const watch = cluster.apiServer.watch(
      person,
      {
        group: 'lab.drydock.dev',
        version: 'v1alpha1',
        resource,
        query: { sendInitialEvents: true, allowWatchBookmarks: true, resourceVersionMatch: 'NotOlderThan' },
      },
      { onEvents: (some) => events.push(...some), onClose: () => undefined },
    );
    await world.clock.advance(1000);
    const end = events.findIndex(({ type }) => type === 'BOOKMARK');
    expect(events[end]?.object.metadata.annotations).toEqual({ [annotationInitialEventsEnd]: 'true' });
    expect(events.slice(0, end).every(({ type }) => type === 'ADDED')).toBe(true);
    watch.dispose();
  },
);
