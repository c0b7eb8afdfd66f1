import type { KubernetesObject } from '../../../src/kubernetes/api/index.ts';
import { createApiServer, type TokenSigner } from '../../../src/control-plane/apiserver/index.ts';
import { openMemoryStore, type StoreEvent } from '../../../src/control-plane/etcd/index.ts';
import { toYaml } from '../../../src/formats/index.ts';
import { openDoor, world } from '../../control-plane/apiserver/http/harness.ts';
import { normalise } from './transcript.ts';

/** An API server without controllers: nothing changes but by those who ask. */
export interface InvocationServer {
  readonly kubeconfig: string;
  /** What was written since the last call, as YAML, without what differs from run to run. */
  takeState(): string;
  close(): Promise<void>;
}

const tokenSigner: TokenSigner = {
  issuer: 'https://kubernetes.default.svc.cluster.local',
  sign: () => 'unsigned',
  verify: () => undefined,
};

/** Has the namespace default with its ServiceAccount and the nodes node-1 and node-2. */
export async function startInvocationServer(): Promise<InvocationServer> {
  const store = openMemoryStore();
  const apiServer = createApiServer({ world, store, address: { ip: '127.0.0.1', port: 6443 }, tokenSigner });
  await apiServer.start();
  const door = await openDoor(apiServer);
  const post = async (path: string, body: object) => {
    const answer = await door.call('POST', path, {
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
    if (answer.code !== 201) throw new Error(answer.text);
  };
  await post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  for (const name of ['node-1', 'node-2']) await post('/api/v1/nodes', { metadata: { name, labels: { zone: name } } });

  let events = new Map<string, StoreEvent>();
  const watch = store.watch({
    key: '/registry/',
    rangeEnd: '/registry0',
    startRevision: 0,
    onEvents: (batch) => {
      for (const event of batch) events.set(event.key, event);
    },
    onClose: () => undefined,
  });
  return {
    kubeconfig: door.kubeconfig,
    takeState() {
      const taken = [...events.values()].filter(({ key }) => !/^\/registry\/(events|leases|masterleases)\//.test(key));
      events = new Map();
      return taken
        .sort((a, b) => (a.key < b.key ? -1 : 1))
        .map((event) =>
          event.type === 'delete'
            ? `deleted ${event.key}\n`
            : normalise(toYaml(stable(event.keyValue.value.object as KubernetesObject))),
        )
        .join('---\n');
    },
    async close() {
      watch.dispose();
      await door.server.close();
      apiServer.stop();
    },
  };
}

/** The object without what no client decides. */
function stable(object: KubernetesObject): unknown {
  const {
    uid: _uid,
    resourceVersion: _version,
    creationTimestamp: _time,
    managedFields,
    ...metadata
  } = object.metadata;
  return {
    ...object,
    metadata: {
      ...metadata,
      // Sorted, because the server sorts by seconds.
      managedFields: managedFields
        ?.map(({ manager, operation, subresource }) =>
          [manager, operation, ...(subresource === undefined ? [] : [subresource])].join(' '),
        )
        .sort(),
    },
  };
}
