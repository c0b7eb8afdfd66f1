import type { Container, Job, Pod, PodTemplateSpec } from '../../../kubernetes/api/index.ts';
import { failureAnnotations } from './backoff.ts';
import { trackingFinalizer } from './finalizer.ts';
import { completionIndexKey } from './indexes.ts';

/** A pod to create. */
export interface NewPod {
  readonly generateName: string;
  readonly template: PodTemplateSpec;
}

/** The API server cuts a longer generateName, and the index at its end would be lost. */
const generateNameLengthMax = 58;
const indexVariable = {
  name: 'JOB_COMPLETION_INDEX',
  valueFrom: { fieldRef: { fieldPath: `metadata.labels['${completionIndexKey}']` } },
};

/** A pod of a Job without indexes. */
export function plainPod({ metadata, spec: { template } }: Job): NewPod {
  const finalizers = [...new Set([...(template.metadata?.finalizers ?? []), trackingFinalizer])];
  return {
    generateName: `${metadata.name}-`,
    template: { ...template, metadata: { ...template.metadata, finalizers } },
  };
}

/** The pod for an index, which it finds in its name, hostname, label, annotation and environment. */
export function indexedPod(job: Job, index: number, failedBefore: Pod | undefined): NewPod {
  const { name } = job.metadata;
  const { metadata, spec = { containers: [] } } = plainPod(job).template;
  const own = { [completionIndexKey]: String(index) };
  const failures = job.spec.backoffLimitPerIndex === undefined ? {} : failureAnnotations(job, failedBefore);
  const suffix = `-${index}-`;
  return {
    generateName: name.slice(0, generateNameLengthMax - suffix.length) + suffix,
    template: {
      metadata: {
        ...metadata,
        labels: { ...metadata?.labels, ...own },
        annotations: { ...metadata?.annotations, ...own, ...failures },
      },
      spec: {
        ...spec,
        hostname: `${name}-${index}`,
        containers: spec.containers.map(withIndexVariable),
        ...(spec.initContainers === undefined ? {} : { initContainers: spec.initContainers.map(withIndexVariable) }),
      },
    },
  };
}

function withIndexVariable(container: Container): Container {
  const { env = [] } = container;
  return env.some(({ name }) => name === indexVariable.name)
    ? container
    : { ...container, env: [...env, indexVariable] };
}
