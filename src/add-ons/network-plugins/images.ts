import { alpineLayer, busyboxLayer, script } from '../../images/catalog/index.ts';
import { placeholderLayer, placeholderScript } from '../shared/placeholder-script.ts';
import type { AddOnImage } from '../../images/index.ts';

const plugin = script('echo "This file stands for a CNI plugin. The simulated network of the lab does its work."');
const calico = (name: string): string => `calico/${name} quay.io/calico/${name}`;
const newestCalico = 'v3.32.1';

/** The images of Flannel, also under their older names, and those of Calico and its operator. */
export const networkPluginImages: readonly AddOnImage[] = [
  {
    repositories:
      'ghcr.io/flannel-io/flannel flannel/flannel flannelcni/flannel rancher/mirrored-flannelcni-flannel quay.io/coreos/flannel',
    newest: 'v0.28.9',
    image: () => ({
      config: { entrypoint: ['/opt/bin/flanneld'] },
      layers: [
        alpineLayer,
        { '/opt/bin/flanneld': { program: 'flanneld' }, '/opt/bin/install-conf': script('exec cp -f "$@"') },
      ],
    }),
  },
  {
    repositories: `ghcr.io/flannel-io/flannel-cni-plugin flannel/flannel-cni-plugin flannelcni/flannel-cni-plugin
      rancher/mirrored-flannelcni-flannel-cni-plugin`,
    newest: 'v1.9.1-flannel3',
    image: () => ({ config: { command: ['/bin/sh'] }, layers: [alpineLayer, { '/flannel': plugin }] }),
  },
  {
    repositories: calico('cni'),
    newest: newestCalico,
    image: () => ({
      config: { command: ['/opt/cni/bin/install'] },
      layers: [
        busyboxLayer,
        {
          ...placeholderLayer,
          '/opt/cni/bin/install': { program: 'calico-install' },
          '/opt/cni/bin/calico': plugin,
          '/opt/cni/bin/calico-ipam': placeholderScript('calico-ipam', 'The lab gives pods their addresses.', 'once'),
        },
      ],
    }),
  },
  {
    repositories: calico('node'),
    newest: newestCalico,
    image: () => ({
      config: { command: ['calico-node'] },
      layers: [busyboxLayer, { '/bin/calico-node': { program: 'calico-node' } }],
    }),
  },
  {
    repositories: calico('kube-controllers'),
    newest: newestCalico,
    image: () => ({
      config: { entrypoint: ['/usr/bin/kube-controllers'], user: '999' },
      layers: [
        busyboxLayer,
        {
          ...placeholderLayer,
          '/usr/bin/kube-controllers': placeholderScript(
            'calico-kube-controllers',
            'The lab frees the addresses of pods itself.',
          ),
          '/usr/bin/check-status': placeholderScript('check-status', 'There is nothing to check.', 'once'),
        },
      ],
    }),
  },
  {
    repositories: calico('pod2daemon-flexvol'),
    newest: newestCalico,
    image: () => ({
      config: { entrypoint: ['/flexvol.sh'] },
      layers: [
        busyboxLayer,
        {
          ...placeholderLayer,
          '/flexvol.sh': placeholderScript('flexvol-driver', 'The lab has no FlexVolumes.', 'once'),
        },
      ],
    }),
  },
  {
    repositories: 'quay.io/tigera/operator',
    newest: 'v1.34.0',
    image: () => ({
      config: { entrypoint: ['operator'] },
      layers: [{ '/usr/bin/operator': { program: 'tigera-operator' } }],
    }),
  },
];
