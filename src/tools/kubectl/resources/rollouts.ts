/** What `kubectl rollout restart`, `history` and `undo` read and write. It sends nothing, so the editor uses it too. */
import { jsonEqual } from '../../../base/index.ts';
import {
  annotationDeploymentRevision,
  annotationLastApplied,
  applyStrategicMergePatch,
  formatTime,
  type KubernetesObject,
  type LabelSelector,
  labelPodTemplateHash,
  type ObjectSchema,
  type PodTemplateSpec,
  selectorOf,
} from '../../../kubernetes/api/index.ts';
import type { PatchType } from '../../../kubernetes/client/index.ts';
import { patchSchemaOf } from './patch-schema.ts';

/** A version that a controller has rolled out earlier. `rollout undo` can return to it. */
export interface Revision {
  readonly number: number;
  /** The ReplicaSet, or the DaemonSet or StatefulSet as it was in this version. */
  readonly object: KubernetesObject;
  readonly template: PodTemplateSpec;
  /** The patch that returns a DaemonSet or StatefulSet to this version; undefined for deployments. */
  readonly patch?: object;
  readonly changeCause: string;
  /** When this version was first rolled out. */
  readonly createdAt: string | undefined;
}

/** An object with pods that it makes from a template. */
export type Controller = KubernetesObject & {
  readonly spec: {
    readonly selector?: LabelSelector;
    readonly template: PodTemplateSpec;
    readonly paused?: boolean;
  };
};

/** The patch to send, or why there is none. `unchanged`: the template is the wanted one already. */
export type RolloutChange =
  | { readonly type: 'patch'; readonly patchType: PatchType; readonly body: object }
  | { readonly type: 'paused' }
  | { readonly type: 'unchanged' };

type ControllerRevision = KubernetesObject & { readonly revision: number; readonly data: object };

/** The annotation of a pod template that `rollout restart` sets. */
export const restartedAt = 'kubectl.kubernetes.io/restartedAt';
const revisionHistory = 'deployment.kubernetes.io/revision-history';

/** Annotations that a rollback doesn't change. They belong to the deployment, not to one of its versions. */
const kept = new Set([
  annotationLastApplied,
  annotationDeploymentRevision,
  revisionHistory,
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
]);

/** The revision number in the annotations of a Deployment or ReplicaSet. Kubernetes: deploymentutil.Revision. */
export const revisionOf = ({ metadata }: KubernetesObject): number =>
  Number(metadata.annotations?.[annotationDeploymentRevision] ?? 0);

/** The numbers that a Deployment's revision had before it was rolled out again, oldest first. Other kinds keep none. */
export const formerNumbersOf = ({ object }: Revision): readonly number[] =>
  (object.metadata.annotations?.[revisionHistory] ?? '').split(',').filter(Boolean).map(Number);

/** The list of apps/v1 that has the revisions of a controller. */
export function revisionListOf({ kind, spec }: Controller): {
  readonly resource: 'replicasets' | 'controllerrevisions';
  readonly labelSelector: string;
} {
  const resource = kind === 'Deployment' ? 'replicasets' : 'controllerrevisions';
  return { resource, labelSelector: selectorOf(spec.selector).toString() };
}

/** The revisions among the items of `revisionListOf`, oldest first. Kubernetes: polymorphichelpers.HistoryViewer. */
export function revisionsIn(controller: Controller, items: readonly KubernetesObject[]): readonly Revision[] {
  const isDeployment = controller.kind === 'Deployment';
  const owned = items.filter(({ metadata }) =>
    metadata.ownerReferences?.some((owner) => owner.controller === true && owner.uid === controller.metadata.uid),
  );
  return owned
    .map((item) => ({
      ...(isDeployment ? ofReplicaSet(item as Controller) : ofSet(controller, item as ControllerRevision)),
      changeCause: item.metadata.annotations?.['kubernetes.io/change-cause'] ?? '',
      createdAt: item.metadata.creationTimestamp ?? undefined,
    }))
    .sort((a, b) => a.number - b.number);
}

/** Two restarts within one second have the same template. Kubernetes: polymorphichelpers.defaultObjectRestarter. */
export function planRestart({ spec }: Controller, nowMs: number): RolloutChange {
  if (spec.paused === true) return { type: 'paused' };
  const now = formatTime(nowMs);
  if (spec.template.metadata?.annotations?.[restartedAt] === now) return { type: 'unchanged' };
  const body = { spec: { template: { metadata: { annotations: { [restartedAt]: now } } } } };
  return { type: 'patch', patchType: 'application/strategic-merge-patch+json', body };
}

/** Kubernetes: polymorphichelpers.Rollbacker. */
export function planRollback(controller: Controller, wanted: Revision): RolloutChange {
  if (controller.spec.paused === true) return { type: 'paused' };
  if (hasTemplateOf(controller, wanted)) return { type: 'unchanged' };
  return wanted.patch === undefined
    ? { type: 'patch', patchType: 'application/json-patch+json', body: wayBack(controller, wanted) }
    : { type: 'patch', patchType: 'application/strategic-merge-patch+json', body: wanted.patch };
}

/** True if the controller makes the pods of this revision. */
export const hasTemplateOf = ({ spec }: Controller, { template }: Revision): boolean =>
  jsonEqual(withoutHash(template), withoutHash(spec.template));

/** A template without what the controller and the server have added. */
export function withoutHash({ metadata, ...template }: PodTemplateSpec): PodTemplateSpec {
  const { [labelPodTemplateHash]: _, ...labels } = metadata?.labels ?? {};
  const { creationTimestamp: __, ...rest } = metadata ?? {};
  return { ...template, metadata: { ...rest, labels } } as PodTemplateSpec;
}

function ofReplicaSet(replicaSet: Controller): Pick<Revision, 'number' | 'object' | 'template'> {
  return {
    number: revisionOf(replicaSet),
    object: { ...replicaSet, apiVersion: 'apps/v1', kind: 'ReplicaSet' },
    template: replicaSet.spec.template,
  };
}

function ofSet(set: Controller, { revision, data }: ControllerRevision): Omit<Revision, 'changeCause' | 'createdAt'> {
  const schema = patchSchemaOf(set.apiVersion ?? '', set.kind ?? '') as ObjectSchema;
  const object = applyStrategicMergePatch(set, data, schema);
  return { number: revision, object, template: object.spec.template, patch: data };
}

function wayBack({ metadata }: Controller, { object, template }: Revision): readonly object[] {
  const own = Object.entries(metadata.annotations ?? {}).filter(([key]) => kept.has(key));
  const old = Object.entries(object.metadata.annotations ?? {}).filter(([key]) => !kept.has(key));
  return [
    { op: 'replace', path: '/spec/template', value: withoutHash(template) },
    { op: 'replace', path: '/metadata/annotations', value: Object.fromEntries([...own, ...old]) },
  ];
}
