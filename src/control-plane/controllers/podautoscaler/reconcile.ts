import {
  formatTime,
  hasReason,
  type HorizontalPodAutoscaler,
  horizontalPodAutoscalers,
  type HorizontalPodAutoscalerStatus,
  parseLabelSelector,
  type Pod,
  type Scale,
  type Selector,
  splitApiVersion,
} from '../../../kubernetes/api/index.ts';
import { jsonEqual, messageOf } from '../../../base/index.ts';
import { type ApiRequest, objectReference, unlessGone } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { resourceOfKind, type ServedResources } from '../shared/served-resources.ts';
import { normalize, remember, type Timeline } from './behavior.ts';
import { type ConditionReason, withCondition } from './conditions.ts';
import { MetricsClient } from './metrics-client.ts';
import { failureText, type Proposal, propose, type Situation } from './proposal.ts';
import { toleranceOf } from './replica-calculator.ts';
import { count } from '../shared/metrics.ts';

/** What the controller remembers of one autoscaler between passes. */
export interface Memory {
  recommendations: Timeline;
  changes: Timeline;
  selector?: Selector;
}

export interface PassContext extends ControllerContext {
  readonly resources: ServedResources;
  podsOf(namespace: string, selector: Selector): readonly Pod[];
  /** The keys of all autoscalers of the namespace that select one of these pods. */
  autoscalersOf(namespace: string, pods: readonly Pod[]): readonly string[];
}

interface Decision {
  readonly replicas: number;
  readonly why: string;
}

/** One look at an autoscaler: reads the metrics, scales, and writes the status. Kubernetes: reconcileAutoscaler. */
export class Pass {
  private readonly context: PassContext;
  private readonly autoscaler: HorizontalPodAutoscaler;
  private readonly memory: Memory;
  private readonly namespace: string;
  private readonly nowMs: number;
  private status: HorizontalPodAutoscalerStatus;

  constructor(context: PassContext, autoscaler: HorizontalPodAutoscaler, memory: Memory) {
    this.context = context;
    this.autoscaler = autoscaler;
    this.memory = memory;
    this.namespace = autoscaler.metadata.namespace ?? '';
    this.nowMs = context.clock.nowMs();
    this.status = autoscaler.status ?? { desiredReplicas: 0 };
  }

  async run(): Promise<void> {
    const scale = await this.askScale({ verb: 'get' }).catch((error: unknown) => this.fail('FailedGetScale', error));
    if (scale !== undefined) await this.follow(scale);
    const { autoscaler, status } = this;
    const change = (status.desiredReplicas ?? 0) - (status.currentReplicas ?? 0);
    const hasFailed = status.conditions?.some(({ reason }) => reason?.startsWith('Failed')) === true;
    const action = hasFailed || change === 0 ? 'none' : change > 0 ? 'scale_up' : 'scale_down';
    const error = hasFailed ? 'internal' : 'none';
    count(this.context, 'horizontal_pod_autoscaler_controller_reconciliations_total', { action, error });
    if (jsonEqual(status, autoscaler.status)) return;
    await unlessGone(this.context.client.resource(horizontalPodAutoscalers).updateStatus({ ...autoscaler, status }));
  }

  private async follow(scale: Scale): Promise<void> {
    const { memory, nowMs } = this;
    const current = scale.spec?.replicas ?? 0;
    const { currentReplicas: _, ...rest } = this.status;
    this.status = { ...rest, ...(current === 0 ? {} : { currentReplicas: current }), currentMetrics: [] };
    this.setCondition('SucceededGetScale');
    // So a new autoscaler, or a controller that has restarted, does not scale down at once.
    if (memory.recommendations.length === 0) memory.recommendations = remember([], current, nowMs);
    const decision = await this.decide(scale, current);
    if (decision === undefined) return;
    const { replicas, why } = decision;
    if (replicas !== current) {
      try {
        await this.rescale(scale, replicas);
      } catch (error) {
        this.event('Warning', 'FailedRescale', `New size: ${replicas}; reason: ${why}; error: ${messageOf(error)}`);
        return this.setCondition('FailedUpdateScale', messageOf(error));
      }
      this.setCondition('SucceededRescale', String(replicas));
      this.event('Normal', 'SuccessfulRescale', `New size: ${replicas}; reason: ${why}`);
      memory.changes = remember(memory.changes, replicas - current, nowMs);
      this.status = { ...this.status, lastScaleTime: formatTime(nowMs) };
    }
    this.status = { ...this.status, desiredReplicas: replicas };
  }

  /** Returns undefined if the metrics give no answer. */
  private async decide(scale: Scale, current: number): Promise<Decision | undefined> {
    const { memory, nowMs } = this;
    const { spec } = this.autoscaler;
    const { minReplicas = 1, maxReplicas } = spec;
    if (current === 0 && minReplicas !== 0) {
      this.setCondition('ScalingDisabled');
      return { replicas: 0, why: '' };
    }
    if (current > maxReplicas)
      return { replicas: maxReplicas, why: 'Current number of replicas above Spec.MaxReplicas' };
    if (current < minReplicas)
      return { replicas: minReplicas, why: 'Current number of replicas below Spec.MinReplicas' };
    const situation = this.situationOf(scale, current);
    const proposal = situation && (await this.highestProposal(situation));
    if (proposal === undefined) return undefined;
    const { replicas, stabilization, limit } = normalize(spec, memory, current, proposal.replicas, nowMs);
    memory.recommendations = remember(memory.recommendations, proposal.replicas, nowMs);
    this.setCondition('ValidMetricFound', proposal.name);
    this.setCondition(stabilization);
    this.setCondition(limit);
    if (proposal.replicas === current) return { replicas, why: '' };
    return {
      replicas,
      why: proposal.replicas > current ? `${proposal.name} above target` : 'All metrics below target',
    };
  }

  /** Finds the target's pods. Kubernetes: validateAndParseSelector. */
  private situationOf({ status }: Scale, replicas: number): Situation | undefined {
    const { context, namespace, nowMs } = this;
    const { selector: text = '', replicas: existing = 0 } = status ?? {};
    if (text === '') {
      this.event('Warning', 'SelectorRequired', 'selector is required');
      this.setCondition('InvalidSelector', "the HPA target's scale is missing a selector");
      return this.giveUp('selector is required');
    }
    const refuse = (reason: ConditionReason, message: string) => this.fail(reason, message) ?? this.giveUp(message);
    try {
      this.memory.selector = parseLabelSelector(text);
    } catch (error) {
      const message = `couldn't convert selector into a corresponding internal selector object: ${messageOf(error)}`;
      return refuse('InvalidSelector', message);
    }
    const pods = context.podsOf(namespace, this.memory.selector);
    const rivals = context.autoscalersOf(namespace, pods);
    if (rivals.length > 1)
      return refuse(
        'AmbiguousSelector',
        `pods by selector ${text} are controlled by multiple HPAs: [${rivals.join(' ')}]`,
      );
    const { scaleDown, scaleUp } = this.autoscaler.spec.behavior ?? {};
    const tolerance = { down: toleranceOf(scaleDown), up: toleranceOf(scaleUp) };
    const metrics = new MetricsClient(context.client.transport, context.resources, namespace);
    return { workload: { replicas, pods, tolerance, nowMs }, existing, namespace, selector: text, metrics };
  }

  /** While a metric fails, the others may add pods, but not remove any. Kubernetes: computeReplicasForMetrics. */
  private async highestProposal(situation: Situation): Promise<Proposal | undefined> {
    const { metrics = [] } = this.autoscaler.spec;
    const failures: { readonly reason: ConditionReason; readonly message: string; readonly text: string }[] = [];
    let highest: Proposal | undefined;
    for (const metric of metrics) {
      const proposal = await propose(metric, situation).catch((error: unknown) => {
        const reason = `FailedGet${metric.type}Metric` as ConditionReason;
        this.event('Warning', reason, messageOf(error));
        failures.push({ reason, message: messageOf(error), text: failureText(metric) });
      });
      const currentMetrics = [...(this.status.currentMetrics ?? []), proposal?.status ?? { type: '' }];
      this.status = { ...this.status, currentMetrics };
      if (proposal && proposal.replicas > (highest?.replicas ?? -1)) highest = proposal;
    }
    const [first] = failures;
    if (first === undefined || (highest?.replicas ?? -1) >= situation.workload.replicas) return highest;
    this.setCondition(first.reason, first.message);
    const share = `${failures.length} invalid out of ${metrics.length}`;
    return this.giveUp(`invalid metrics (${share}), first error is: ${first.text}: ${first.message}`);
  }

  /** The target's own controller may write at the same time, so a conflict is tried again. */
  private async rescale(scale: Scale, replicas: number, triesLeft = 5): Promise<void> {
    try {
      await this.askScale({ verb: 'update', body: { ...scale, spec: { replicas } } });
    } catch (error) {
      if (!hasReason(error, 'Conflict') || triesLeft === 1) throw error;
      await this.rescale(await this.askScale({ verb: 'get' }), replicas, triesLeft - 1);
    }
  }

  private async askScale(request: Pick<ApiRequest, 'verb' | 'body'>): Promise<Scale> {
    const { client, resources } = this.context;
    const { apiVersion = '', kind, name } = this.autoscaler.spec.scaleTargetRef;
    const found = resourceOfKind(resources, apiVersion, kind);
    if (found === undefined)
      throw new Error(`no matches for kind "${kind}" in group "${splitApiVersion(apiVersion).group}"`);
    const { group, version, resource } = found;
    const target = { group, version, resource, subresource: 'scale', namespace: this.namespace, name };
    return (await client.transport.request({ ...request, ...target })) as Scale;
  }

  private fail(reason: ConditionReason, error: unknown): undefined {
    this.event('Warning', reason, messageOf(error));
    this.setCondition(reason, messageOf(error));
  }

  private giveUp(message: string): undefined {
    this.event('Warning', 'FailedComputeMetricsReplicas', message);
  }

  private setCondition(reason: ConditionReason, detail = ''): void {
    const conditions = withCondition(this.status.conditions ?? [], reason, detail, formatTime(this.nowMs));
    this.status = { ...this.status, conditions };
  }

  private event(type: 'Normal' | 'Warning', reason: string, message: string): void {
    this.context.recorder.event(objectReference(horizontalPodAutoscalers, this.autoscaler), type, reason, message);
  }
}
