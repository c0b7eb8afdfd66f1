import { decodeText, encodeText } from '../../../base/index.ts';
import {
  around,
  createGeneratedFile,
  createGeneratedFolder,
  deviceMount,
  fileMount,
  FileSystem,
  type FolderNode,
  type MountPoint,
  procMount,
  readOnlyMount,
  type System,
  unlessFileError,
} from '../../../linux/kernel/index.ts';
import { buildImage, commandsIn, gnuLayer, type Layer } from '../../../images/index.ts';
import { words } from '../../../linux/lib/index.ts';
import { sha256 } from '../../../platform/index.ts';
import type { NodeAccess } from './node-access.ts';
import { sysctlMount } from './sysctl-mount.ts';

const nodeCommands = words(`
  crictl journalctl systemctl scp ssh sudo curl wget dig host nslookup ping nc telnet ip ss bridge brctl ifconfig route arp
  netstat iptables iptables-save ipvsadm nft pidof time vi vim nano code openssl service whereis install`);

const treeOf = (...layers: readonly Layer[]) => buildImage({ config: {}, layers }).root;

/** A tree with the node's commands in /usr/bin. They are not stored on its disk. */
export const commandsRoot = ({ commands }: NodeAccess): FolderNode =>
  treeOf(gnuLayer, commandsIn('/usr/bin', [...nodeCommands, ...commands.keys()]));

const accounts = {
  '/etc/passwd': 'root:x:0:0:root:/root:/bin/bash\nnobody:x:65534:65534:nobody:/nonexistent:/bin/false\n',
  '/etc/group': 'root:x:0:\nnogroup:x:65534:\n',
};

/** The node's disk, which hostPath volumes share, with commands, devices and logs mounted on it. */
export function sessionFiles(node: NodeAccess, system: System): FileSystem {
  const { disk, kernel } = node;
  const commands = readOnlyMount(system.spec.imageRoot, 'overlay', 'usr/bin');
  const logs = node.openLogs().root;
  const generatedFile = (text: string) => ({ ...fileMount('tmpfs', text), readOnly: true });
  const mounts = new Map<string, MountPoint>([
    ...['/bin', '/sbin', '/usr/bin', '/usr/sbin'].map((path) => [path, commands] as const),
    ['/dev', deviceMount],
    ['/proc', procMount(system, { ...system.host.machine(), swapKiB: () => kernel.swapKiB() })],
    ['/proc/swaps', { ...commands, source: 'proc', node: createGeneratedFile(() => encodeText(kernel.procSwaps())) }],
    ['/proc/sys', sysctlMount(kernel)],
    ['/sys', bridgePortsMount(system)],
    ['/sys/class', readOnlyMount(treeOf({ '/dmi/id/product_uuid': `${productUuid(node)}\n` }), 'sysfs')],
    ['/etc/resolv.conf', generatedFile(system.network.resolvConf)],
    ...['pods', 'containers'].map((name) => [`/var/log/${name}`, readOnlyMount(logs, 'tmpfs', name)] as const),
  ]);
  const files = new FileSystem(disk.volume, mounts, () => system.nowMs());
  for (const [path, text] of Object.entries(accounts))
    unlessFileError(() => files.find(path, false) ?? files.writeFile(path, encodeText(text)));
  unlessFileError(() => addOwnName(files, `${system.network.ip}\t${node.nodeName}\n`));
  files.user = system.spec.user;
  return files;
}

/** kubeadm's guide has the reader check that it differs on each node. */
const productUuid = ({ nodeName }: NodeAccess): string =>
  sha256(encodeText(nodeName)).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5');

/** A new disk's /etc/hosts names only localhost. */
function addOwnName(files: FileSystem, line: string): void {
  const text = decodeText(files.readFile('/etc/hosts').subarray(0, 64));
  if (text === '127.0.0.1\tlocalhost\n') files.writeFile('/etc/hosts', encodeText(text + line));
}

/** /sys with the ports of the pods' bridge. Each is in hairpin mode: a pod can reach itself through a Service. */
function bridgePortsMount({ network }: System): MountPoint {
  const port = treeOf({ '/hairpin_mode': '1\n' });
  const names = () => network.interfaces().links.flatMap(({ name, master }) => (master === undefined ? [] : name));
  const ports = createGeneratedFolder(names, (name) => (names().includes(name) ? port : undefined));
  const root = ['devices', 'virtual', 'net', 'cni0', 'brif'].reduceRight((child, name) => around(name, child), ports);
  return readOnlyMount(root, 'sysfs');
}
