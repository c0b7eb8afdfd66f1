import { expect, it, onTestFinished } from 'vitest';
import { decodeText, encodeText } from '../../../src/base/index.ts';
import { createHttpsTransport } from '../../../src/editor/extension/cluster/connection/https-transport.ts';
import { parseCredentials } from '../../../src/editor/extension/cluster/connection/kubeconfig.ts';
import { eventually, serveEtcd } from '../../control-plane/etcd/wire/served-etcd.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { startLabInProcess } from '../../support/in-process-lab.ts';

it.each(['has ended', 'lives'])(
  'stops and says why if another process has its key in etcd (its lease %s)',
  async (lease) => {
    const served = await serveEtcd();
    const folder = temporaryFolder();
    const host = await startLabInProcess(folder, { etcdServers: [served.address()], persistent: true });
    const transport = createHttpsTransport(parseCredentials(host.kubeconfig));
    onTestFinished(async () => {
      transport.dispose();
      await host.stop();
    });
    await host.ready;
    await transport.get('/version');

    const etcd = served.connect();
    const [key, value] = [encodeText('/drydock/lab'), '{"folder":"/other"}'];
    const { prevKv } = await etcd.put({ key, value: encodeText(value), prevKv: true });
    if (lease === 'has ended') await etcd.leaseRevoke({ id: prevKv?.lease ?? 0n });

    expect((await host.failed)?.message).toBe(
      'Another Drydock (/other) now runs the nodes of the cluster in this etcd, so this one has stopped. This can happen after the computer has slept or etcd was out of reach. Stop the other one, and start this one again.',
    );
    await eventually(() => expect(transport.get('/version')).rejects.toThrow());
    await host.stop();
    expect((await etcd.range({ key })).kvs.map((item) => decodeText(item.value))).toEqual([value]);
  },
);
