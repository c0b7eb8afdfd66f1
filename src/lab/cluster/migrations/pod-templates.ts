import {
  controllerRevisions,
  daemonSets,
  type Deployment,
  deployments,
  type KubernetesObject,
  type ResourceRef,
  replicaSets,
  statefulSets,
} from '../../../kubernetes/api/index.ts';
import type { StoredObjects } from './stored-objects.ts';

export type PodTemplate = Deployment['spec']['template'];

/**
 * Replaces each template of a Deployment, DaemonSet or StatefulSet for which `change` returns another one. It also gets
 * the copies in ReplicaSets and ControllerRevisions, so that no controller takes the change for a rollout.
 */
export function updatePodTemplates(
  objects: StoredObjects,
  change: (template: PodTemplate, holder: KubernetesObject) => PodTemplate | undefined,
): void {
  const changed = (owner: Pick<Deployment, 'spec'>, holder: KubernetesObject) => {
    const template = change(owner.spec.template, holder);
    return template && { ...owner, spec: { ...owner.spec, template } };
  };
  for (const ref of [deployments, replicaSets, daemonSets, statefulSets] as ResourceRef<Deployment>[])
    objects.update(ref, (workload) => changed(workload, workload) as Deployment | undefined);
  objects.update(controllerRevisions, (revision) => {
    const data = changed(revision.data as unknown as Pick<Deployment, 'spec'>, revision);
    return data && ({ ...revision, data } as unknown as typeof revision);
  });
}
