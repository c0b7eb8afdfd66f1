import { expect, it } from 'vitest';
import { formatTime, type Pod } from '../../../src/kubernetes/api/index.ts';
import type { Transport } from '../../../src/kubernetes/client/index.ts';
import { createTokenManager } from '../../../src/nodes/kubelet/volumes/token-manager.ts';
import { createSimulatedClock } from '../../../src/platform/simulated/clock.ts';

const hourMs = 3_600_000;

it('a pod has a new token a minute after a laptop has slept through the end of the old one', async () => {
  const clock = createSimulatedClock(Date.UTC(2026, 0, 1));
  let signed = 0;
  const transport = {
    request: async () => ({
      status: { token: `token-${++signed}`, expirationTimestamp: formatTime(clock.nowMs() + hourMs) },
    }),
  } as unknown as Transport;
  const pod = { metadata: { name: 'web', namespace: 'default', uid: 'u' }, spec: {} } as Pod;
  const tokens = createTokenManager(transport, clock);
  let refreshed = 0;
  await tokens.request(pod, '', 3600, () => refreshed++);
  await clock.advance(hourMs / 2);
  expect([tokens.token(pod, '')?.(), refreshed]).toEqual(['token-1', 0]);
  clock.jump(8 * hourMs);
  await clock.advance(60_000);
  expect([tokens.token(pod, '')?.(), refreshed]).toEqual(['token-2', 1]);
  tokens.dispose();
  expect(clock.pendingCount).toBe(0);
});
