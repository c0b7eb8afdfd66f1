import { encodeText } from '../../../../../base/index.ts';
import { type FileSystem, folderName } from '../../../../../linux/kernel/index.ts';
import { words } from '../../../../../linux/lib/index.ts';
import { kubeletVersion } from '../../../../../nodes/kubelet/index.ts';
import type { ConfiguredNode } from '../../types.ts';
import { configLines, exists } from '../config-lines.ts';
import { exportsPath, nfsServerMark } from '../nfs-exports.ts';

/** The only package that can be added and removed. */
export const nfsPackage = 'nfs-kernel-server';
const holdsPath = '/var/lib/dpkg/holds';

/** The packages whose programs a node has, with their versions. */
export const packageVersions: ReadonlyMap<string, string> = new Map([
  ...words('kubeadm kubectl kubelet').map((name) => [name, `${kubeletVersion.slice(1)}-1.1`] as const),
  ...words(`bash bind9-dnsutils bridge-utils containerd containerd.io coreutils cri-tools curl dnsutils gnupg gnupg2 gpg
    iproute2 iptables iputils-ping ipvsadm jq nano net-tools netcat-openbsd ${nfsPackage} nftables openssh-client
    openssl procps sudo tar telnet vim wget`).map((name) => [name, 'simulated'] as const),
]);

/** Guides install these for work that the lab does without them. */
export const needlessPackages: readonly string[] = words(`apt-transport-https ca-certificates chrony conntrack ebtables
  ethtool gnupg-agent ipset kubernetes-cni lsb-release nfs-common ntp openssh-server portmap rpcbind runc socat
  software-properties-common`);

/** False for an unknown package too. */
export const isInstalled = (files: FileSystem, name: string): boolean =>
  name === nfsPackage ? exists(files, nfsServerMark) : packageVersions.has(name);

/** The packages that apt-mark has put on hold. */
export const readHolds = (files: FileSystem): Set<string> => new Set(configLines(files, holdsPath));

/** Throws FileError. */
export const writeHolds = (files: FileSystem, holds: ReadonlySet<string>): void =>
  writeText(files, holdsPath, [...holds].sort().join('\n'));

/** Enables and starts the server. `files` are those of the calling process. Rejects with FileError. */
export async function installNfsServer({ os: { nfsServer } }: ConfiguredNode, files: FileSystem): Promise<void> {
  const example = '# The folders that this node shares, for example:\n# /srv/share 172.18.0.0/16(rw,no_root_squash)\n';
  if (!exists(files, exportsPath)) writeText(files, exportsPath, example);
  files.makeFolders(folderName(nfsServer.enabledLink));
  if (!exists(files, nfsServer.enabledLink))
    files.makeLink('/usr/lib/systemd/system/nfs-server.service', nfsServer.enabledLink);
  writeText(files, nfsServerMark, `${exportsPath}\n`);
  await nfsServer.control('start');
}

/** /etc/exports and the shared files stay. Rejects with FileError. */
export async function removeNfsServer({ os: { nfsServer } }: ConfiguredNode, files: FileSystem): Promise<void> {
  for (const path of [nfsServerMark, nfsServer.enabledLink]) if (exists(files, path)) files.remove(path);
  await nfsServer.control('stop');
}

function writeText(files: FileSystem, path: string, text: string): void {
  files.makeFolders(folderName(path));
  files.writeFile(path, encodeText(text));
}
