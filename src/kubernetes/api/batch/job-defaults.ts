import { defaultPodTemplate } from '../core/pod-spec/pod-spec-defaults.ts';
import { int32Max } from '../field-checks.ts';
import { withTemplateLabels } from '../strategy-parts.ts';
import type { Job, JobSpec, PodFailurePolicy } from '../types.ts';
import { mapShared, withFields } from '../with-fields.ts';

/** Kubernetes: pkg/apis/batch/v1, SetDefaults_Job. */
export function defaultJob(job: Job): Job {
  const spec = defaultJobTemplateSpec(job.spec);
  const result = withFields(job, {
    spec: withFields(spec, {
      completions: spec.completions ?? (spec.parallelism === undefined ? 1 : undefined),
      parallelism: spec.parallelism ?? 1,
      backoffLimit: spec.backoffLimit ?? (spec.backoffLimitPerIndex === undefined ? 6 : int32Max),
      completionMode: spec.completionMode ?? 'NonIndexed',
      suspend: spec.suspend ?? false,
      podReplacementPolicy: spec.podReplacementPolicy ?? (spec.podFailurePolicy ? 'Failed' : 'TerminatingOrFailed'),
      manualSelector: spec.manualSelector ?? false,
    }),
  });
  return withTemplateLabels(result, spec.template?.metadata?.labels);
}

/** Fills in the defaults that a job template gets: for its pod template, and for conditions in the failure policy. */
export function defaultJobTemplateSpec(spec: JobSpec | undefined): JobSpec {
  const template = defaultPodTemplate(spec?.template);
  const policy = spec?.podFailurePolicy && defaultFailurePolicy(spec.podFailurePolicy);
  if (spec !== undefined && template === spec.template && policy === spec.podFailurePolicy) return spec;
  return { ...spec, template, ...(policy ? { podFailurePolicy: policy } : {}) };
}

/** Kubernetes: SetDefaults_PodFailurePolicyOnPodConditionsPattern. */
function defaultFailurePolicy(policy: PodFailurePolicy): PodFailurePolicy {
  const rules = mapShared(policy.rules ?? [], (rule) => {
    if (!rule.onPodConditions) return rule;
    const onPodConditions = mapShared(rule.onPodConditions, (pattern) =>
      pattern.status ? pattern : { ...pattern, status: 'True' },
    );
    return withFields(rule, { onPodConditions });
  });
  return withFields(policy, { rules });
}
