import {
  type ReplicaSet,
  replicaSets,
  type ReplicationController,
  replicationControllers,
  type ResourceRef,
  type Selector,
  selectorOf,
  selectorOfMap,
} from '../../../kubernetes/api/index.ts';

/** An object that keeps a number of pods running: a ReplicaSet, or a ReplicationController, which is older. */
export type ReplicaOwner = ReplicaSet | ReplicationController;

/** What differs between the two kinds. */
export interface ReplicaKind<T extends ReplicaOwner> {
  readonly ref: ResourceRef<T>;
  readonly selectorOf: (owner: T) => Selector;
  /** True if its status has terminatingReplicas. */
  readonly countsTerminating: boolean;
}

export const replicaSetKind: ReplicaKind<ReplicaSet> = {
  ref: replicaSets,
  selectorOf: (owner) => selectorOf(owner.spec.selector),
  countsTerminating: true,
};

export const replicationControllerKind: ReplicaKind<ReplicationController> = {
  ref: replicationControllers,
  selectorOf: (owner) => selectorOfMap(owner.spec.selector),
  countsTerminating: false,
};
