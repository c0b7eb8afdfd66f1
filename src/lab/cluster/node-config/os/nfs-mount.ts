import { serverText } from '../../../../base/index.ts';
import { resolvePath } from '../../../../linux/kernel/index.ts';
import type { NfsAnswer } from '../../../../nodes/kubelet/index.ts';
import type { ConfiguredNode } from '../types.ts';
import { exists } from './config-lines.ts';
import { addressOfMachine } from './hosts.ts';
import { findExport, isWithin, nfsServerMark, realFolder } from './nfs-exports.ts';

const sharesLabel = 'nfs-shares';
const sharesMax = 64;

/** What a node answers when the node `client` mounts server:path. Undefined: the lab's simulated server takes over. */
export function answerMount(
  node: ConfiguredNode,
  isOn: boolean,
  client: string,
  source: { readonly server: string; readonly path: string },
): NfsAnswer | undefined {
  const { disk, files } = node;
  const address = `${source.server}:${source.path}`;
  const path = realFolder(files, source.path);
  const missing = { refusal: `mounting ${address} failed, reason given by server: No such file or directory` };
  if (!exists(files, nfsServerMark)) {
    // On the simulated server, this folder would hide the share above it.
    if (path === undefined && sharesOf(node).some((share) => isWithin(share, resolvePath('/', source.path))))
      return missing;
    const note = serverText(
      '{0} is a folder of {1}. A real node would need an NFS server, and the folder in /etc/exports',
      address,
      node.name,
    );
    return path !== undefined && sharesWithoutServer(node, path) ? { disk, path, readOnly: false, note } : undefined;
  }

  if (!isOn) return { refusal: 'No route to host' };
  const exports = node.os.nfsServer.config;
  if (exports === undefined) return { refusal: 'Connection refused' };
  const caller = { name: client, ip: addressOfMachine(client) };
  const entry = findExport(exports, path ?? resolvePath('/', source.path), caller, (name) => node.resolveHost(name));
  if (entry === undefined) return { refusal: `access denied by server while mounting ${address}` };
  if (path === undefined) return missing;
  return { disk, path, readOnly: entry.options.findLast((option) => /^r[ow]$/.test(option)) !== 'rw' };
}

const sharesOf = ({ disk }: Pick<ConfiguredNode, 'disk'>): readonly string[] =>
  JSON.parse(disk.label(sharesLabel) ?? '[]');

/**
 * NFS volumes need no server in the lab. But Pod Security's baseline allows them, so they must not work as a hostPath:
 * only a data folder that was empty at its first mount is shared.
 */
function sharesWithoutServer({ disk, files }: ConfiguredNode, path: string): boolean {
  const shares = sharesOf({ disk });
  if (shares.some((share) => isWithin(share, path))) return true;
  if (!/^\/(?:tmp|srv|mnt)\//.test(path) || files.list(path).length > 0 || shares.length >= sharesMax) return false;
  disk.setLabel(sharesLabel, JSON.stringify([...shares, path]));
  return true;
}
