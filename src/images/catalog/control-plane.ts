import type { ImageFamily } from '../family.ts';
import type { ImageSpec } from '../image.ts';
import { words } from '../../linux/lib/index.ts';
import { commandsIn } from './base-layers.ts';
import { families, newerKubernetes, withV } from './cluster-tools.ts';

const binFolder = '/usr/local/bin';

/** The images of the control plane. Manifests on the nodes' disks name their tags, so never remove one. */
export const controlPlaneFamilies: readonly ImageFamily[] = [
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
].flatMap((name) =>
  families(
    `drydock/${name} registry.k8s.io/${name}`,
    { isWhole: true, versions: withV(newerKubernetes), names: '' },
    { command: [name] },
    { ...commandsIn(binFolder, [name]), '/tmp/': '' },
  ),
);

/** CoreDNS and kube-proxy. Stored labs name their tags too. */
export const networkFamilies: readonly ImageFamily[] = [
  ...families(
    'registry.k8s.io/coredns/coredns',
    { isWhole: true, versions: withV('1.8.6 1.9.3 1.10.1 1.11.1 1.11.3-4 1.12.0-4 1.13.1'), names: '' },
    { entrypoint: ['/coredns'] },
    { '/coredns': { program: 'coredns' } },
  ),
  ...families(
    'registry.k8s.io/kube-proxy',
    { isWhole: true, versions: withV(newerKubernetes), names: '' },
    { command: ['kube-proxy'] },
    commandsIn(binFolder, ['kube-proxy']),
  ),
];

/** The etcd of kubeadm's releases. */
export const etcdImage: ImageSpec = {
  names: words('3.5.9 3.5.10 3.5.12 3.5.15 3.5.16 3.5.21 3.5.24 3.6.4 3.6.5 3.6.6 3.6.8').flatMap((version) => [
    `drydock/etcd:${version}-0`,
    `registry.k8s.io/etcd:${version}-0`,
  ]),
  config: { command: ['etcd'] },
  layers: [{ ...commandsIn(binFolder, ['etcd', 'etcdctl', 'etcdutl']), ...commandsIn('/bin', ['sh']), '/tmp/': '' }],
};
