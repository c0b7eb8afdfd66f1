import { type ByteReader, encodeText } from '../../../base/index.ts';
import {
  type Container,
  formatTime,
  mirrorAnnotation,
  type Pod,
  type PodSpec,
  type PodStatus,
} from '../../../kubernetes/api/index.ts';
import type { LogOptions } from '../../../kubernetes/client/index.ts';
import { sha256 } from '../../../platform/index.ts';
import type { ExecStreams } from '../../containers/index.ts';
import { type Mirrored, seenAnnotation, sourceAnnotation } from '../static/mirror-pods.ts';
import type { NodeSettings } from './node-status.ts';

/**
 * A pod that the node runs without the API server. Here it is a component of the control plane, which runs in the
 * host's process.
 */
export interface StaticPod {
  /** For example kube-apiserver. Its mirror pod is called <name>-<node>. */
  readonly name: string;
  readonly image: string;
  readonly command: readonly string[];
  /** Default: component and tier=control-plane, as with kubeadm. */
  readonly labels?: Readonly<Record<string, string>>;
  /** More for its mirror pod to show, such as mounts and volumes. */
  readonly container?: Partial<Container>;
  readonly spec?: Partial<PodSpec>;
  /** Runs a command. Without it, `kubectl exec` is refused. */
  readonly exec?: (command: readonly string[], io: ExecStreams) => Promise<number>;
  /** What to do instead of `kubectl exec`. */
  readonly execHint?: string | undefined;
  /** Reads the component's own log. Follows options such as follow and tailLines as far as it can. */
  readonly readLog: (options: LogOptions) => ByteReader;
}

const namespace = 'kube-system';

/** The namespace/name of a component's mirror pod. */
export const staticPodKey = (pod: StaticPod, nodeName: string): string => `${namespace}/${pod.name}-${nodeName}`;

/** How the API server shows a component that has been running since startMs. */
export function mirroredComponent(pod: StaticPod, node: NodeSettings, startMs: number): Mirrored {
  return {
    hash: staticPodId(pod, node.name),
    manifest: () => mirrorPod(pod, node.name, startMs),
    status: (mirror) => mirrorStatus(mirror, pod, node.internalIp, startMs),
    isOutdated: () => false,
  };
}

/** The hash of a static pod's configuration, which is also the ID of its container. */
export function staticPodId(pod: StaticPod, nodeName: string): string {
  return sha256(encodeText(`${pod.name}-${nodeName} ${pod.image} ${pod.command.join(' ')}`)).slice(0, 32);
}

function mirrorPod(pod: StaticPod, nodeName: string, startMs: number) {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${pod.name}-${nodeName}`,
      namespace,
      labels: pod.labels ?? { component: pod.name, tier: 'control-plane' },
      annotations: { [seenAnnotation]: formatTime(startMs), [sourceAnnotation]: 'file' },
    },
    spec: {
      ...pod.spec,
      containers: [
        { ...pod.container, name: pod.name, image: pod.image, command: pod.command, imagePullPolicy: 'IfNotPresent' },
      ],
      hostNetwork: true,
      nodeName,
      priorityClassName: 'system-node-critical',
      restartPolicy: 'Always',
      tolerations: [{ operator: 'Exists', effect: 'NoExecute' }],
      enableServiceLinks: true,
    },
  };
}

/** A static pod is always Running, because it runs in the same process as this code. */
function mirrorStatus(mirror: Pod, pod: StaticPod, hostIp: string, startMs: number): PodStatus {
  const time = formatTime(startMs);
  const generation = mirror.metadata.generation;
  const observed = generation === undefined ? {} : { observedGeneration: generation };
  const conditions = ['PodReadyToStartContainers', 'Initialized', 'Ready', 'ContainersReady', 'PodScheduled'].map(
    (type) => ({ type, ...observed, status: 'True', lastTransitionTime: time }),
  );
  return {
    ...observed,
    phase: 'Running',
    conditions,
    hostIP: hostIp,
    hostIPs: [{ ip: hostIp }],
    podIP: hostIp,
    podIPs: [{ ip: hostIp }],
    startTime: time,
    containerStatuses: [
      {
        name: pod.name,
        state: { running: { startedAt: time } },
        lastState: {},
        ready: true,
        restartCount: 0,
        image: pod.image,
        imageID: '',
        containerID: `drydock://${mirror.metadata.annotations?.[mirrorAnnotation] ?? pod.name}`,
        started: true,
      },
    ],
    qosClass: mirror.status?.qosClass ?? 'BestEffort',
  } as PodStatus;
}
