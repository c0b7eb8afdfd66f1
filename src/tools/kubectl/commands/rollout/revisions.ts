import {
  annotationDeploymentRevision,
  applyStrategicMergePatch,
  type KubernetesObject,
  type LabelSelector,
  type ObjectSchema,
  type PodTemplateSpec,
  selectorOf,
} from '../../../../kubernetes/api/index.ts';
import { textInside } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { patchSchemaOf } from '../../resources/patch-schema.ts';
import type { LoadedTarget } from '../../resources/select.ts';

/** A version that a controller has rolled out earlier. `rollout undo` can return to it. */
export interface Revision {
  readonly number: number;
  /** The ReplicaSet, or the DaemonSet or StatefulSet as it was in this version. */
  readonly object: KubernetesObject;
  readonly template: PodTemplateSpec;
  /** The patch that returns a DaemonSet or StatefulSet to this version; undefined for deployments. */
  readonly patch?: object;
  readonly changeCause: string;
}

/** An object with pods that it makes from a template. */
export type Controller = KubernetesObject & {
  readonly spec: {
    readonly selector?: LabelSelector;
    readonly template: PodTemplateSpec;
    readonly paused?: boolean;
  };
};

/** The revision number in the annotations of a Deployment or ReplicaSet. Kubernetes: deploymentutil.Revision. */
export const revisionOf = ({ metadata }: KubernetesObject): number =>
  Number(metadata.annotations?.[annotationDeploymentRevision] ?? 0);

/** Reads all revisions of an object, oldest first. Kubernetes: polymorphichelpers.HistoryViewer. */
export async function readRevisions(
  kubectl: Kubectl,
  { mapping, namespace, object }: LoadedTarget,
): Promise<readonly Revision[]> {
  const controller = object as Controller;
  const isDeployment = mapping.resource === 'deployments';
  const path = `/apis/apps/v1/namespaces/${encodeURIComponent(namespace)}/${isDeployment ? 'replicasets' : 'controllerrevisions'}`;
  const query = { labelSelector: selectorOf(controller.spec.selector).toString() };
  const { items } = await kubectl.api
    .get<{ readonly items: readonly KubernetesObject[] }>(path, { query })
    .catch((error: unknown) => {
      const what = isDeployment
        ? 'failed to retrieve replica sets from deployment'
        : `unable to find history controlled by ${mapping.kind}`;
      throw new Error(`${what} ${object.metadata.name}: ${textInside(error)}`);
    });
  const owned = items.filter(({ metadata }) =>
    metadata.ownerReferences?.some((owner) => owner.controller === true && owner.uid === object.metadata.uid),
  );
  return owned
    .map((item) => (isDeployment ? ofReplicaSet(item as Controller) : ofSet(controller, item as ControllerRevision)))
    .sort((a, b) => a.number - b.number);
}

const causeOf = ({ metadata }: KubernetesObject): string => metadata.annotations?.['kubernetes.io/change-cause'] ?? '';

function ofReplicaSet(replicaSet: Controller): Revision {
  return {
    number: revisionOf(replicaSet),
    object: { ...replicaSet, apiVersion: 'apps/v1', kind: 'ReplicaSet' },
    template: replicaSet.spec.template,
    changeCause: causeOf(replicaSet),
  };
}

type ControllerRevision = KubernetesObject & { readonly revision: number; readonly data: object };

function ofSet(set: Controller, revision: ControllerRevision): Revision {
  const schema = patchSchemaOf(set.apiVersion ?? '', set.kind ?? '') as ObjectSchema;
  const object = applyStrategicMergePatch(set, revision.data, schema);
  return {
    number: revision.revision,
    object,
    template: object.spec.template,
    patch: revision.data,
    changeCause: causeOf(revision),
  };
}
