import { drydockVersion } from '../../base/index.ts';
import type { LogOptions } from '../../kubernetes/client/index.ts';
import type { StaticPod } from '../../nodes/kubelet/index.ts';
import { dnsPodIp } from '../../nodes/network/index.ts';
import type { ComponentLog } from './component-log.ts';
import { componentManifest } from './component-manifests.ts';
import { type ComponentName, componentNames, type ControlPlanes, type PlaneLogs } from './control-planes/index.ts';

/** Tutorials run etcdctl inside etcd's pod. */
const etcdHint =
  'Type etcdctl in a Drydock terminal, or drydock etcdctl elsewhere. It needs no address and no certificates';

/** The logs of the components that run as pods, besides those of the control planes. */
export type SystemLogs = Readonly<Record<'dns' | 'proxy', ComponentLog>>;

/** A control plane that runs. */
export interface RunningPlane {
  readonly number: number;
  readonly logs: PlaneLogs;
  /** The default manifest of a component, or undefined if the component is off. */
  manifestOf(name: ComponentName): ReturnType<typeof componentManifest> | undefined;
}

/** The control planes that are switched on, in a cluster that has started with so many nodes. */
export function runningPlanes({ planes, holds }: ControlPlanes, nodeCount: number): readonly RunningPlane[] {
  const manifestOf = (name: ComponentName) => (holds.isOn(name) ? componentManifest(name, nodeCount) : undefined);
  return planes.filter(({ isSwitchedOff }) => !isSwitchedOff).map(({ number, logs }) => ({ number, logs, manifestOf }));
}

/**
 * The components on a node, with kubeadm's names. DNS and proxies are static pods too, because they run in the host's
 * process. All control planes are on the first node, and the pods of the later ones have their number: etcd-2-node-1.
 */
export function systemPods(
  index: number,
  logs: SystemLogs,
  planes: readonly RunningPlane[],
  isStopped: (component: string) => boolean,
): readonly StaticPod[] {
  const pod = (component: string, log: ComponentLog, labels: Record<string, string>, number = 1): StaticPod[] => {
    const name = number === 1 ? component : `${component}-${number}`;
    const image = `drydock/${component}:${drydockVersion}`;
    const readLog = (options: LogOptions) => log.read(options);
    const execHint = component === 'etcd' ? etcdHint : undefined;
    return isStopped(component) ? [] : [{ name, image, command: [component], labels, execHint, readLog }];
  };
  const proxy = pod('kube-proxy', logs.proxy, { 'k8s-app': 'kube-proxy' });
  if (index > 0) return proxy;
  return [
    ...planes.flatMap(({ number, logs, manifestOf }) =>
      componentNames.flatMap((name) => {
        const manifest = manifestOf(name);
        if (manifest === undefined) return [];
        const [{ image, command, volumeMounts }] = manifest.spec.containers;
        const shown = { image, command, container: { volumeMounts }, spec: { volumes: manifest.spec.volumes } };
        return pod(name, logs[name], manifest.metadata.labels, number).map((each) => ({ ...each, ...shown }));
      }),
    ),
    ...pod('coredns', logs.dns, { 'k8s-app': 'kube-dns' }).map((dns) => ({ ...dns, podIp: dnsPodIp })),
    ...proxy,
  ];
}
