import { findAddOnProgram } from '../../add-ons/index.ts';
import { Emitter, lazyLoad, type Listen } from '../../base/index.ts';
import type { DockerOverview, DockerReport, FailedBuild } from '../../kubernetes/api/index.ts';
import { createRuntime, type ImageStore } from '../../nodes/containers/index.ts';
import { createRegistry } from '../../images/index.ts';
import { ComputerPorts } from '../../platform/index.ts';
import { Bridges, predefined } from './bridge-networks.ts';
import { StepCache } from './build/step-cache.ts';
import { ContainerList } from './containers/container-list.ts';
import { reportContainers } from './containers/container-report.ts';
import { type BindAttributes, openBindAttributes } from './files/bind-attributes.ts';
import { openBlobs } from './files/blobs.ts';
import { SaveRetries } from './files/save-retries.ts';
import { Hub } from './images/hub-registry.ts';
import { LocalImages } from './images/local-images.ts';
import { RunBuilds } from './images/run-builds.ts';
import { blobsOf, ImageFormat } from './images/oci-image.ts';
import { migrateEngineFolder } from './migrations/migrate.ts';
import { NamedVolumes } from './named-volumes.ts';
import { createOverview } from './overview/overview.ts';
import { findTables } from './tables.ts';
import { createPause, type EngineOptions, type Surroundings } from './engine-options.ts';

/** The machine that containers see. */
export const engineMachine = { cpus: 4, memoryBytes: 8 * 1024 ** 3 };
/** How many events `docker events --since` can show. */
const eventsMax = 256;

export interface EngineEvent {
  readonly Type: string;
  readonly Action: string;
  readonly Actor: { readonly ID: string; readonly Attributes: Readonly<Record<string, string>> };
  readonly timeMs: number;
}

/** Docker on the learner's machine, and the lab's registry. */
export interface Engine {
  readonly around: Surroundings;
  readonly format: ImageFormat;
  readonly hub: Hub;
  readonly images: LocalImages;
  readonly runBuilds: RunBuilds;
  readonly stepCache: StepCache | undefined;
  readonly containers: ContainerList;
  readonly volumes: NamedVolumes;
  readonly bridges: Bridges;
  readonly saveRetries: SaveRetries;
  readonly runtime: ReturnType<typeof createRuntime>;
  /** What the runtime takes for the image of each running container. */
  readonly taskImages: ImageStore;
  readonly pastEvents: readonly EngineEvent[];
  readonly onEvent: Listen<EngineEvent>;
  /** Change it with `setFailedBuild`. */
  failedBuild?: FailedBuild | undefined;
  /** Reads its file at the first call. */
  openBindAttributes(): Promise<BindAttributes>;
  /** What Why? reads of each container, by its id. */
  reports(): ReadonlyMap<string, DockerReport>;
  /** Returns a function that tells what the graph draws. `onChange` is called when that has more to tell. */
  createOverview(onChange: () => void): () => DockerOverview['status'];
  /** Removes the blobs that no image needs. */
  collectGarbage(): Promise<void>;
}

/** Opens the engine's folder. Rejects if one of its tables is damaged or lost. */
export async function openEngine(options: EngineOptions): Promise<Engine> {
  const { world } = options;
  const events = new Emitter<EngineEvent>();
  const pastEvents: EngineEvent[] = [];
  const around: Surroundings = {
    ...options,
    pause: createPause(world),
    computerPorts: options.computerPorts ?? new ComputerPorts(world),
    tell(Type, Action, ID, Attributes = {}) {
      const event = { Type, Action, Actor: { ID, Attributes }, timeMs: world.clock.nowMs() };
      if (pastEvents.push(event) > eventsMax) pastEvents.shift();
      events.fire(event);
    },
  };
  const format = new ImageFormat(await openBlobs(around), around.pause);
  await migrateEngineFolder(around, format.blobs);
  const tables = await findTables(options, format.blobs);
  const hub = new Hub(around, format, await tables.open('registry.json'));
  const containers = new ContainerList(() => engine, await tables.open('containers.json'));
  const images = new LocalImages(around, await tables.open('images.json'), (id) =>
    containers.all.filter(({ record }) => record.imageId === id),
  );
  const bridges = new Bridges(around, await tables.open('networks.json'));
  const taskImages: ImageStore = new Map();
  const usedBlobs = () => new Set([...images.byId.values(), ...hub.pushed.values()].flatMap(blobsOf));
  const engine: Engine = {
    ...{ around, format, hub, images, containers, bridges, taskImages, pastEvents },
    runBuilds: new RunBuilds(() => engine),
    stepCache: options.buildCache && new StepCache(options.buildCache, format.blobs, around.pause),
    volumes: new NamedVolumes(around, await tables.open('volumes.json')),
    saveRetries: new SaveRetries(world.clock, world.disk.reserve.createReservation()),
    runtime: createRuntime({
      world,
      cni: bridges,
      nodeName: 'docker',
      machine: engineMachine,
      registry: createRegistry({ families: [], images: [] }), // the engine pulls by itself
      images: taskImages,
      options: options.runtime,
      addOnProgram: (name) => findAddOnProgram(name),
    }),
    onEvent: events.event,
    openBindAttributes: lazyLoad(() => openBindAttributes(around)),
    reports: () => reportContainers(engine),
    createOverview: (onChange) => createOverview(engine, onChange),
    collectGarbage: () => tables.collectGarbage(usedBlobs),
  };
  await tables.createAbsent(usedBlobs());
  const missing = [...predefined].filter(([name]) => bridges.find(name)?.Name !== name);
  await Promise.all(missing.map(([name, driver]) => bridges.create(name, {}, driver)));
  await engine.collectGarbage();
  await containers.resume();
  return engine;
}
