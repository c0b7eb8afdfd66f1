import type { CronJob, ObjectMeta } from '../../../kubernetes/api/index.ts';

/** The Job that runs a CronJob now, without a namespace. Kubernetes: kubectl/pkg/cmd/create, createJobFromCronJob. */
export function manualJobOf(
  { metadata, spec: { jobTemplate } }: CronJob,
  name: string,
): Record<'apiVersion' | 'kind', string> & { readonly metadata: Partial<ObjectMeta>; readonly spec: unknown } {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name,
      labels: jobTemplate.metadata?.labels,
      annotations: { 'cronjob.kubernetes.io/instantiate': 'manual', ...jobTemplate.metadata?.annotations },
      ownerReferences: [
        { apiVersion: 'batch/v1', kind: 'CronJob', name: metadata.name, uid: metadata.uid, controller: true },
      ],
    } as Partial<ObjectMeta>,
    spec: jobTemplate.spec,
  };
}
