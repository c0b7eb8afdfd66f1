// What a tab of the graph says about a cluster, as plain data. The graph and the oracle each make one of these.

export const tabs = ['apps', 'objects'] as const;
export type Tab = (typeof tabs)[number];

/** Names an object: `Pod shop/web-0`, `Node node-1`. */
export type Id = string;

/** The id of an object. */
export function idOf(
  kind: string,
  { namespace, name }: { readonly namespace?: string | undefined; readonly name: string },
): Id {
  return namespace ? `${kind} ${namespace}/${name}` : `${kind} ${name}`;
}

/** A fact that is absent or undefined is not claimed. Texts are as kubectl prints them. */
export interface Claims {
  readonly pods: readonly PodClaim[];
  readonly workloads: readonly WorkloadClaim[];
  readonly services: readonly ServiceClaim[];
  readonly nodes: readonly NodeClaim[];
  readonly stacks: readonly StackClaim[];
  readonly lines: readonly LineClaim[];
}

export interface PodClaim {
  readonly id: Id;
  /** The column STATUS. */
  readonly status?: string | undefined;
  /** The column READY: `1/2`. */
  readonly ready?: string | undefined;
  readonly restarts?: number | undefined;
  /** '' while it has none. */
  readonly node?: string | undefined;
  /** It is ready, not terminating, and not on a lost node. The colour that a reason of *Why?* adds does not count. */
  readonly looksHealthy?: boolean | undefined;
  /** Of more than `containersMax` containers, any that many. */
  readonly containers: readonly ContainerClaim[];
}

export const containersMax = 4;

export interface ContainerClaim {
  readonly name: string;
  readonly role?: 'init' | 'sidecar' | 'main' | undefined;
  /** A container without a status is waiting. */
  readonly state?: 'waiting' | 'running' | 'terminated' | undefined;
  readonly isReady?: boolean | undefined;
}

/** *Apps* has only the workloads that exist and have no controller. A CronJob has none of these facts. */
export interface WorkloadClaim {
  readonly id: Id;
  readonly ready?: number | undefined;
  readonly desired?: number | undefined;
  /** A Job's column COMPLETIONS, in place of the other two: `1/3`. */
  readonly completions?: string | undefined;
}

export interface ServiceClaim {
  readonly id: Id;
  readonly type?: string | undefined;
  /** `None` for a headless Service, and '' for kubectl's `<none>`. */
  readonly clusterIp?: string | undefined;
  /** The column EXTERNAL-IP, with `<pending>`. '' for `<none>`. */
  readonly externalAddress?: string | undefined;
  /** The column PORT(S): `80:30123/TCP`. '' for `<none>`. */
  readonly ports?: string | undefined;
}

export interface NodeClaim {
  readonly id: Id;
  readonly isReady?: boolean | undefined;
  readonly isCordoned?: boolean | undefined;
  readonly reservedCpuMilli?: number | undefined;
  readonly reservedMemoryBytes?: number | undefined;
}

/** One box for several pods, or for old ReplicaSets. Its members are in no other list, but they are the ends of lines. */
export interface StackClaim {
  readonly members: readonly Id[];
  /** How many of its pods look healthy. */
  readonly readyCount?: number | undefined;
}

/**
 * - owns: in *Objects* the direct owner of a pod or workload, and in *Apps* a pod's top controller, also a custom
 *   or deleted one.
 * - sends: Service → pod. Idle if the pod is selected or listed, but gets no requests.
 * - covers: NetworkPolicy or PodDisruptionBudget → pod.
 * - routes: Ingress or HTTPRoute → Service. Broken if one of its paths lacks the class, the Service or the port.
 *   *Apps* draws routes at their Service, so it has none to a missing one.
 * - uses: pod → ConfigMap, Secret or claim. If that is missing, the line is broken, or idle if it is optional.
 *   *Apps* only names them, so its lines are always fine.
 *
 * The line of a stack stands for all its members, and has the best of their states.
 */
export interface LineClaim {
  readonly from: Id;
  readonly kind: 'owns' | 'sends' | 'covers' | 'routes' | 'uses';
  readonly to: Id;
  readonly state: 'fine' | 'idle' | 'broken';
}

/** What the overview of *Objects* claims. */
export interface OverviewClaims {
  /** members: its workloads, pods and Services. count: `2/3`, or a single pod's `1/1 Running`. */
  readonly apps: readonly {
    readonly members: readonly Id[];
    readonly count: string;
    readonly ports: readonly number[];
  }[];
  /** Each leads to any member of its app. */
  readonly routes: readonly LineClaim[];
}

type Facts<Claim> = readonly Exclude<keyof Claim, 'id' | 'name' | 'containers'>[];

/** What a tab must claim. Any other fact that it claims must be true too. */
export interface ExpectedClaims {
  readonly pod: Facts<PodClaim>;
  readonly container: Facts<ContainerClaim>;
  readonly workload: Facts<WorkloadClaim>;
  readonly service: Facts<ServiceClaim>;
  /** Undefined: the tab has no nodes. */
  readonly node: Facts<NodeClaim> | undefined;
  /** The kinds from which lines of `covers` and `routes` start. */
  readonly lineSources: readonly string[];
}

const inBothTabs = {
  container: ['role', 'state', 'isReady'],
  workload: ['ready', 'desired', 'completions'],
  service: ['type', 'clusterIp', 'externalAddress', 'ports'],
} as const;

export const expectedClaims: Readonly<Record<Tab, ExpectedClaims>> = {
  apps: {
    ...inBothTabs,
    pod: ['status', 'ready', 'restarts', 'node', 'looksHealthy'],
    node: ['isReady', 'isCordoned', 'reservedCpuMilli', 'reservedMemoryBytes'],
    lineSources: ['NetworkPolicy', 'Ingress'],
  },
  objects: {
    ...inBothTabs,
    pod: ['status', 'ready', 'looksHealthy'],
    service: ['type', 'externalAddress', 'ports'],
    node: undefined,
    lineSources: ['NetworkPolicy', 'PodDisruptionBudget', 'Ingress', 'HTTPRoute'],
  },
};
