import { messageOf, serverText } from '../../../base/index.ts';
import { type FolderNode, type Mount, resolvePath, Volume } from '../../../linux/kernel/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import { createBindVolume } from '../files/bind-volume.ts';
import { changesOf, copyOf, filesOf, putNode } from '../files/file-tree.ts';
import type { KeptTree } from '../files/kept-tree.ts';
import { withRunnableScripts } from '../migrations/runnable-scripts.ts';
import type { CreateRequest } from '../run-config.ts';

const mountsMax = 32;
const bindOption = /^(|ro|rw|z|Z|nocopy|cached|consistent|delegated|r?(private|shared|slave))$/;

/** Type is bind, volume or tmpfs. Source is a path of the machine or the name of a volume. */
export type MountSpec = CreateRequest['HostConfig']['Mounts'][number];

/** A mount of a running container. */
export interface OpenMount extends Mount, KeptTree {
  readonly volume: Volume;
  readonly isBind: boolean;
  readonly source: string;
}

/** All mounts that a request asks for, outer ones first. `shared` are those of --volumes-from. */
export function mountsOf({ HostConfig, Volumes }: CreateRequest, shared: readonly MountSpec[]): readonly MountSpec[] {
  const empty = (Type: string) => (Target: string) => ({ Type, Source: '', Target, ReadOnly: false });
  const byTarget = new Map<string, MountSpec>();
  const given = [
    ...Object.entries(HostConfig.Tmpfs).map(([target, options]) => ({
      ...empty('tmpfs')(target),
      ReadOnly: options.split(',').includes('ro'),
    })),
    // Docker's client sends an option that is written twice only once.
    ...[...new Set(HostConfig.Binds)].map(parseBind),
    ...HostConfig.Mounts,
  ];
  const givenTargets = new Set<string>();
  for (const mount of [...Object.keys(Volumes).map(empty('volume')), ...shared, ...given]) {
    const wrong = (words: string) => refuse(400, `invalid mount config for type "${mount.Type}": ${words}`);
    const Target = resolvePath('/', mount.Target);
    if (!['bind', 'volume', 'tmpfs'].includes(mount.Type)) wrong('mount type unknown');
    if (!mount.Target.startsWith('/')) wrong(`invalid mount path: '${mount.Target}' mount path must be absolute`);
    if (Target === '/') wrong("invalid specification: destination can't be '/'");
    if (givenTargets.has(Target)) refuse(400, `Duplicate mount point: ${Target}`);
    if (given.includes(mount)) givenTargets.add(Target);
    byTarget.set(Target, { ...mount, Target });
  }
  if (byTarget.size > mountsMax)
    refuse(400, serverText('a container may have at most {0} mounts in the lab', mountsMax));
  return [...byTarget.values()].sort((a, b) => a.Target.length - b.Target.length);
}

/** Reads source:target[:options]. The source may begin with a drive, as in C:\site. */
function parseBind(bind: string): MountSpec {
  const [, Source = '', Target = '', options = ''] =
    /^((?:[a-z]:[\\/])?[^:]+):(\/[^:]*)(?::([\w,]+))?$/i.exec(bind) ??
    refuse(400, `invalid volume specification: '${bind}'`);
  // A misspelled `ro` must not leave the user's folder writable.
  if (!options.split(',').every((option) => bindOption.test(option))) refuse(400, `invalid mode: ${options}`);
  return {
    Type: /[\\/]/.test(Source) ? 'bind' : 'volume',
    Source,
    Target,
    ReadOnly: options.split(',').includes('ro'),
  };
}

/**
 * Opens a mount. An empty volume gets what the image has at its place. `isStrict` is that of the container's record.
 */
export async function openMount(
  { around, volumes, openBindAttributes }: Engine,
  spec: MountSpec,
  image: FolderNode,
  isStrict: boolean,
): Promise<OpenMount> {
  const mount = {
    containerPath: spec.Target,
    readOnly: spec.ReadOnly,
    isBind: spec.Type === 'bind',
    source: spec.Source,
  };
  if (spec.Type === 'tmpfs') return { ...mount, volume: new Volume(), save: () => Promise.resolve() };
  if (mount.isBind)
    try {
      const [given, attributes] = await Promise.all([around.openFolder(spec.Source), openBindAttributes()]);
      const volume = createBindVolume(isStrict ? given : withRunnableScripts(given), attributes);
      volume.reserveRoom = (bytes) => bytes < 0 || around.world.disk.reserve.hasRoomIn(spec.Source, given, bytes);
      const part = given.onlyFile === undefined ? {} : { subPath: given.onlyFile };
      return { ...mount, ...part, volume, save: attributes.save };
    } catch (error) {
      return refuse(400, `error while mounting '${spec.Source}': ${messageOf(error)}`);
    }
  const tree = await volumes.open(spec.Source);
  const hidden = copyOf(image).find(spec.Target)?.node;
  if (tree.volume.root.entries.size === 0 && hidden?.kind === 'folder')
    for (const { path, node } of changesOf(hidden))
      if (node) await putNode(filesOf(tree.volume), `/${path}`, node, around.pause);
  return { ...mount, ...tree };
}
