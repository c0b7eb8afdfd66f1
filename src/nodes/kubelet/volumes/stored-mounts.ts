import { type Mount, resolvePath } from '../../../linux/kernel/index.ts';
import { nodeDevice, type StoredVolume } from './stored-volumes.ts';

const logFolders = ['pods', 'containers'];
/** The log folders, and what the kubelet puts there: those names have a `_` between pod and namespace. */
const logPath = /^\/var\/log\/(?:pods|containers)(?:$|\/[^/]*_)/;

/** The runtime's mounts for a stored volume. Where it covers the node's log folders, they show the containers' logs. */
export function storedMounts(
  stored: StoredVolume,
  containerPath: string,
  subPath: string,
  readOnly: boolean,
): readonly Mount[] {
  const path = resolvePath(stored.path, subPath);
  const own = { containerPath, readOnly, volume: stored.disk.volume, source: stored.source, subPath: path };
  if (stored.source !== nodeDevice) return [own];
  const logs = (at: string, folder: string): Mount => ({
    containerPath: at,
    readOnly: true,
    isNodeLogs: true,
    subPath: folder,
  });
  if (logPath.test(path)) return [logs(containerPath, path.slice('/var/log/'.length))];
  if (!['/', '/var', '/var/log'].includes(path)) return [own];
  const below = resolvePath(containerPath, `.${'/var/log'.slice(path === '/' ? 0 : path.length)}`);
  return [own, ...logFolders.map((name) => logs(`${below}/${name}`, name))];
}
