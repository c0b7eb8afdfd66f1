import { createSharing, messageOf } from '../../../base/index.ts';
import {
  hasReason,
  type NewObject,
  type OwnerReference,
  type Pod,
  type PodTemplateSpec,
  type ResourceRef,
  type KubernetesObject,
} from '../../../kubernetes/api/index.ts';
import { type EventRecorder, objectReference, type ResourceClient } from '../../../kubernetes/client/index.ts';
import { isNamespaceTerminating } from './errors.ts';
import { newControllerReference } from './owners.ts';

/** Creates and deletes pods for an owner, and records events on the owner. Kubernetes: controller.RealPodControl. */
export interface PodControl<T extends KubernetesObject> {
  /** Rejects if the server refuses. The pod's name begins with generateName; default: the owner's name and a hyphen. */
  create(owner: T, template: PodTemplateSpec, generateName?: string): Promise<Pod>;
  /** Rejects if the server refuses. If the pod no longer exists, the error is NotFound and there is no event. */
  delete(owner: T, pod: Pod): Promise<void>;
}

/** Returns a pod control that writes with the given clients. */
export function createPodControl<T extends KubernetesObject>(
  ref: ResourceRef<T>,
  pods: ResourceClient<Pod>,
  recorder: EventRecorder,
): PodControl<T> {
  return {
    async create(owner, template, generateName) {
      try {
        const pod = await pods.create(podFromTemplate(ref, owner, template, generateName));
        recorder.event(objectReference(ref, owner), 'Normal', 'SuccessfulCreate', `Created pod: ${pod.metadata.name}`);
        return pod;
      } catch (error) {
        if (!isNamespaceTerminating(error))
          recorder.event(objectReference(ref, owner), 'Warning', 'FailedCreate', `Error creating: ${messageOf(error)}`);
        throw error;
      }
    },
    async delete(owner, pod) {
      try {
        await pods.delete(pod.metadata);
        recorder.event(objectReference(ref, owner), 'Normal', 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`);
      } catch (error) {
        if (!hasReason(error, 'NotFound'))
          recorder.event(objectReference(ref, owner), 'Warning', 'FailedDelete', `Error deleting: ${messageOf(error)}`);
        throw error;
      }
    },
  };
}

const sharedOwners = createSharing<readonly OwnerReference[]>();

/** The pod for a template. It shares the template's frozen parts. Kubernetes: controller.GetPodFromTemplate. */
export function podFromTemplate<T extends KubernetesObject>(
  ref: ResourceRef<T>,
  owner: T,
  template: PodTemplateSpec,
  generateName = `${owner.metadata.name}-`,
): NewObject<Pod> {
  const { labels, annotations, finalizers } = template.metadata ?? {};
  const { namespace } = owner.metadata;
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName,
      ...(namespace === undefined ? {} : { namespace }),
      ...(labels === undefined ? {} : { labels }),
      ...(annotations === undefined ? {} : { annotations }),
      ...(finalizers === undefined ? {} : { finalizers }),
      ownerReferences: sharedOwners([newControllerReference(ref, owner)]),
    },
    spec: template.spec ?? { containers: [] },
  };
}
