import type { Message } from '../../../base/index.ts';
import type { LabelRequirement } from '../../../kubernetes/api/index.ts';
import type { Health } from '../../../kubernetes/health/index.ts';
import type { Labels, PodState } from '../graph-item.ts';

/** Names an object, which may not exist. */
export interface ObjectName {
  /** The same for all versions of a kind: see `keyOfObject`. */
  readonly key: string;
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace?: string | undefined;
  readonly name: string;
}

/** The part of an object that the view *Objects* draws. It never has a value of a Secret. */
export interface ObjectItem extends ObjectName {
  readonly uid: string;
  /** In RFC 3339. Empty for a manifest. */
  readonly createdAt: string;
  readonly owner?: (ObjectName & { readonly uid: string }) | undefined;
  readonly health: Health;
  readonly state?: Message | undefined;
  /** One fact that tells it from others of its kind: an image, a selector, a host. */
  readonly detail?: string | undefined;
  /** What `detail` tells, if a lesson can hide that. */
  readonly detailFact?: 'labels' | 'image' | undefined;
  readonly references: readonly Reference[];
  readonly selector?: PodSelector | undefined;
  /** For a workload: the selector by which it finds its own pods. It makes no line. */
  readonly ownSelector?: readonly LabelRequirement[] | undefined;
  /** For a role: its first rules, and how many it has. */
  readonly permissions?: { readonly rules: readonly Permission[]; readonly count: number } | undefined;
  /** For a Service: `80 → 8080`. */
  readonly ports?: readonly string[] | undefined;
  /** For a ConfigMap: its first keys, each with the start of its value. */
  readonly values?: readonly (readonly [key: string, value: string])[] | undefined;
  readonly clusterIp?: string | undefined;
  /** For a pod, and for the template of a workload. */
  readonly pod?: PodParts | undefined;
  /** Only for a pod that exists. */
  readonly run?: PodRun | undefined;
  /** How many pods a workload should have. */
  readonly wanted?: number | undefined;
  /** For the ReplicaSets of a Deployment: the newest has the highest. */
  readonly revision?: number | undefined;
  /** The cluster has made it. It is drawn only if something refers to it. */
  readonly isBuiltIn?: boolean | undefined;
  /** For an object that does not exist: the key of the workload whose template has it. */
  readonly plannedBy?: string | undefined;
}

/** A rule of a role. */
export interface Permission {
  /** As kubectl takes them: `pods, jobs.batch`. */
  readonly resources: string;
  readonly verbs: readonly string[];
}

/** What a line says about its two ends. */
export type Relation = 'owns' | 'selects' | 'routes' | 'calls' | 'uses' | 'binds' | 'grants' | 'scales' | 'covers';

/** A field that names another object. */
export interface Reference {
  readonly to: ObjectName;
  readonly field: string;
  readonly relation: Relation;
  /** The arrow points at the object that has the field. */
  readonly isReversed?: boolean | undefined;
  /** optional: the target may be missing. implied: drawn only if the target is. ifMissing: drawn only if it is broken. */
  readonly need?: 'optional' | 'implied' | 'ifMissing' | undefined;
  /** The Gateway has not accepted the route. */
  readonly isRefused?: boolean | undefined;
  /** For the backend of an Ingress or a route. */
  readonly rules?: readonly RouteRule[] | undefined;
}

/** Which requests go to which port of a Service. A part that is not given is ''. */
export interface RouteRule {
  readonly host: string;
  readonly path: string;
  readonly port: string;
}

/** A field that chooses pods by their labels. */
export interface PodSelector {
  readonly field: string;
  readonly relation: 'selects' | 'covers';
  /** Empty: all pods of the namespace. */
  readonly requirements: readonly LabelRequirement[];
  /** As kubectl writes it: `app=web`. */
  readonly text: string;
  /** The Service also sends requests to pods that are not ready. */
  readonly takesUnready?: boolean | undefined;
}

export interface PodParts {
  readonly labels: Labels;
  readonly containers: readonly ContainerItem[];
  /** The names of its emptyDir volumes. Other volumes are objects, with boxes of their own. */
  readonly emptyDirs?: readonly string[] | undefined;
  /** Their fields are relative to the pod. */
  readonly references: readonly Reference[];
}

export interface ContainerItem {
  readonly name: string;
  readonly image: string;
  readonly isInit?: boolean | undefined;
}

export interface PodRun {
  readonly state: PodState;
  /** As kubectl says it: `Running`, `CrashLoopBackOff`. */
  readonly status: string;
  readonly restarts: number;
  readonly node?: string | undefined;
}
