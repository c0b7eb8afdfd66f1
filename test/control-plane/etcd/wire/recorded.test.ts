// @module-tag rest
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { digestOf, Peer, recording } from './peer.ts';
import { randomRequests } from './random-requests.ts';
import { serveEtcd } from './served-etcd.ts';

// To see what the real etcd says: npm run test:long etcd-answers. With UPDATE=1 that also records again.
it('answers random requests as the real etcd did', { timeout: 120_000 }, async () => {
  const digests = readFileSync(recording.file, 'utf8').split(/\s+/);
  const ours = new Peer((await serveEtcd()).connect());
  for (const [index, request] of (await randomRequests(recording.seed, recording.count)).entries()) {
    const { sent, answer } = await ours.ask(request);
    expect(digestOf(answer), `request ${index}: ${sent} → ${answer}`).toBe(digests[index]);
  }
});
