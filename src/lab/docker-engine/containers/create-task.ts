import { type DisposableStore, encodeText, strictInitIn, toDisposable } from '../../../base/index.ts';
import type { Container, ContainerConfig } from '../../../nodes/containers/index.ts';
import type { AccessLog } from '../../../nodes/kubelet/index.ts';
import { type FolderNode, Volume } from '../../../linux/kernel/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import { filesOf } from '../files/file-tree.ts';
import { toImageConfig } from '../run-config.ts';
import { privilegesOf } from './container-privileges.ts';
import type { ContainerRecord } from './container-record.ts';

/**
 * Makes one run of a container in the runtime that pods use too, but does not start it. Disposing `running` removes it.
 * The container must have joined its networks.
 */
export async function createTask(
  engine: Engine,
  record: ContainerRecord,
  {
    root,
    mounts,
    access,
    ...own
  }: Pick<ContainerConfig, 'mounts' | 'layer' | 'onOutput' | 'isBuildStep'> & {
    readonly root: FolderNode;
    readonly access: AccessLog;
  },
  running: DisposableStore,
): Promise<Container> {
  const { runtime, containerOf } = engine.runtime;
  const { id, config, host } = record;
  const hostAliases = hostsOf(engine, record);
  const hosts = new Volume();
  const lines = hostAliases.map(({ ip, hostnames }) => `${ip}\t${hostnames.join(' ')}\n`);
  filesOf(hosts).writeFile('/hosts', encodeText(lines.join('')));
  const sandbox = await runtime.runPodSandbox({
    namespace: '',
    name: id,
    uid: id,
    hostname: config.Hostname,
    hostNetwork: false,
    labels: {},
    dnsSearches: [],
    hostAliases,
    portMappings: [],
  });
  running.add(toDisposable(() => void runtime.removePodSandbox(sandbox.id)));
  const stored = engine.images.byId.get(record.imageId);
  const observer = own.isBuildStep ? undefined : access;
  if (observer && stored) observer.builtFiles = engine.format.builtFilesOf(stored, root);
  const image = { config: toImageConfig(config), root, digest: record.imageId, sizeBytes: 0 };
  engine.taskImages.set(id, { image, isPlaceholder: false, state: { id: record.imageId, tags: [], sizeBytes: 0 } });
  running.add(toDisposable(() => engine.taskImages.delete(id)));
  return containerOf(
    await runtime.createContainer(sandbox.id, {
      ...own,
      observer,
      name: record.name,
      attempt: record.restartCount,
      image: id,
      environment: {},
      mounts: [{ containerPath: '/etc/hosts', readOnly: false, volume: hosts, subPath: 'hosts' }, ...mounts],
      stdin: config.OpenStdin,
      stdinOnce: config.StdinOnce && !config.Tty,
      tty: config.Tty,
      terminationMessagePath: '/dev/termination-log',
      readOnlyRootFilesystem: host.ReadonlyRootfs,
      privileges: privilegesOf(host),
      // Under an init program, the container's own program is not PID 1.
      ...(host.Init === true ? { strictInit: false } : strictInitIn(config.Labels)),
      isLenient: record.isStrict !== true,
      owner: { createdMs: record.createdMs },
      ...(host.Memory > 0 ? { memoryLimitBytes: host.Memory } : {}),
      cpuLimitCores: Math.max(0, host.NanoCpus) / 1e9,
    }),
  );
}

/** The lines of /etc/hosts, with those of --add-host and --link. */
function hostsOf({ bridges, containers }: Engine, { id, config, host }: ContainerRecord) {
  const line = (ip: string, ...hostnames: string[]) => ({ ip, hostnames });
  const linked = (name: string) =>
    bridges.ipOf(containers.get(name).id) ?? refuse(409, `Cannot link to a non running container: /${name}`);
  return [
    line('127.0.0.1', 'localhost'),
    ...host.ExtraHosts.map((text) => text.split(/[:=]/)).map(([name = '', ip = '']) => line(ip, name)),
    ...host.Links.map((text) => text.split(':')).map(([name = '', ...alias]) => line(linked(name), ...alias, name)),
    line(bridges.ipOf(id) ?? '127.0.0.1', config.Hostname),
  ];
}
