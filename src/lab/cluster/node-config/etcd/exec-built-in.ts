import { catalog, createRegistry, programs } from '../../../../images/index.ts';
import { newStatusError } from '../../../../kubernetes/api/index.ts';
import {
  deviceMount,
  FileSystem,
  type MountPoint,
  PodKernel,
  profiles,
  rootUser,
  System,
  unlessFileError,
  Volume,
} from '../../../../linux/kernel/index.ts';
import { type ExecStreams, type RuntimeAccess, runWithStreams } from '../../../../nodes/containers/index.ts';
import { componentManifest } from '../../component-manifests.ts';
import type { ConfiguredNode } from '../types.ts';

/** The node on which the built-in etcd is shown. */
export interface ExecPlace {
  readonly node: ConfiguredNode;
  readonly runtime: RuntimeAccess;
}

const { containers, volumes } = componentManifest('etcd', 1).spec;
const hostPaths = volumes.map(({ hostPath }) => hostPath.path);
const image = createRegistry(catalog).resolve(containers[0].image);
/** What commands have written outside of the mounts. It lasts until the node boots again. */
const layers = new WeakMap<RuntimeAccess, Volume>();

/**
 * `kubectl exec` into the built-in etcd, which has no container: runs the command with the image and the mounts of the
 * default manifest. Resolves with the exit code.
 */
export async function execInBuiltInEtcd(
  { node, runtime }: ExecPlace,
  command: readonly string[],
  io: ExecStreams,
): Promise<number> {
  const failure = (reason: string) =>
    newStatusError(500, 'InternalError', `Internal error occurred: error executing command in container: ${reason}`);
  const { shells, shellsMax } = runtime.processes;
  if (shells.size >= shellsMax) throw failure(`a node takes at most ${shellsMax} sessions`);
  const system = createSystem(node, runtime);
  const environment = new Map(Object.entries({ ...image.config.environment, HOSTNAME: node.name, HOME: '/root' }));
  shells.add(system);
  try {
    const found = system.findExecutable(command, environment.get('PATH'), '/');
    if ('error' in found) throw failure(`exec: "${command[0]}": executable file not found in $PATH`);
    return await runWithStreams(system, found.program, { args: found.args, environment, workingFolder: '/' }, io);
  } finally {
    shells.delete(system);
    runtime.cni.remove(system.spec.id);
    await node.disk.volume.sync?.();
  }
}

function createSystem(node: ConfiguredNode, runtime: RuntimeAccess): System {
  const layer = layers.get(runtime) ?? newLayer();
  layers.set(runtime, layer);
  const mounts = new Map<string, MountPoint>([['/dev', deviceMount]]);
  for (const path of hostPaths) {
    const found = unlessFileError(() => node.files.find(path));
    if (found === undefined) continue;
    mounts.set(path, { ...found, source: '/dev/vda1' });
  }
  const id = runtime.host.random.uuid();
  const identity = { namespace: 'kube-system', name: `etcd-${node.name}`, uid: id, sandboxId: id, labels: {} };
  const network = { hostname: node.name, hostNetwork: true, dnsSearches: [], hostAliases: [] };
  // All users share the layer, so a file there must not be able to name an interpreter of the computer.
  const get = (name: string) => (name.startsWith('etcd') ? runtime.host.programs : programs).get(name);
  return new System(
    { ...runtime.host, programs: { get } },
    {
      id,
      profile: profiles.container,
      kernel: new PodKernel(network),
      network: runtime.cni.add({ ...identity, ...network }),
      user: rootUser,
      coresMax: runtime.host.machine().cpus,
      imageRoot: image.root,
      makeFiles: (system) => new FileSystem(layer, mounts, () => system.nowMs()),
    },
  );
}

function newLayer(): Volume {
  const layer = new Volume(image.root);
  for (const path of hostPaths) new FileSystem(layer).makeFolders(path);
  return layer;
}
