import { DisposableStore } from '../../base/index.ts';
import {
  defaultScheduler,
  formatTime,
  hasReason,
  observedGenerationOf,
  type Pod,
  podCondition,
  pods,
} from '../../kubernetes/api/index.ts';
import {
  type Client,
  createEventRecorder,
  type EventRecorder,
  objectReference,
} from '../../kubernetes/client/index.ts';
import type { Clock } from '../../platform/index.ts';

/** The name of the profile that a pod asks for. */
export const schedulerNameOf = (pod: Pod): string => pod.spec.schedulerName ?? defaultScheduler;

/** What the scheduler writes about pods besides their bindings: events, conditions, nominations and evictions. */
export class Reports {
  private readonly client: Client;
  private readonly clock: Clock;
  private readonly onError: (error: unknown) => void;
  private readonly disposables = new DisposableStore();
  /** The source of an event is the name of the profile. */
  private readonly recorders = new Map<string, EventRecorder>();

  constructor(client: Client, clock: Clock, onError: (error: unknown) => void) {
    this.client = client;
    this.clock = clock;
    this.onError = onError;
  }

  scheduled(pod: Pod, nodeName: string): void {
    const { namespace, name } = pod.metadata;
    const message = `Successfully assigned ${namespace}/${name} to ${nodeName}`;
    this.recorderOf(pod).event(objectReference(pods, pod), 'Normal', 'Scheduled', message);
  }

  /**
   * Reports a failure as an event and in the condition PodScheduled. nominated: the pod's new nominated node, '' for
   * none. Kubernetes: handleSchedulingFailure.
   */
  failed(pod: Pod, reason: 'Unschedulable' | 'SchedulerError', message: string, nominated?: string): void {
    this.recorderOf(pod).event(objectReference(pods, pod), 'Warning', 'FailedScheduling', message);
    const old = podCondition(pod, 'PodScheduled');
    const isNominationNew = nominated !== undefined && nominated !== (pod.status?.nominatedNodeName ?? '');
    const isSame = old?.status === 'False' && old.reason === reason && old.message === message;
    if (isSame && old.observedGeneration === pod.metadata.generation && !isNominationNew) return;
    const since = old?.status === 'False' ? old.lastTransitionTime : undefined;
    const lastTransitionTime = since ?? formatTime(this.clock.nowMs());
    this.patchStatus(pod, {
      conditions: [
        { type: 'PodScheduled', status: 'False', reason, message, lastTransitionTime, ...observedGenerationOf(pod) },
      ],
      ...(isNominationNew ? { nominatedNodeName: nominated === '' ? null : nominated } : {}),
    }).catch(this.onErrorUnlessGone);
  }

  /** Takes a pod's nominated node away. */
  denominate(pod: Pod): void {
    this.patchStatus(pod, { nominatedNodeName: null }).catch(this.onErrorUnlessGone);
  }

  /** Deletes a pod to make room for another. Kubernetes: framework/preemption, prepareCandidate. */
  async evict(victim: Pod, preemptor: Pod, nodeName: string): Promise<void> {
    if (victim.metadata.deletionTimestamp !== undefined) return;
    const condition = {
      type: 'DisruptionTarget',
      status: 'True',
      reason: 'PreemptionByScheduler',
      message: `${schedulerNameOf(preemptor)}: preempting to accommodate a higher priority pod`,
      lastTransitionTime: formatTime(this.clock.nowMs()),
      ...observedGenerationOf(victim),
    };
    try {
      await this.patchStatus(victim, { conditions: [condition] });
      await this.client.resource(pods).delete(victim.metadata);
      const message = `Preempted by pod ${preemptor.metadata.uid} on node ${nodeName}`;
      this.recorderOf(preemptor).event(objectReference(pods, victim), 'Normal', 'Preempted', message);
    } catch (error) {
      this.onErrorUnlessGone(error);
    }
  }

  dispose(): void {
    this.disposables.dispose();
  }

  private readonly onErrorUnlessGone = (error: unknown): void => {
    if (!hasReason(error, 'NotFound')) this.onError(error);
  };

  private recorderOf(pod: Pod): EventRecorder {
    const component = schedulerNameOf(pod);
    let recorder = this.recorders.get(component);
    if (recorder === undefined) {
      recorder = this.disposables.add(createEventRecorder({ client: this.client, clock: this.clock, component }));
      this.recorders.set(component, recorder);
    }
    return recorder;
  }

  private patchStatus(pod: Pod, status: object): Promise<Pod> {
    return this.client
      .resource(pods)
      .patch(
        pod.metadata,
        { metadata: { uid: pod.metadata.uid }, status },
        { type: 'application/strategic-merge-patch+json', subresource: 'status' },
      );
  }
}
