import type { ComponentHealth, DiskTrouble } from '../../../kubernetes/api/index.ts';
import { type ApiServerOptions, createApiServer, createRecords } from '../../../control-plane/apiserver/index.ts';
import { type Etcd, isSharedStore, type Store } from '../../../control-plane/etcd/index.ts';
import { ControlPlanes } from './control-planes.ts';
import { controlPlaneObject } from './control-plane-object.ts';
import { Ensemble } from './etcd-members.ts';
import { EntryObjects } from './raft-entry-objects.ts';
import { type EtcdHome, type EtcdWorld, memoryHome } from './etcd-home.ts';
import { memberObjects } from './raft-member-objects.ts';
import type { PlaneDeps } from './plane.ts';

interface StartOptions extends Omit<PlaneDeps, 'createServer'> {
  readonly world: EtcdWorld;
  readonly store: Store | EtcdHome;
  /** Undefined: as many as the home has. */
  readonly count: number | undefined;
  readonly checkStore: ((store: Store) => Promise<void>) | undefined;
  /** The folders whose disks are full now. */
  readonly fullFolders: () => readonly string[];
  /** The settings of every API server. */
  readonly apiServer: Omit<ApiServerOptions, 'world' | 'store'>;
}

/** Opens etcd and starts the API servers. No scheduler or controller manager runs yet. `stop` ends all of it. */
export async function startControlPlanes({
  world,
  store,
  count,
  checkStore,
  fullFolders,
  apiServer,
  ...deps
}: StartOptions) {
  const planes: ControlPlanes = new ControlPlanes(await openEtcd(world, store, count), world.machineClock, {
    ...deps,
    createServer: (store, log) =>
      createApiServer({
        ...apiServer,
        world,
        machineClock: world.machineClock,
        store,
        records,
        labResources,
        components: () => new Map([...(apiServer.components?.() ?? []), ...healthOf(planes)]),
        onWrite: (...write) => entries.noteWrite(...write),
        onProblem: (line) => log.error(line),
      }),
  });
  const records = createRecords({
    clock: world.clock,
    status: () => planes.store.status(),
    momentsDisk: apiServer.momentsDisk,
    onProblem: (line) => deps.logsOf(1)['kube-apiserver'].error(line),
  });
  const entries = new EntryObjects(planes, world);
  const diskTrouble = (): DiskTrouble | undefined => {
    const storeFailure = 'open' in store && planes.planes.length === 1 ? store.failure?.() : undefined;
    const trouble = { fullFolders: fullFolders(), ...(storeFailure && { storeFailure }) };
    return trouble.fullFolders.length > 0 || storeFailure ? trouble : undefined;
  };
  const labResources = new Map([
    ...(apiServer.labResources ?? []),
    ['controlplanes.lab.drydock.dev', controlPlaneObject(planes, world, diskTrouble)],
    ['raftmembers.lab.drydock.dev', memberObjects(planes, world)],
    ['raftentries.lab.drydock.dev', entries.resource],
  ]);
  const stop = async () => {
    await planes.stop();
    entries.dispose();
    records.moments.stop();
  };
  try {
    await checkStore?.(planes.store);
    await planes.start();
  } catch (error) {
    await stop();
    throw error;
  }
  return { planes, moments: records.moments, stop };
}

async function openEtcd(world: EtcdWorld, store: Store | EtcdHome, count: number | undefined) {
  if (!('open' in store) && !isOwnEtcd(store)) return store;
  const home = 'open' in store ? store : memoryHome(store);
  const ensemble = new Ensemble(home, world, await home.open(world));
  try {
    if (count !== undefined) await ensemble.resize(count, async () => undefined);
  } catch (error) {
    await ensemble.members.close();
    throw error;
  }
  return ensemble;
}

/** False for an etcd that others share. */
const isOwnEtcd = (store: Store): store is Etcd => 'contents' in store && !isSharedStore(store);

/** For componentstatuses. The API server itself tells of a single member. */
function healthOf({ planes }: ControlPlanes): ReadonlyMap<string, ComponentHealth> {
  const of = (isWell: boolean): ComponentHealth =>
    isWell ? { healthy: true, message: 'ok' } : { message: 'connection refused' };
  return new Map([
    ...(planes.length === 1 ? [] : planes).map((plane) => [`etcd-${plane.number}`, of(plane.isReachable)] as const),
    ['scheduler', of(planes.some((plane) => plane.runs('kube-scheduler')))],
    ['controller-manager', of(planes.some((plane) => plane.runs('kube-controller-manager')))],
  ]);
}
