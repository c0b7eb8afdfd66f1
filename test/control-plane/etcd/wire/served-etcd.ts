import { readFileSync } from 'node:fs';
import path from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { Emitter, etcdEndpointsFile, etcdVariables } from '../../../../src/base/index.ts';
import { openEtcdDoor } from '../../../../src/lab/cluster/etcd-door.ts';
import { type Members, onlyMember, openMemoryStore } from '../../../../src/control-plane/etcd/index.ts';
import {
  ConnectError,
  connectEtcd,
  type EtcdClient,
  type Received,
  type Sent,
} from '../../../../src/control-plane/etcd/wire/index.ts';
import type { World } from '../../../../src/platform/index.ts';
import { createRealWorld } from '../../../../src/platform/real/index.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

/** Waits for something that will happen. The limit only ends a test that has failed. */
export const eventually = <T>(check: () => T | Promise<T>) => vi.waitFor(check, { timeout: 60_000, interval: 5 });

/** Serves members over TLS, as the host does, until the test ends. */
export async function serveEtcd(members: Members = onlyMember(openMemoryStore()), parts: Partial<World> = {}) {
  const folder = temporaryFolder();
  const changed = new Emitter<void>();
  const open = () =>
    openEtcdDoor({
      world: { ...createRealWorld(folder), ...parts },
      etcd: { members, onChange: changed.event },
      ready: Promise.resolve(),
      log: console.error,
    });
  let close = open();
  onTestFinished(async () => {
    await close();
    await members.close();
  });
  const read = (file: string) => readFileSync(file, 'utf8');
  const variables = () => etcdVariables(folder, read(path.join(folder, etcdEndpointsFile)));
  await eventually(variables);
  const address = (index = 0) => {
    const { ETCDCTL_ENDPOINTS, ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY } = variables();
    const endpoint = ETCDCTL_ENDPOINTS.split(',')[index] as string;
    return { endpoint, ca: read(ETCDCTL_CACERT), cert: read(ETCDCTL_CERT), key: read(ETCDCTL_KEY) };
  };
  return {
    folder,
    variables,
    address,
    connect: (index?: number) => connect(address(index)),
    tellChange: () => changed.fire(),
    async reopen() {
      await close();
      close = open();
    },
  };
}

/** A client that lasts until the test ends. */
export function connect(address: Parameters<typeof connectEtcd>[0]): EtcdClient {
  const client = connectEtcd(address);
  onTestFinished(() => client.close());
  return client;
}

/** gRPC's code and etcd's text. */
export function refusalOf(error: unknown): string {
  const { code, rawMessage } = ConnectError.from(error);
  return `${code} ${rawMessage}`;
}

/** A watch stream. It reads only as far as the test asks. */
export function openWatch(client: EtcdClient, headers: Record<string, string> = {}) {
  const { readable, writable } = new TransformStream<Sent<'WatchRequest'>>();
  const writer = writable.getWriter();
  async function* requests() {
    for await (const request of readable) yield request;
  }
  const responses = client.watch(requests(), { headers })[Symbol.asyncIterator]();
  return {
    send: (request: Sent<'WatchRequest'>) => void writer.write(request).catch(() => undefined),
    next: async () => (await responses.next()).value as Received<'WatchResponse'>,
  };
}
