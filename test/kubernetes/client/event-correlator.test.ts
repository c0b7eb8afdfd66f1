// @module-tag isolated
import { expect, it } from 'vitest';
import type { Event } from '../../../src/kubernetes/api/index.ts';
import { EventCorrelator } from '../../../src/kubernetes/client/event-correlator.ts';
import { heapBytes } from '../../heap.ts';

it('needs about 2 MiB at most, however many pods come and go', () => {
  const correlator = new EventCorrelator();
  let most = 0;
  for (let pod = 1; pod <= 3000; pod++) {
    const involvedObject = { uid: String(pod).padStart(36, '0') };
    for (const reason of ['Pulling', 'Pulled', 'Created', 'Started', 'Killing']) {
      const found = correlator.correlate({ involvedObject, type: 'Normal', reason, message: `${reason} ${pod}` }, 0);
      const event = { metadata: { name: `web-${pod}.18867251edfa0000`, namespace: 'default' } } as Event;
      if (found.kind === 'create') correlator.record(found.slot, event);
    }
    if (pod > 2000 && pod % 250 === 0) most = Math.max(most, heapBytes());
  }
  while (correlator.remembers) correlator.beginGeneration();
  expect(most - heapBytes()).toBeLessThan(2.5 * 2 ** 20);
});
