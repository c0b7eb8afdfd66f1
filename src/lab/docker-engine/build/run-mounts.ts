import { ownValue } from '../../../base/index.ts';
import { type FileSystem, resolvePath, Volume } from '../../../nodes/containers/index.ts';
import type { OpenMount } from '../containers/container-mounts.ts';
import { refuse } from '../docker-error.ts';
import { filesOf, treeBytesMax } from '../files/file-tree.ts';
import type { Pause } from '../engine-options.ts';
import { digestOfFiles } from './copy-instruction.ts';
import { type Instruction, wordsOf } from './parse-dockerfile.ts';

/** The options of each --mount of a RUN, such as type and target. */
export function mountOptionsOf({ mounts }: Instruction, variables: ReadonlyMap<string, string>) {
  const shortNames = { src: 'source', dst: 'target', destination: 'target', readwrite: 'rw' };
  return mounts.map((text) => {
    const pairs = wordsOf(text, variables)
      .join(' ')
      .split(',')
      .map((pair) => pair.split('='));
    return new Map(pairs.map(([key = '', value = 'true']) => [ownValue(shortNames, key) ?? key, value]));
  });
}

/**
 * Makes what one --mount gives to its command. Nothing that is written there gets into the image. A cache begins empty
 * each time. Secrets and ssh are never there. `digest` changes with the mounted files.
 */
export async function planMount(
  options: ReadonlyMap<string, string>,
  from: FileSystem,
  workingFolder: string,
  pause: Pause,
): Promise<readonly (OpenMount & { readonly digest: string })[]> {
  const type = options.get('type') ?? 'bind';
  if (type === 'secret' || type === 'ssh')
    return options.get('required') === 'true' ? refuse(400, `the lab can't give a ${type} to a build`) : [];
  if (!['bind', 'cache', 'tmpfs'].includes(type)) refuse(400, `unsupported mount type "${type}"`);
  const containerPath = resolvePath(workingFolder, options.get('target') ?? refuse(400, '--mount needs a target'));
  if (containerPath === '/') refuse(400, `invalid mount target "/". Put a WORKDIR before it`);
  const mount = { containerPath, isBind: false, source: '', save: () => Promise.resolve() };
  if (type !== 'bind') {
    const volume = new Volume(undefined, { bytesMax: treeBytesMax });
    return [{ ...mount, readOnly: false, volume, digest: '' }];
  }
  const source = resolvePath('/', options.get('source') ?? '/');
  const { path, node } = from.find(source) ?? refuse(400, `failed to compute cache key: "${source}": not found`);
  const readOnly = options.get('rw') !== 'true';
  const volume = new Volume(from.rootVolume.root, { bytesMax: treeBytesMax });
  // A mount point keeps its node, so the volume must have its own copy before the first write. Any change makes one.
  if (!readOnly && node.kind !== 'device') filesOf(volume).setModified(path, node.modifiedAtMs);
  const part = path === '/' ? {} : { subPath: path.slice(1) };
  return [{ ...mount, ...part, readOnly, volume, digest: await digestOfFiles(from, [path], pause) }];
}
