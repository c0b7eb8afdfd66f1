import {
  type DockerContainer,
  type DockerEngine,
  type DockerImage,
  type DockerOverview,
  formatTime,
} from '../../kubernetes/api/index.ts';
import type { Certificates } from '../../control-plane/apiserver/http/index.ts';
import { type Disposable, DisposableStore, messageOf, lazyLoad } from '../../base/index.ts';
import { familiarName, type OwnImage, parseImageReference, spellingsOf } from '../../formats/index.ts';
import type { RuntimeOptions } from '../../nodes/containers/index.ts';
import { kernelRelease } from '../../linux/kernel/index.ts';
import { type Engine, type EngineOptions, loadEngine, openDoor } from '../docker-engine/index.ts';
import { openMachineFolder } from '../../platform/real/index.ts';
import type { Cluster } from './cluster.ts';
import { createDockerLists, type DockerLists, type LocalPort, type Shown } from '../controllers/index.ts';
import { networksOf, volumesOf } from './docker-attachments.ts';
import { folderCertificateRefusal } from './migrations/folder-certificates.ts';
import { PolledObjects } from './polled-objects.ts';
import type { ImageDigests, UserImages } from './stale-inputs.ts';

const apiVersion = 'lab.drydock.dev/v1alpha1';
/** What containers do within this time becomes one change of their reports. */
const reportDelayMs = 100;

export interface LabDockerOptions extends Omit<EngineOptions, 'sleep' | 'openFolder'> {
  /** The place of the world's disk on this machine. */
  readonly folder: string | undefined;
  readonly certificates: Certificates;
  /** Resolves when the cluster's API answers. */
  readonly cluster: Promise<Cluster>;
}

/** The lab's Docker, as far as the cluster knows it. */
export interface LabDocker
  extends Disposable,
    Required<Pick<RuntimeOptions, 'pushedImage' | 'loadedImage' | 'ownImages'>> {
  readonly lists: DockerLists;
  userImages(): UserImages;
  /** True if a running container has this IP address. */
  hasAddress(ip: string): Promise<boolean>;
  /** The container that publishes a port of the computer. It does not start the engine. */
  publishedPort(port: number): LocalPort | undefined;
  stopContainers(): Promise<void>;
}

/** Listens for Docker's clients. The engine starts at their first request, or at once if it has been used before. */
export async function startLabDocker(options: LabDockerOptions): Promise<LabDocker> {
  const { world, certificates } = options;
  const parts = new DisposableStore();
  let readOverview: (() => DockerOverview) | undefined;
  const overviews = parts.add(new PolledObjects(world.clock, () => (readOverview ? [readOverview()] : [])));
  const lists = createDockerLists(overviews);
  const { dockerengines: engines, dockercontainers: containers, dockerimages: images } = lists;
  let running: Engine | undefined;
  let reportTimer: Disposable | undefined;
  parts.add({ dispose: () => reportTimer?.dispose() });
  const onObservation = (): void => {
    overviews.refreshSoon();
    reportTimer ??= world.clock.schedule(reportDelayMs, () => {
      reportTimer = undefined;
      if (running !== undefined) containers.set(containersOf(running));
    });
  };
  const open = async () => {
    const { clock, removeImage, retryImages } = await options.cluster;
    const opened = await loadEngine({
      ...options,
      onObservation,
      onFailedBuild: (failedBuild) => engines.set([{ object: { ...object, ...(failedBuild && { failedBuild }) } }]),
      onBuildRemoved: removeImage,
      onImageLoaded: retryImages,
      openFolder: openMachineFolder,
      sleep: (delayMs) => clock.sleep(delayMs),
    });
    containers.set(containersOf(opened));
    images.set(imagesOf(opened));
    lists.dockervolumes.set(volumesOf(opened));
    lists.dockernetworks.set(networksOf(opened));
    readOverview = createOverviewReader(opened, () => overviews.refreshSoon());
    overviews.refreshSoon();
    opened.onEvent(({ Type }) => {
      overviews.refreshSoon();
      if (Type === 'image') return images.set(imagesOf(opened));
      if (Type === 'volume') lists.dockervolumes.set(volumesOf(opened));
      if (Type === 'network') lists.dockernetworks.set(networksOf(opened));
      containers.set(containersOf(opened));
    });
    running = opened;
    return opened;
  };
  let opening: Promise<Engine> | undefined;
  const engine = lazyLoad(() => (opening = open()));
  const ifOpen = async () => opening && engine().catch(() => undefined);
  const wasUsed = (await world.disk.list('')).includes('blobs');
  const loading = wasUsed ? engine().catch((error: unknown) => options.log(messageOf(error))) : undefined;
  const { host, socket } = parts.add(
    await openDoor({
      authorityPem: certificates.authority.certificatePem,
      server: certificates.server,
      folder: options.folder,
      admit: (groups) => groups.includes('system:masters') && folderCertificateRefusal(groups) === undefined,
      log: options.log,
      engine,
    }),
  );
  const object: DockerEngine = {
    apiVersion,
    kind: 'DockerEngine',
    metadata: {
      name: 'local',
      uid: world.random.uuid(),
      resourceVersion: '',
      creationTimestamp: formatTime(world.clock.nowMs()),
    },
    status: { host, ...(socket === undefined ? {} : { socket }), kernel: kernelRelease },
  };
  engines.set([{ object: wasUsed ? { ...object, status: { ...object.status, loading: true } } : object }]);
  void loading?.then(() => engines.set([{ object }]));
  return {
    lists,
    userImages: () => (running === undefined ? new Map() : userImagesOf(running)),
    pushedImage: async (reference) => (await ifOpen())?.hub.forNode(reference),
    ownImages: async () => (running === undefined ? [] : ownImagesOf(running)),
    hasAddress: async (ip) => (await ifOpen())?.bridges.hasAddress(ip) === true,
    publishedPort: (port) => running && publishedPortOf(running, port),
    async loadedImage({ name }) {
      const opened = await ifOpen();
      const image = opened?.images.findOnNodes(name);
      if (opened === undefined || image === undefined) return undefined;
      // An unchanged image of the catalog behaves as if the node had pulled it.
      return { ...(await opened.hub.toNodeImage(image)), ...(image.isOfLab && { isPushed: false }) };
    },
    stopContainers: async () => (await opening?.catch(() => undefined))?.containers.close(),
    dispose: () => parts.dispose(),
  };
}

function createOverviewReader(engine: Engine, onChange: () => void): () => DockerOverview {
  const read = engine.createOverview(onChange);
  const creationTimestamp = formatTime(engine.around.world.clock.nowMs());
  const metadata = { name: 'local', uid: 'docker-overview', resourceVersion: '', creationTimestamp };
  return () => ({ apiVersion, kind: 'DockerOverview', metadata, status: read() });
}

function userImagesOf({ images, hub }: Engine): UserImages {
  const found = new Map<string, ImageDigests>();
  const note = (name: string, digests: ImageDigests) => found.set(name, { ...found.get(name), ...digests });
  for (const [name, { manifest }] of hub.pushed)
    for (const spelling of spellingsOf(name)) note(spelling, { pushed: manifest.digest });
  for (const { names, namesOnNodes = [], manifest, isOfLab } of images.byId.values()) {
    if (isOfLab) continue;
    for (const name of names) note(name, { built: manifest.digest });
    for (const name of namesOnNodes) note(name, { loaded: manifest.digest });
  }
  return found;
}

/** The places from which a node can run an image come first. */
async function ownImagesOf({ images, hub }: Engine): Promise<readonly OwnImage[]> {
  const local = [...images.byId.values()];
  const own = [...hub.pushed.keys()].map((name): OwnImage => ({ name, place: 'in the registry' }));
  for (const name of local.flatMap(({ namesOnNodes = [] }) => namesOnNodes)) own.push({ name, place: 'on the nodes' });
  for (const name of local.flatMap(({ names }) => names))
    if (!(await hub.has(name))) own.push({ name, place: 'only in Docker' });
  return own;
}

function publishedPortOf({ containers, bridges }: Engine, port: number): LocalPort | undefined {
  for (const { id, record, ports } of containers.all)
    for (const { hostPort, containerPort } of ports)
      if (hostPort === port)
        return { container: record.name, port: containerPort, dial: () => bridges.dial(id, containerPort) };
  return undefined;
}

function containersOf({ containers, reports }: Engine): readonly Shown[] {
  const reportsById = reports();
  return containers.all.map((container) => {
    const { id, name, config, state, exitCode, createdMs } = container.record;
    const object: DockerContainer = {
      apiVersion,
      kind: 'DockerContainer',
      metadata: { name, uid: id, labels: config.Labels, resourceVersion: '', creationTimestamp: formatTime(createdMs) },
      status: {
        image: config.Image,
        command: [...(config.Entrypoint ?? []), ...(config.Cmd ?? [])].join(' '),
        state,
        ...(state === 'exited' || state === 'restarting' ? { exitCode } : {}),
        ports: container.ports.map(({ hostPort, containerPort }) => `${hostPort}:${containerPort}`),
      },
      report: reportsById.get(id),
    };
    return { object, remove: () => containers.remove(container, { force: true, volumes: true }) };
  });
}

function imagesOf({ images, hub, collectGarbage }: Engine): readonly Shown[] {
  const objectOf = (
    place: DockerImage['status']['place'],
    longName: string,
    digest: string,
    created: string,
    origin: 'catalog' | 'user',
  ): DockerImage => {
    const [image, id] = [familiarName(longName), digest.replace('sha256:', '').slice(0, 12)];
    const name = `${place}:${image.replaceAll('/', '~')}`;
    const labels = { place, origin, name: parseImageReference(longName).repository.split('/').at(-1) ?? '' };
    const metadata = {
      name,
      uid: `${name}@${id}`,
      labels,
      resourceVersion: '',
      creationTimestamp: formatTime(Date.parse(created) || 0),
    };
    return { apiVersion, kind: 'DockerImage', metadata, status: { image, id, place } };
  };
  return [
    ...[...images.byId.values()].flatMap(({ id, names, created, isOfLab }) =>
      names.map((name) => ({
        object: objectOf('machine', name, id, created, isOfLab ? 'catalog' : 'user'),
        remove: () => images.removeWithEarlierBuilds(name).finally(collectGarbage),
      })),
    ),
    ...[...hub.pushed].map(([name, { id, created }]) => ({
      object: objectOf('registry', name, id, created, 'user'),
      remove: () => hub.remove(name).finally(collectGarbage),
    })),
  ];
}
