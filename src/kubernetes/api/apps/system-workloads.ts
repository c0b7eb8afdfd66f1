// Kubernetes: kubeadm, phases/addons. The pods request nothing, so users keep a node's whole capacity. They have no
// probes and no token, which would cost an idle lab time and memory.
import type { NewObject } from '../meta.ts';
import type { DaemonSet, Deployment } from '../types.ts';

const namespace = 'kube-system';
const controlPlane = 'node-role.kubernetes.io/control-plane';
const common = { automountServiceAccountToken: false, nodeSelector: { 'kubernetes.io/os': 'linux' } } as const;

/** The Deployment kube-system/coredns of a new lab. */
export function dnsDeployment(): NewObject<Deployment> {
  const labels = { 'k8s-app': 'kube-dns' };
  const container = {
    name: 'coredns',
    image: 'registry.k8s.io/coredns/coredns:v1.13.1',
    args: ['-conf', '/etc/coredns/Corefile'],
    ports: [
      { name: 'dns', containerPort: 53, protocol: 'UDP' },
      { name: 'dns-tcp', containerPort: 53, protocol: 'TCP' },
      { name: 'metrics', containerPort: 9153, protocol: 'TCP' },
    ],
    volumeMounts: [{ name: 'config-volume', mountPath: '/etc/coredns', readOnly: true }],
  } as const;
  // kubeadm's pods land on the control plane because no worker has joined yet. Here all nodes start together.
  const preference = { matchExpressions: [{ key: controlPlane, operator: 'Exists' }] } as const;
  const spec = {
    ...common,
    affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }] } },
    containers: [container],
    dnsPolicy: 'Default',
    priorityClassName: 'system-cluster-critical',
    serviceAccountName: 'coredns',
    tolerations: [
      { key: 'CriticalAddonsOnly', operator: 'Exists' },
      { key: controlPlane, effect: 'NoSchedule' },
    ],
    volumes: [{ name: 'config-volume', configMap: { name: 'coredns' } }],
  } as const;
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'coredns', namespace, labels },
    spec: {
      replicas: 2,
      selector: { matchLabels: labels },
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
      template: { metadata: { labels }, spec },
    },
  };
}

/** The DaemonSet kube-system/kube-proxy of a new lab. */
export function proxyDaemonSet(): NewObject<DaemonSet> {
  const name = 'kube-proxy';
  const labels = { 'k8s-app': name };
  const container = {
    name,
    image: 'registry.k8s.io/kube-proxy:v1.36.0',
    command: ['/usr/local/bin/kube-proxy', '--config=/var/lib/kube-proxy/config.conf'],
    volumeMounts: [{ name, mountPath: '/var/lib/kube-proxy' }],
  };
  const spec = {
    ...common,
    containers: [container],
    hostNetwork: true,
    priorityClassName: 'system-node-critical',
    serviceAccountName: name,
    tolerations: [{ operator: 'Exists' }],
    volumes: [{ name, configMap: { name } }],
  } as const;
  return {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name, namespace, labels },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  };
}
