import type { ComponentName } from './control-planes/index.ts';
import { apiAddress, controlPlaneNode, podRangeFor, serviceCidr } from './node-settings.ts';
import { version } from './version.ts';

const etcdTag = '3.6.5-0';
const pki = '/etc/kubernetes/pki';

interface HostMount {
  readonly name: string;
  readonly path: string;
}

/** The static pod of a component, as kubeadm writes it, but without probes and resource requests. */
export function componentManifest(
  name: ComponentName,
  nodeCount: number,
  podSubnet: string = podRangeFor(nodeCount).cidr,
) {
  const mounts = mountsOf(name);
  const flags = flagsOf(name, podSubnet).trim().split(/\s+/);
  const container = {
    command: [name, ...flags.map((flag) => `--${flag}`)],
    image: `drydock/${name}:${name === 'etcd' ? etcdTag : version.gitVersion}`,
    imagePullPolicy: 'IfNotPresent' as const,
    name,
    volumeMounts: mounts.map((mount) => ({
      mountPath: mount.path,
      name: mount.name,
      ...(name !== 'etcd' && { readOnly: true }),
    })),
  };
  const volumes = mounts
    .toSorted((one, other) => (one.name < other.name ? -1 : 1))
    .map(({ name, path }) => ({
      hostPath: { path, type: name === 'kubeconfig' ? ('FileOrCreate' as const) : ('DirectoryOrCreate' as const) },
      name,
    }));
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { labels: { component: name, tier: 'control-plane' }, name, namespace: 'kube-system' },
    spec: {
      containers: [container] as const,
      hostNetwork: true,
      priority: 2_000_001_000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      volumes,
    },
    status: {},
  };
}

const kubeconfigOf = (name: ComponentName): string => `/etc/kubernetes/${name.slice('kube-'.length)}.conf`;

function mountsOf(name: ComponentName): readonly HostMount[] {
  if (name === 'etcd')
    return [
      { name: 'etcd-data', path: '/var/lib/etcd' },
      { name: 'etcd-certs', path: `${pki}/etcd` },
    ];
  const certificates = [
    { name: 'ca-certs', path: '/etc/ssl/certs' },
    { name: 'k8s-certs', path: pki },
  ];
  if (name === 'kube-apiserver') return certificates;
  return [...(name === 'kube-scheduler' ? [] : certificates), { name: 'kubeconfig', path: kubeconfigOf(name) }];
}

function flagsOf(name: ComponentName, podSubnet: string): string {
  const { ip, port } = apiAddress;
  const kubeconfig = kubeconfigOf(name);
  const serving = `authentication-kubeconfig=${kubeconfig} authorization-kubeconfig=${kubeconfig} bind-address=127.0.0.1`;
  switch (name) {
    case 'etcd':
      return `advertise-client-urls=https://${ip}:2379 cert-file=${pki}/etcd/server.crt client-cert-auth=true
        data-dir=/var/lib/etcd feature-gates=InitialCorruptCheck=true initial-advertise-peer-urls=https://${ip}:2380
        initial-cluster=${controlPlaneNode}=https://${ip}:2380 key-file=${pki}/etcd/server.key
        listen-client-urls=https://127.0.0.1:2379,https://${ip}:2379 listen-metrics-urls=http://127.0.0.1:2381
        listen-peer-urls=https://${ip}:2380 name=${controlPlaneNode} peer-cert-file=${pki}/etcd/peer.crt
        peer-client-cert-auth=true peer-key-file=${pki}/etcd/peer.key peer-trusted-ca-file=${pki}/etcd/ca.crt
        snapshot-count=10000 trusted-ca-file=${pki}/etcd/ca.crt watch-progress-notify-interval=5s`;
    case 'kube-apiserver':
      return `advertise-address=${ip} allow-privileged=true authorization-mode=Node,RBAC client-ca-file=${pki}/ca.crt
        enable-admission-plugins=NodeRestriction enable-bootstrap-token-auth=true etcd-cafile=${pki}/etcd/ca.crt
        etcd-certfile=${pki}/apiserver-etcd-client.crt etcd-keyfile=${pki}/apiserver-etcd-client.key
        etcd-servers=https://127.0.0.1:2379 kubelet-client-certificate=${pki}/apiserver-kubelet-client.crt
        kubelet-client-key=${pki}/apiserver-kubelet-client.key kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
        proxy-client-cert-file=${pki}/front-proxy-client.crt proxy-client-key-file=${pki}/front-proxy-client.key
        requestheader-allowed-names=front-proxy-client requestheader-client-ca-file=${pki}/front-proxy-ca.crt
        requestheader-extra-headers-prefix=X-Remote-Extra- requestheader-group-headers=X-Remote-Group
        requestheader-username-headers=X-Remote-User secure-port=${port}
        service-account-issuer=https://kubernetes.default.svc.cluster.local service-account-key-file=${pki}/sa.pub
        service-account-signing-key-file=${pki}/sa.key service-cluster-ip-range=${serviceCidr}
        tls-cert-file=${pki}/apiserver.crt tls-private-key-file=${pki}/apiserver.key`;
    case 'kube-controller-manager':
      return `${podSubnet && 'allocate-node-cidrs=true'} ${serving} client-ca-file=${pki}/ca.crt ${podSubnet && `cluster-cidr=${podSubnet}`}
        cluster-name=kubernetes cluster-signing-cert-file=${pki}/ca.crt cluster-signing-key-file=${pki}/ca.key
        controllers=*,bootstrapsigner,tokencleaner kubeconfig=${kubeconfig} leader-elect=true
        requestheader-client-ca-file=${pki}/front-proxy-ca.crt root-ca-file=${pki}/ca.crt
        service-account-private-key-file=${pki}/sa.key service-cluster-ip-range=${serviceCidr}
        use-service-account-credentials=true`;
    case 'kube-scheduler':
      return `${serving} kubeconfig=${kubeconfig} leader-elect=true`;
  }
}
