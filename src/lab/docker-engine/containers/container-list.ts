import { checkCapabilities } from './container-privileges.ts';
import { messageOf, serverText, valueChangesMax } from '../../../base/index.ts';
import { shortId } from '../../../formats/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import { byIdPrefix, checkName, newId, newName } from '../identifiers.ts';
import type { LocalImage } from '../images/local-images.ts';
import type { KeptMap } from '../kept-map.ts';
import { anonymousLabel } from '../named-volumes.ts';
import { commandOf, type CreateRequest, withImageDefaults } from '../run-config.ts';
import { mountsOf } from './container-mounts.ts';
import type { ContainerRecord } from './container-record.ts';
import { DockerContainer } from './docker-container.ts';
import { wantedPorts } from './published-ports.ts';

/** As many as a node has pods. */
const containersMax = 110;
/** How long a container may take to end when the lab stops. */
const closingGraceMs = 700;

/** All containers of the engine. */
export class ContainerList {
  readonly records: KeptMap<ContainerRecord>;
  isClosing = false;
  private readonly byId = new Map<string, DockerContainer>();
  private readonly engine: () => Engine;

  constructor(engine: () => Engine, records: KeptMap<ContainerRecord>) {
    this.engine = engine;
    this.records = records;
  }

  /** The newest first. */
  get all(): readonly DockerContainer[] {
    return [...this.byId.values()].reverse();
  }

  /**
   * Takes over the containers of the last start. Those with a restart policy run again. So do those that ended with
   * the lab, because a reload of the editor would not stop real Docker's.
   */
  async resume(): Promise<void> {
    const { around, bridges } = this.engine();
    for (const record of this.records.values()) {
      const container = new DockerContainer(this.engine(), record);
      this.byId.set(record.id, container);
      if (container.isRunning)
        Object.assign(record, { state: 'exited', exitCode: 255, finishedMs: around.world.clock.nowMs() });
    }
    const report = ({ record }: DockerContainer, error: unknown) =>
      around.log(`docker: ${record.name}: ${messageOf(error)}`);
    for (const container of this.all) await container.loadLog().catch((error: unknown) => report(container, error));
    const resumed: DockerContainer[] = [];
    // In their earlier order, so that they get the same addresses.
    for (const container of [...this.byId.values()].sort((a, b) => a.record.startedMs - b.record.startedMs)) {
      const { record } = container;
      const { Name } = record.host.RestartPolicy;
      if (record.state === 'created') continue;
      if (record.host.AutoRemove && !record.startsWithLab)
        this.remove(container, { force: false, volumes: true }).catch((error: unknown) => report(container, error));
      else if (record.startsWithLab || Name === 'always' || (Name === 'unless-stopped' && !record.isStopped))
        resumed.push(container);
    }
    // All get their names before the first one runs: nginx ends if it can't resolve a name at its start.
    for (const container of resumed)
      if (Object.keys(container.record.networks).every((name) => bridges.find(name))) container.joinNetworks();
    for (const container of resumed)
      await container.start({ waitsForPorts: true }).catch((error: unknown) => report(container, error));
  }

  /** Finds a container by its name or the beginning of its id. */
  get(text: string): DockerContainer {
    return (
      this.named(text.replace(/^\//, '')) ?? byIdPrefix(this.byId, text) ?? refuse(404, `No such container: ${text}`)
    );
  }

  withVolume(name: string): readonly DockerContainer[] {
    return this.all.filter(({ record }) => record.mounts.some(({ Source }) => Source === name));
  }

  /** Throws DockerError if a container can't get this name. */
  checkNewName(name: string): void {
    checkName('container', name);
    const other = this.named(name);
    if (other !== undefined)
      refuse(
        409,
        `Conflict. The container name "/${name}" is already in use by container "${other.id}". You have to remove (or rename) that container to be able to reuse that name.`,
      );
  }

  async create(wantedName: string, request: CreateRequest, image: LocalImage): Promise<DockerContainer> {
    const { around, volumes } = this.engine();
    const id = newId(around.world.random);
    const name = wantedName || newName(around.world.random, (other) => this.named(other) !== undefined);
    const whole = withImageDefaults({ ...request, Hostname: request.Hostname || shortId(id) }, image.config);
    const { HostConfig: host, NetworkingConfig: _, DrydockValueChanges: changes, ...config } = whole;
    const checkRoom = () => {
      this.checkNewName(name);
      if (this.byId.size >= containersMax)
        refuse(507, serverText('the lab keeps {0} containers. Make room with: docker container prune', containersMax));
    };
    checkRoom();
    checkRequest(whole);
    const networks = this.networksOf(whole);
    const shared = host.VolumesFrom.map((text) => text.split(':')).flatMap(([other = '', mode]) =>
      this.get(other).record.mounts.map((mount) => ({ ...mount, ReadOnly: mount.ReadOnly || mode === 'ro' })),
    );
    const wanted = mountsOf(whole, shared);
    const mounts = await Promise.all(
      wanted.map(async (mount) =>
        mount.Type === 'volume' ? { ...mount, Source: (await volumes.ensure(mount.Source, {})).Name } : mount,
      ),
    );
    checkRoom(); // another request may have come in between
    const record: ContainerRecord = {
      ...{ id, name, config, host, mounts, networks },
      ...(changes.length > 0 && { changes: changes.slice(0, valueChangesMax) }),
      createdMs: around.world.clock.nowMs(),
      imageId: image.id,
      isStrict: true,
      state: 'created',
      startedMs: 0,
      finishedMs: 0,
      exitCode: 0,
      isOutOfMemory: false,
      restartCount: 0,
      isStopped: false,
    };
    const container = new DockerContainer(this.engine(), record);
    this.byId.set(id, container);
    this.records.set(id, record);
    await container.changed('create');
    return container;
  }

  /** Removes a container. `volumes`: also its volumes that have no name of their own. */
  async remove(container: DockerContainer, how: { readonly force: boolean; readonly volumes: boolean }): Promise<void> {
    const { volumes } = this.engine();
    const { id, record } = container;
    if (how.force) await container.stop(0);
    await container.inTurn(async () => {
      if (container.isRunning)
        refuse(
          409,
          `cannot remove container "${record.name}": container is ${record.state}: stop the container before removing or force remove`,
        );
      if (!this.byId.delete(id)) return;
      this.records.delete(id);
      for (const volume of how.volumes ? record.mounts.flatMap(({ Source }) => volumes.byName.get(Source) ?? []) : [])
        if (anonymousLabel in volume.Labels && this.withVolume(volume.Name).length === 0) await volumes.remove(volume);
      await container.removeFiles();
      await container.changed('destroy');
    });
  }

  /** Ends all containers, and keeps their files. Rejects if some can't be saved. */
  async close(): Promise<void> {
    this.isClosing = true;
    await Promise.all(this.all.map(({ inTurn }) => inTurn(() => Promise.resolve()))); // some may be starting
    await Promise.all(this.all.filter(({ isRunning }) => isRunning).map((container) => container.stop(closingGraceMs)));
    const { saveRetries, volumes } = this.engine();
    for (const [save, description] of volumes.lastSaves()) saveRetries.add(save, description);
    await saveRetries.close();
  }

  private named(name: string): DockerContainer | undefined {
    return this.all.find(({ record }) => record.name === name);
  }

  private networksOf({ HostConfig, NetworkingConfig }: CreateRequest): ContainerRecord['networks'] {
    const wanted = { [HostConfig.NetworkMode || 'default']: { Aliases: [] }, ...NetworkingConfig.EndpointsConfig };
    return Object.fromEntries(
      Object.entries(wanted).map(([name, { Aliases }]) => [this.engine().bridges.get(name).Name, Aliases]),
    );
  }
}

function checkRequest(request: CreateRequest): void {
  const { HostConfig: host, WorkingDir } = request;
  const policy = host.RestartPolicy.Name || 'no';
  if (commandOf(request).length === 0) refuse(400, 'no command specified');
  if (!/^(\/|$)/.test(WorkingDir))
    refuse(400, `the working directory '${WorkingDir}' is invalid, it needs to be an absolute path`);
  if (!['no', 'always', 'on-failure', 'unless-stopped'].includes(policy))
    refuse(
      400,
      `invalid restart policy: unknown policy '${policy}'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'`,
    );
  if (host.AutoRemove && policy !== 'no') refuse(400, "can't create 'AutoRemove' container with restart policy");
  if (/^(host$|container:)/.test(host.NetworkMode))
    refuse(
      400,
      serverText(
        'the lab does not have --network {0}. Publish a port with -p, or use docker network create',
        host.NetworkMode,
      ),
    );
  checkCapabilities(host);
  wantedPorts({ config: request, host });
}
