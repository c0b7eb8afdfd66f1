import { serverText } from '../../base/index.ts';
import type { LogOptions } from '../../kubernetes/client/index.ts';
import type { StaticPod } from '../../nodes/kubelet/index.ts';
import { componentManifest } from './component-manifests.ts';
import { type ComponentName, componentNames, type ControlPlanes, type PlaneLogs } from './control-planes/index.ts';

/** Tutorials run etcdctl inside etcd's pod. */
const etcdHint = serverText(
  'Type etcdctl in a Drydock terminal, or drydock etcdctl elsewhere. It needs no address and no certificates',
);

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
 * The static pods of the first node, with kubeadm's names. All control planes are there, and the pods of the later ones
 * have their number: etcd-2-node-1.
 */
export function systemPods(planes: readonly RunningPlane[], stopped: ReadonlySet<string>): readonly StaticPod[] {
  return planes.flatMap(({ number, logs, manifestOf }) =>
    componentNames.flatMap((name): StaticPod | [] => {
      const manifest = manifestOf(name);
      if (manifest === undefined || stopped.has(name)) return [];
      const [{ image, command, volumeMounts }] = manifest.spec.containers;
      return {
        name: number === 1 ? name : `${name}-${number}`,
        image,
        command,
        labels: manifest.metadata.labels,
        container: { volumeMounts },
        spec: { volumes: manifest.spec.volumes },
        execHint: name === 'etcd' ? etcdHint : undefined,
        readLog: (options: LogOptions) => logs[name].read(options),
      };
    }),
  );
}
