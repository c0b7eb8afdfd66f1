import { decodeText, ownValue, serverText } from '../../../base/index.ts';
import { type Instruction, wordsOf } from '../../../formats/index.ts';
import { baseName, type FileSystem, resolvePath, Volume } from '../../../linux/kernel/index.ts';
import type { OpenMount } from '../containers/container-mounts.ts';
import { refuse } from '../docker-error.ts';
import { filesOf, treeBytesMax } from '../files/file-tree.ts';
import type { Pause } from '../engine-options.ts';
import { digestOfFiles } from './copy-instruction.ts';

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
 * each time. An ssh agent is never there. `digest` changes with the mounted files.
 */
export async function planMount(
  options: ReadonlyMap<string, string>,
  from: FileSystem,
  workingFolder: string,
  pause: Pause,
): Promise<readonly (OpenMount & { readonly digest: string })[]> {
  const type = options.get('type') ?? 'bind';
  if (type === 'ssh')
    return options.get('required') === 'true'
      ? refuse(400, serverText("the lab can't give an ssh agent to a build"))
      : [];
  if (!['bind', 'cache', 'tmpfs'].includes(type)) refuse(400, `unsupported mount type "${type}"`);
  const containerPath = resolvePath(workingFolder, options.get('target') ?? refuse(400, '--mount needs a target'));
  if (containerPath === '/') refuse(400, serverText('invalid mount target "/". Put a WORKDIR before it'));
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

/** What a --mount of a secret gives to its command. As in BuildKit, the content does not count for the cache. */
export function planSecret(
  options: ReadonlyMap<string, string>,
  secrets: ReadonlyMap<string, Uint8Array>,
  workingFolder: string,
): { readonly mounts: readonly OpenMount[]; readonly variables: readonly string[] } {
  const id = options.get('id') ?? options.get('source') ?? baseName(options.get('target') ?? '');
  const bytes = secrets.get(id);
  if (bytes === undefined)
    return options.get('required') === 'true' ? refuse(400, `secret ${id}: not found`) : { mounts: [], variables: [] };
  const variables = options.has('env') ? [`${options.get('env')}=${decodeText(bytes)}`] : [];
  if (options.has('env') && !options.has('target')) return { mounts: [], variables };
  const volume = new Volume();
  const files = filesOf(volume);
  files.writeFile('/secret', bytes, Number.parseInt(options.get('mode') ?? '', 8) || 0o400);
  files.changeOwner('/secret', Number(options.get('uid')) || 0, Number(options.get('gid')) || 0);
  const containerPath = resolvePath(workingFolder, options.get('target') ?? `/run/secrets/${baseName(id)}`);
  const mount = { containerPath, isBind: false, source: '', save: () => Promise.resolve() };
  return { mounts: [{ ...mount, readOnly: true, volume, subPath: 'secret' }], variables };
}
