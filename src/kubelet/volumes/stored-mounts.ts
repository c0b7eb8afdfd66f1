import { type Mount, resolvePath } from '../../containers/index.ts';
import type { StoredVolume } from './stored-volumes.ts';

const logFolders = ['pods', 'containers'];

/** The runtime's mounts for a stored volume. Where it covers the node's log folders, they show the containers' logs. */
export function storedMounts(
  stored: StoredVolume,
  containerPath: string,
  subPath: string,
  readOnly: boolean,
): readonly Mount[] {
  const path = resolvePath(stored.path, subPath);
  const own = { containerPath, readOnly, volume: stored.disk.volume, source: stored.source, subPath: path };
  if (!stored.isOfNode) return [own];
  const logs = (at: string, folder: string): Mount => ({
    containerPath: at,
    readOnly: true,
    isNodeLogs: true,
    subPath: folder,
  });
  if (logFolders.some((name) => `${path}/`.startsWith(`/var/log/${name}/`)))
    return [logs(containerPath, path.slice('/var/log/'.length))];
  if (!['/', '/var', '/var/log'].includes(path)) return [own];
  const below = resolvePath(containerPath, `.${'/var/log'.slice(path === '/' ? 0 : path.length)}`);
  return [own, ...logFolders.map((name) => logs(`${below}/${name}`, name))];
}
