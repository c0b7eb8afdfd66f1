import { afterEach, describe, expect, it } from 'vitest';
import { IncomingCall } from '../../../../src/control-plane/apiserver/call.ts';
import { reviveStoredValue } from '../../../../src/control-plane/apiserver/index.ts';
import { createDeferred } from '../../../../src/base/index.ts';
import { openDiskStore } from '../../../../src/control-plane/etcd/index.ts';
import { createSimulatedWorld } from '../../../../src/platform/simulated/index.ts';
import { type Harness, refusal, startServer } from '../harness.ts';
import { createSimulatedOutbound } from '../simulated-outbound.ts';

let harness: Harness;
afterEach(() => harness.server.stop());

const patchOf = (key: string) =>
  ({
    verb: 'patch',
    group: '',
    version: 'v1',
    resource: 'configmaps',
    namespace: 'default',
    name: 'a',
    patchType: 'application/merge-patch+json',
    body: { data: { [key]: 'x' } },
  }) as const;
const setKey = (key: string) => harness.admin.transport.request(patchOf(key));
const keys = async () => Object.keys((await harness.admin.get('configmaps', 'a')).data).sort();

async function startWithWebhook(kind: string, outbound: ReturnType<typeof createSimulatedOutbound>) {
  harness = await startServer({ outbound });
  await harness.admin.create('configmaps', { metadata: { name: 'a' } });
  const webhook = {
    name: 'x.example.com',
    clientConfig: { url: 'https://hooks.example.com/x' },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'], operations: ['UPDATE'] }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  await harness.admin.transport.request({
    verb: 'create',
    group: 'admissionregistration.k8s.io',
    version: 'v1',
    resource: `${kind}webhookconfigurations`,
    body: { metadata: { name: 'x' }, webhooks: [webhook] },
  });
}

describe.each(['validating', 'mutating'])('a write that waits for a %s webhook while another one is stored', (kind) => {
  /** Lets the write of the key `slow` wait until the key `quick` is stored. */
  async function overtake(write: () => Promise<unknown>): Promise<unknown> {
    const outbound = createSimulatedOutbound();
    const [asked, overtaken] = [createDeferred<void>(), createDeferred<void>()];
    outbound.webhooks.set('/x', async ({ object }) => {
      if (object.data.slow === undefined) return {};
      asked.resolve();
      await overtaken.promise;
      return {};
    });
    await startWithWebhook(kind, outbound);
    const written = write();
    await asked.promise;
    await setKey('quick');
    overtaken.resolve();
    return written;
  }

  it('keeps the other change if it is a patch', async () => {
    await overtake(() => setKey('slow'));
    expect(await keys()).toEqual(['quick', 'slow']);
  });

  it('gets a Conflict if it is an update with a resourceVersion', async () => {
    const update = async () =>
      harness.admin.update('configmaps', { ...(await harness.admin.get('configmaps', 'a')), data: { slow: 'x' } });
    expect(await refusal(overtake(update))).toContain('the object has been modified');
    expect(await keys()).toEqual(['quick']);
  });
});

describe('a write that has lost while the retry of another one waits for a webhook', () => {
  /** Lets the writes of the keys `stuck` and `late` lose. Resolves when `stuck` asks the webhook again. */
  async function loseBehindRetry(write: () => Promise<unknown>) {
    const outbound = createSimulatedOutbound();
    const [overtaken, retried] = [createDeferred<void>(), createDeferred<void>()];
    const [lost, released] = [createDeferred<void>(), createDeferred<void>()];
    const asked: string[] = [];
    outbound.webhooks.set('/x', async ({ object: { data } }) => {
      const key = ['late', 'stuck'].find((each) => each in data);
      if (key === undefined) return {};
      asked.push(key);
      if (key === 'stuck' && 'quick' in data) retried.resolve();
      await (key === 'late' ? lost : 'quick' in data ? released : overtaken).promise;
      return {};
    });
    await startWithWebhook('validating', outbound);
    const [stuck, answer] = [setKey('stuck'), refusal(write())];
    await expect.poll(() => asked).toHaveLength(2);
    await setKey('quick');
    overtaken.resolve();
    await retried.promise;
    lost.resolve();
    await new Promise(setImmediate);
    return { answer, asked, release: () => Promise.all([released.resolve(), stuck]) };
  }

  it('gets its Conflict at once if it is an update with a resourceVersion', async () => {
    const { answer, release } = await loseBehindRetry(async () =>
      harness.admin.update('configmaps', { ...(await harness.admin.get('configmaps', 'a')), data: { late: 'x' } }),
    );
    expect(await answer).toContain('the object has been modified');
    await release();
  });

  it('asks no webhook again after its deadline', async () => {
    const call = new IncomingCall({ name: 'admin', groups: ['system:masters'] }, patchOf('late'), true);
    const deadline = { atMs: 0, expired: false, isAbandoned: () => false };
    call.deadline = deadline;
    const { answer, asked, release } = await loseBehindRetry(() => harness.server.serve(call));
    deadline.expired = true;
    await release();
    expect(await answer).toContain('did not complete within the allotted timeout');
    expect(asked.toSorted()).toEqual(['late', 'stuck', 'stuck']);
  });
});

describe('many patches of one object at once', () => {
  it('all succeed on a disk, and each is tried at most twice', async () => {
    const world = createSimulatedWorld(3);
    const run = async <T>(promise: Promise<T>): Promise<T> => {
      promise.catch(() => undefined);
      await world.clock.advance(5000);
      return promise;
    };
    const store = await run(openDiskStore({ disk: world.disk, revive: reviveStoredValue }));
    let attempts = 0;
    const onWrite = (key: string) => void (attempts += Number(key === '/registry/configmaps/default/a'));
    harness = await run(startServer({ world, store, onWrite }));
    await run(harness.admin.create('configmaps', { metadata: { name: 'a' } }));
    await run(Promise.all(Array.from({ length: 100 }, (_, index) => setKey(`key-${index}`))));
    expect(await keys()).toHaveLength(100);
    expect(attempts).toBeLessThanOrEqual(200);
  });
});
