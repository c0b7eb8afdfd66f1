import type { StaticPod } from '../kubelet/index.ts';
import { dnsPodIp } from '../network/index.ts';
import type { ComponentLog } from './component-log.ts';

/** The version of Drydock. Kubelets report it as the version of their container runtime. */
export const drydockVersion = '0.1.0';

/** The logs of the components that run as pods. */
export type SystemLogs = Readonly<
  Record<'apiServer' | 'etcd' | 'scheduler' | 'controllers' | 'dns' | 'proxy', ComponentLog>
>;

/**
 * The components, with kubeadm's names. DNS and proxies are static pods too, because they run in the host's process.
 */
export function systemPods(index: number, logs: SystemLogs): readonly StaticPod[] {
  const pod = (name: string, log: ComponentLog, labels: Readonly<Record<string, string>>): StaticPod => ({
    name,
    image: `drydock/${name}:${drydockVersion}`,
    command: [name],
    labels,
    readLog: (options) => log.read(options),
  });
  const tier = (component: string) => ({ component, tier: 'control-plane' });
  const proxy = pod('kube-proxy', logs.proxy, { 'k8s-app': 'kube-proxy' });
  if (index > 0) return [proxy];
  return [
    pod('etcd', logs.etcd, tier('etcd')),
    pod('kube-apiserver', logs.apiServer, tier('kube-apiserver')),
    pod('kube-controller-manager', logs.controllers, tier('kube-controller-manager')),
    pod('kube-scheduler', logs.scheduler, tier('kube-scheduler')),
    { ...pod('coredns', logs.dns, { 'k8s-app': 'kube-dns' }), podIp: dnsPodIp },
    proxy,
  ];
}
