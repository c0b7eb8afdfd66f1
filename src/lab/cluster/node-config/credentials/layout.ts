// Kubernetes: cmd/kubeadm/app/phases/certs and phases/kubeconfig.
import type { LeafSpec } from '../../../../control-plane/apiserver/http/index.ts';
import { adminGroup } from '../../admin-binding.ts';
import { apiAddress, controlPlaneNode } from '../../node-settings.ts';
import type { AuthorityName } from './key-pairs.ts';

export const kubernetesFolder = '/etc/kubernetes';
export const pkiFolder = `${kubernetesFolder}/pki`;
export const caPath = `${pkiFolder}/ca.crt`;
export const kubeletConfPath = `${kubernetesFolder}/kubelet.conf`;
export const kubeletPkiFolder = '/var/lib/kubelet/pki';
/** The kubelet's certificate and key. */
export const kubeletPemPath = `${kubeletPkiFolder}/kubelet-client-current.pem`;
export const apiEndpoint = `${apiAddress.ip}:${apiAddress.port}`;

const client = (commonName: string, organization?: string): LeafSpec => ({
  commonName,
  purpose: 'client',
  ...(organization !== undefined && { organization }),
});

const etcdMember: LeafSpec = {
  commonName: controlPlaneNode,
  purpose: 'peer',
  dnsNames: ['localhost', controlPlaneNode],
  ips: [apiAddress.ip, '127.0.0.1'],
};

const apiServer: LeafSpec = {
  commonName: 'kube-apiserver',
  purpose: 'server',
  dnsNames: ['', '.default', '.default.svc', '.default.svc.cluster.local']
    .map((end) => `kubernetes${end}`)
    .concat(controlPlaneNode),
  ips: ['10.96.0.1', apiAddress.ip],
};

/** The certificates in pki/, without .crt, and who signs each. */
export const leaves: readonly (readonly [name: string, signer: AuthorityName, spec: LeafSpec])[] = [
  ['apiserver', 'ca', apiServer],
  ['apiserver-etcd-client', 'etcd/ca', client('kube-apiserver-etcd-client')],
  ['apiserver-kubelet-client', 'ca', client('kube-apiserver-kubelet-client', adminGroup)],
  ['etcd/healthcheck-client', 'etcd/ca', client('kube-etcd-healthcheck-client')],
  ['etcd/peer', 'etcd/ca', etcdMember],
  ['etcd/server', 'etcd/ca', etcdMember],
  ['front-proxy-client', 'front-proxy-ca', client('front-proxy-client')],
];

/** The kubeconfigs that contain their certificate. */
export const kubeconfigs: ReadonlyMap<string, LeafSpec> = new Map([
  ['admin.conf', client('kubernetes-admin', adminGroup)],
  ['controller-manager.conf', client('system:kube-controller-manager')],
  ['scheduler.conf', client('system:kube-scheduler')],
  ['super-admin.conf', client('kubernetes-super-admin', 'system:masters')],
]);

/** A kubelet's client certificate. Its CN is also its name among the stored pairs. */
export const kubeletLeaf = (node: string): LeafSpec => client(`system:node:${node}`, 'system:nodes');
