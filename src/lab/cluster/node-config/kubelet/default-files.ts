import { defaultDns } from '../../../../nodes/kubelet/index.ts';
import type { NodeFile, NodeIdentity } from '../node-file.ts';

/** Where kubeadm puts the static pods. */
export const manifestsFolder = '/etc/kubernetes/manifests';
/** The KubeletConfiguration. */
export const configFile = '/var/lib/kubelet/config.yaml';
/** The only container runtime of a node. */
export const runtimeEndpoint = 'unix:///var/run/containerd/containerd.sock';
/** While this link exists, the kubelet starts at boot. */
export const enabledLink = '/etc/systemd/system/multi-user.target.wants/kubelet.service';
const unitFile = '/usr/lib/systemd/system/kubelet.service';

const unit = `[Unit]
Description=Kubernetes node agent (simulated)
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
`;

const dropIn = `[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=${configFile}"
# kubeadm join writes KUBELET_KUBEADM_ARGS to this file.
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
# Your own flags: KUBELET_EXTRA_ARGS in the first file, or KUBELET_ARGS in the second, as on Fedora.
EnvironmentFile=-/etc/default/kubelet
EnvironmentFile=-/etc/kubernetes/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS $KUBELET_ARGS
`;

/** The text of config.yaml. */
export const defaultConfig = `apiVersion: kubelet.config.k8s.io/v1beta1
authentication:
  anonymous:
    enabled: false
  webhook:
    enabled: true
  x509:
    clientCAFile: /etc/kubernetes/pki/ca.crt
authorization:
  mode: Webhook
cgroupDriver: systemd
clusterDNS:
- ${defaultDns.clusterDns}
clusterDomain: ${defaultDns.clusterDomain}
containerRuntimeEndpoint: ${runtimeEndpoint}
healthzBindAddress: 127.0.0.1
healthzPort: 10248
kind: KubeletConfiguration
rotateCertificates: true
staticPodPath: ${manifestsFolder}
`;

/** The files of the kubelet's package. */
export const kubeletFiles = (): readonly NodeFile[] => [
  { path: unitFile, text: unit, mode: 0o644 },
  { path: `${unitFile}.d/10-kubeadm.conf`, text: dropIn, mode: 0o644 },
  { path: enabledLink, text: unitFile, mode: 0o777, isLink: true },
  { path: '/etc/default/kubelet', text: 'KUBELET_EXTRA_ARGS=\n', mode: 0o644 },
  { path: `${manifestsFolder}/`, text: '', mode: 0o755 },
];

/** The kubelet's settings, which kubeadm writes. */
export const joinFiles = ({ name, ip }: NodeIdentity): readonly NodeFile[] => [
  { path: configFile, text: defaultConfig, mode: 0o644 },
  {
    path: '/var/lib/kubelet/kubeadm-flags.env',
    text: `KUBELET_KUBEADM_ARGS="--hostname-override=${name} --node-ip=${ip} --hairpin-mode=hairpin-veth"\n`,
    mode: 0o644,
  },
];
