import type { TrustHold } from '../../../base/index.ts';
import type { ConfigMap, Pod, Secret } from '../../../kubernetes/api/index.ts';
import type { ClusterDialer, EventRecorder } from '../../../kubernetes/client/index.ts';
import type { RuntimeService } from '../../containers/index.ts';
import type { Clock, Processes, Tls } from '../../../platform/index.ts';
import type { ImageManager } from '../image-manager.ts';
import type { ObjectCache } from '../object-cache.ts';
import type { NodeStorage } from '../volumes/stored-volumes.ts';
import type { TokenManager } from '../volumes/token-manager.ts';
import type { PodInput } from './effects.ts';
import type { PodWorker } from './pod-worker.ts';
import type { DnsSettings } from './sandbox-config.ts';

/** A step in the life of a container. graceOver: SIGKILL follows. probeFailed: the kubelet stops it for a probe. */
export interface ContainerChange {
  readonly type: 'started' | 'probeFailed' | 'signalled' | 'ignoredStop' | 'graceOver' | 'exited';
  readonly pod: Pod;
  readonly container: string;
  readonly exitCode?: number | undefined;
}

/** What all pods of a node share. */
export interface NodeContext {
  readonly clock: Clock;
  readonly machineClock: Clock;
  readonly runtime: RuntimeService;
  readonly images: ImageManager;
  readonly untilProgramsLoadable?: Processes['untilProgramsLoadable'] | undefined;
  readonly recorder: EventRecorder;
  readonly dialer: ClusterDialer;
  readonly tls: Tls;
  readonly configMaps: ObjectCache<ConfigMap>;
  readonly secrets: ObjectCache<Secret>;
  readonly tokens: TokenManager;
  readonly trustHold?: TrustHold | undefined;
  /** As in RuntimeOptions. */
  readonly lenientPlaceholders?: boolean | undefined;
  readonly storage: NodeStorage;
  readonly nodeName: string;
  readonly hostIp: string;
  readonly allocatable: Readonly<Record<string, string>>;
  readonly dns: DnsSettings;
  /** Called at the moment of the change. A status comes later, and has only seconds. */
  readonly onContainerChange?: ((change: ContainerChange) => void) | undefined;
  /** Variables for the Services that a pod may use. Resolves when Services are known. */
  serviceVariables(pod: Pod): Promise<ReadonlyMap<string, string>>;
}

/** What the parts of a pod's driver know of their pod. */
export interface DrivenPod {
  readonly context: NodeContext;
  /** The newest version of the pod that this kubelet has seen. */
  readonly pod: Pod;
  readonly worker: PodWorker;
  readonly sandboxId: string | undefined;
  /** Empty until the pod has a sandbox. */
  readonly podIp: string;
  input(input: PodInput): void;
  /** Records an event about the pod, or about one of its containers. */
  tell(type: 'Normal' | 'Warning', reason: string, message: string, container?: string): void;
  /** Says whether the runtime's events of a container are sent to this pod. */
  follow(containerId: string, isFollowed: boolean): void;
}
