import { expect, it } from 'vitest';
import { decodeText, encodeText } from '../../../src/base/index.ts';
import { type Fault, faults, type NewObject } from '../../../src/kubernetes/api/index.ts';
import { createClient } from '../../../src/kubernetes/client/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { startSimulatedLab } from '../../support/simulated-lab.ts';

it('pods of a node that is cut off from the control plane do not reach the API server', async () => {
  const world = createSimulatedWorld(1);
  const listener = await world.sockets.listen(0, ({ writer }) => void writer.write(encodeText('the API')));
  const { cluster } = await startSimulatedLab({ apiPort: () => listener.port }, { world });
  const client = createClient(cluster.adminTransport).resource(faults);
  const ask = async (node: string) => {
    let answer = 'no answer';
    const connection = await cluster.network.node(node)?.dialer.dial('10.96.0.1', 443);
    void connection?.reader.read().then((chunk) => {
      answer = decodeText(chunk ?? new Uint8Array());
    });
    await world.clock.advance(5_000);
    return { answer: () => answer };
  };
  const cut = { type: 'NetworkCut', node: 'node-2' } as const;
  await client.create({ metadata: { name: 'it' }, spec: cut } as NewObject<Fault>);
  await world.clock.advance(1_000);
  const [near, far] = [await ask('node-1'), await ask('node-2')];
  expect([near.answer(), far.answer()]).toEqual(['the API', 'no answer']);
  await client.delete({ name: 'it' });
  await world.clock.advance(1_000);
  expect(far.answer()).toBe('the API');
  const stopped = cluster.stop();
  await world.clock.advance(60_000);
  await stopped;
});
