import type { NodeFile } from '../node-file.ts';
import { containerdConfigPath, preparedContainerdConfig } from './containerd-config.ts';
import { ipForward, swapSignature } from './node-kernel.ts';

/** While this link exists, the service starts at boot. */
export const enabledLinkOf = (unit: string): string => `/etc/systemd/system/multi-user.target.wants/${unit}.service`;

const file = (path: string, text = ''): NodeFile => ({ path, text, mode: path.endsWith('/') ? 0o755 : 0o644 });
const rootLine = '/dev/sda1 / ext4 defaults 0 1\n';
/** It has spaces, because guides comment it out with sed '/ swap /'. */
const swapLine = '/swap.img none swap sw 0 0\n';

const commonFiles: readonly NodeFile[] = [
  { path: '/swap.img', text: swapSignature, mode: 0o600 },
  { path: enabledLinkOf('containerd'), text: '/usr/lib/systemd/system/containerd.service', mode: 0o777, isLink: true },
  file('/etc/sysctl.conf', `#${ipForward}=1\n`),
  ...['sysctl.d', 'modules-load.d', 'netplan', 'apt/keyrings', 'apt/sources.list.d', 'apt/trusted.gpg.d'].map((name) =>
    file(`/etc/${name}/`),
  ),
  file('/usr/share/keyrings/'),
];

/** A machine as Ubuntu and Docker's package leave it: swap is on, forwarding is off, and containerd serves no CRI. */
export const emptyMachineFiles: readonly NodeFile[] = [
  ...commonFiles,
  file('/etc/fstab', rootLine + swapLine),
  file(containerdConfigPath, 'disabled_plugins = ["cri"]\n'),
];

/** A machine that is ready for kubeadm. Guides overwrite k8s.conf, so these files have another name. */
export const preparedMachineFiles: readonly NodeFile[] = [
  ...commonFiles,
  file('/etc/fstab', `${rootLine}#${swapLine}`),
  file(containerdConfigPath, preparedContainerdConfig),
  file('/etc/modules-load.d/10-drydock.conf', 'overlay\nbr_netfilter\n'),
  file('/etc/sysctl.d/10-drydock.conf', `${ipForward} = 1\n`),
];
