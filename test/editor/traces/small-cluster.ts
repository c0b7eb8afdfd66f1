import type { KubernetesObject, Moment } from '../../../src/kubernetes/api/index.ts';
import type { TokenSigner } from '../../../src/control-plane/apiserver/index.ts';
import type { ApiRequest } from '../../../src/kubernetes/client/index.ts';
import { type Cluster, startCluster } from '../../../src/lab/cluster/index.ts';
import { openMemoryStore, type Store } from '../../../src/control-plane/etcd/index.ts';
import type { Disk } from '../../../src/platform/index.ts';
import { createSimulatedWorld, type SimulatedWorld } from '../../../src/platform/simulated/index.ts';

const person = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };

/** Tokens that anybody could forge. */
const tokenSigner: TokenSigner = {
  issuer: 'https://kubernetes.default.svc.cluster.local',
  sign: (claims) => btoa(JSON.stringify(claims)),
  verify: () => undefined,
};

/** A cluster of three nodes, or as many as asked for, in virtual time, and a person who uses it from outside. */
export interface SmallCluster {
  readonly world: SimulatedWorld;
  readonly store: Store;
  readonly cluster: Cluster;
  /** Sends a request as kubectl does. */
  send<T = KubernetesObject>(request: ApiRequest): Promise<T>;
  moments(): Promise<readonly Moment[]>;
}

export async function startSmallCluster(
  options: {
    readonly store?: Store;
    readonly world?: SimulatedWorld;
    readonly momentsDisk?: Disk;
    readonly nodes?: number;
    readonly systemPods?: boolean;
  } = {},
): Promise<SmallCluster> {
  const world = options.world ?? createSimulatedWorld(1);
  const store = options.store ?? openMemoryStore();
  const passUntil = async <T>(promise: Promise<T>): Promise<T> => {
    let isSettled = false;
    const settled = () => {
      isSettled = true;
    };
    promise.then(settled, settled);
    await world.clock.advanceUntil(() => isSettled, 60_000);
    return promise;
  };
  const { momentsDisk, nodes = 3, systemPods = false } = options;
  const cluster = await passUntil(
    startCluster({
      world,
      store,
      spec: { nodes, systemPods, tokenSigner, ...(momentsDisk === undefined ? {} : { momentsDisk }) },
    }),
  );
  await passUntil(cluster.ready);
  const send = async <T>(request: ApiRequest) =>
    (await passUntil(cluster.apiServer.request(person, request))).object as T;
  return {
    world,
    store,
    cluster,
    send,
    async moments() {
      const list = await send<{ readonly items: readonly Moment[] }>({
        verb: 'list',
        group: 'lab.drydock.dev',
        version: 'v1alpha1',
        resource: 'moments',
      });
      return list.items;
    },
  };
}

export const deployments = { group: 'apps', version: 'v1', resource: 'deployments', namespace: 'default' } as const;

/** A Deployment of nginx. */
export function webDeployment(replicas: number, image = 'nginx'): object {
  const labels = { app: 'web' };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', labels },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'nginx', image }] } },
    },
  };
}
