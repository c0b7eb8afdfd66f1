import { afterEach, describe, expect, it } from 'vitest';
import { reviveStoredValue } from '../../../src/apiserver/index.ts';
import { createDeferred } from '../../../src/base/index.ts';
import { openDiskStore } from '../../../src/etcd/index.ts';
import { createSimulatedWorld } from '../../../src/world/simulated/index.ts';
import { type Harness, refusal, startServer } from '../harness.ts';
import { createSimulatedOutbound } from '../simulated-outbound.ts';

let harness: Harness;
afterEach(() => harness.server.stop());

const setKey = (key: string) =>
  harness.admin.transport.request({
    verb: 'patch',
    group: '',
    version: 'v1',
    resource: 'configmaps',
    namespace: 'default',
    name: 'a',
    patchType: 'application/merge-patch+json',
    body: { data: { [key]: 'x' } },
  });
const keys = async () => Object.keys((await harness.admin.get('configmaps', 'a')).data).sort();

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
