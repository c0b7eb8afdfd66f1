import type { HorizontalPodAutoscalerCondition } from '../../../kubernetes/api/index.ts';

type Conditions = readonly HorizontalPodAutoscalerCondition[];

const able = (message: string) => ({ type: 'AbleToScale', status: 'True', message });
const unable = (message: string) => ({ type: 'AbleToScale', status: 'False', message });
const inactive = (message: string) => ({ type: 'ScalingActive', status: 'False', message });
const limited = (message: string) => ({ type: 'ScalingLimited', status: 'True', message });
const noMetric = inactive('the HPA was unable to compute the replica count: ');

/** The conditions by their reason. Some messages go on with a detail. */
const conditions = {
  SucceededGetScale: able("the HPA controller was able to get the target's current scale"),
  SucceededRescale: able('the HPA controller was able to update the target scale to '),
  ReadyForNewScale: able('recommended size matches current size'),
  ScaleUpStabilized: able(
    'recent recommendations were lower than current one, applying the lowest recent recommendation',
  ),
  ScaleDownStabilized: able(
    'recent recommendations were higher than current one, applying the highest recent recommendation',
  ),
  FailedGetScale: unable("the HPA controller was unable to get the target's current scale: "),
  FailedUpdateScale: unable('the HPA controller was unable to update the target scale: '),
  ValidMetricFound: {
    type: 'ScalingActive',
    status: 'True',
    message: 'the HPA was able to successfully calculate a replica count from ',
  },
  ScalingDisabled: inactive('scaling is disabled since the replica count of the target is zero'),
  InvalidSelector: inactive(''),
  AmbiguousSelector: inactive(''),
  FailedGetResourceMetric: noMetric,
  FailedGetContainerResourceMetric: noMetric,
  FailedGetPodsMetric: noMetric,
  FailedGetObjectMetric: noMetric,
  FailedGetExternalMetric: noMetric,
  DesiredWithinRange: {
    type: 'ScalingLimited',
    status: 'False',
    message: 'the desired count is within the acceptable range',
  },
  TooManyReplicas: limited('the desired replica count is more than the maximum replica count'),
  TooFewReplicas: limited('the desired replica count is less than the minimum replica count'),
  ScaleUpLimit: limited('the desired replica count is increasing faster than the maximum scale rate'),
  ScaleDownLimit: limited('the desired replica count is decreasing faster than the maximum scale rate'),
};

export type ConditionReason = keyof typeof conditions;

/** Sets the condition that has this reason. Its time changes only with its status. */
export function withCondition(all: Conditions, reason: ConditionReason, detail: string, nowText: string): Conditions {
  const { type, status, message } = conditions[reason];
  const old = all.find((condition) => condition.type === type);
  const lastTransitionTime = (old?.status === status ? old.lastTransitionTime : undefined) ?? nowText;
  const next = { type, status, lastTransitionTime, reason, message: message + detail };
  return old === undefined ? [...all, next] : all.map((condition) => (condition === old ? next : condition));
}
