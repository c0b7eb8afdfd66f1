import type { KubernetesObject, Moment } from '../../src/kubernetes/api/index.ts';
import type { ApiServer, TokenSigner, UserInfo } from '../../src/control-plane/apiserver/index.ts';
import type { ApiRequest } from '../../src/kubernetes/client/index.ts';
import { type Cluster, type ClusterSpec, startCluster } from '../../src/lab/cluster/index.ts';
import { openMemoryStore, type Store } from '../../src/control-plane/etcd/index.ts';
import { createSimulatedWorld, type SimulatedWorld } from '../../src/platform/simulated/index.ts';
import { passUntil } from './pass-until.ts';
import { type Resource, resourceOf } from './resource.ts';

export const admin: UserInfo = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };

/** Signs nothing: tokens that anybody could forge. */
export const tokenSigner: TokenSigner = {
  issuer: 'https://kubernetes.default.svc.cluster.local',
  sign: (claims) => `unsigned.${btoa(JSON.stringify(claims))}`,
  verify: (token) =>
    token.startsWith('unsigned.')
      ? { done: true, claims: JSON.parse(atob(token.slice(9))) as Record<string, unknown> }
      : undefined,
};

/** A whole cluster in virtual time, and its administrator. */
export interface SimulatedLab {
  readonly world: SimulatedWorld;
  readonly apiServer: ApiServer;
  readonly store: Store;
  readonly cluster: Cluster;
  /** Sends a request as the administrator, and lets time pass until it is answered. */
  send<T = KubernetesObject>(request: ApiRequest): Promise<T>;
  moments(): Promise<readonly Moment[]>;
  /** e.g. ('apps/v1', 'deployments', 'ns'); without a namespace: cluster-wide. */
  resource(groupVersion: string, plural: string, namespace?: string, user?: UserInfo): Resource;
  /** A new namespace that has its default service account. */
  namespace(): Promise<string>;
  /** Lets time pass until the function returns something truthy, and answers that. */
  eventually<T>(
    what: string,
    find: () => T | Promise<T>,
    limitMs?: number,
  ): Promise<Exclude<T, false | null | undefined>>;
  advance(ms: number): Promise<void>;
  stop(): Promise<void>;
}

/** What a lab starts on. To restart a lab, pass its own. Default: a world of seed 1, and an empty store in memory. */
export type LabState = Partial<Pick<SimulatedLab, 'world' | 'store'>>;

const defaults = { nodes: 2, systemPods: false, tokenSigner };
const bootMsMax = 600_000;

/** Starts a lab, by default of two nodes without system pods, and lets 5 s pass, in which it comes to rest. */
export async function startSimulatedLab(
  spec: Partial<ClusterSpec> = {},
  { world = createSimulatedWorld(1), store = openMemoryStore() }: LabState = {},
): Promise<SimulatedLab> {
  const cluster = await startCluster({ world, store, spec: { ...defaults, authorityPem: 'the authority', ...spec } });
  await world.clock.advance(5_000);
  return simulatedLabOf(world, store, cluster);
}

/** Starts a lab as startSimulatedLab does, but without an authority, and stops the time as soon as it is ready. */
export async function bootSimulatedLab(
  spec: Partial<ClusterSpec> = {},
  { world = createSimulatedWorld(1), store = openMemoryStore() }: LabState = {},
): Promise<SimulatedLab> {
  const starting = startCluster({ world, store, spec: { ...defaults, ...spec } });
  const cluster = await passUntil(world.clock, starting, bootMsMax);
  await passUntil(world.clock, cluster.ready, bootMsMax);
  return simulatedLabOf(world, store, cluster);
}

function simulatedLabOf(world: SimulatedWorld, store: Store, cluster: Cluster): SimulatedLab {
  const { apiServer } = cluster;
  let namespaces = 0;
  const fixture: SimulatedLab = {
    world,
    apiServer,
    store,
    cluster,
    send: async <T>(request: ApiRequest) =>
      (await passUntil(world.clock, apiServer.request(admin, request))).object as T,
    async moments() {
      const request = { verb: 'list', group: 'lab.drydock.dev', version: 'v1alpha1', resource: 'moments' } as const;
      return (await fixture.send<{ readonly items: readonly Moment[] }>(request)).items;
    },
    resource: (groupVersion, plural, namespace, user = admin) =>
      resourceOf(apiServer, user, groupVersion, plural, namespace),
    async namespace() {
      const name = `e2e-${++namespaces}`;
      await fixture.resource('v1', 'namespaces').create({ metadata: { name } });
      await fixture.eventually(
        'the default service account',
        async () => (await fixture.resource('v1', 'serviceaccounts', name).list()).items.length > 0,
      );
      return name;
    },
    async eventually(what, find, limitMs = 60_000) {
      for (let waitedMs = 0; ; waitedMs += 200) {
        const found = await find();
        if (found !== undefined && found !== null && found !== false)
          return found as Exclude<typeof found, false | null | undefined>;
        if (waitedMs >= limitMs) throw new Error(`${what}: not within ${limitMs / 1000} s of virtual time`);
        await world.clock.advance(200);
      }
    },
    advance: (ms) => world.clock.advance(ms),
    stop: () => cluster.stop(),
  };
  return fixture;
}
