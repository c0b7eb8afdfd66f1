import { addTo } from '../../base/index.ts';
import type { App, AppSet, Workload } from './app.ts';
import {
  type AutoscalerItem,
  type GraphItem,
  type IngressItem,
  type OwnerName,
  type PodItem,
  type ServiceItem,
  type SliceItem,
  type WorkloadItem,
  workloadKinds,
} from './graph-item.ts';
import { groupApps } from './group-apps.ts';
import type { Policies } from './network-policies.ts';
import type { PodSet } from './pod-set.ts';

/** Owners can form a ring. Real ones have three levels: CronJob, Job, pod. */
const levelsMax = 10;

/** The apps, and the ways to find them. */
export interface Joined {
  readonly apps: readonly App[];
  /** By the uid of a workload or Service, and by the id of a set of pods. */
  readonly byUid: ReadonlyMap<string, App>;
  /** By kind/namespace/name: the workload at the top of a controller or behind an autoscaler, or a Service or policy itself. */
  readonly uids: ReadonlyMap<string, string>;
}

/** Pods that were made from one template. sample is one of them. */
export interface SampledSet {
  readonly pods: PodSet;
  readonly sample: PodItem;
}

/**
 * Finds out what belongs together: workloads by their owners, and Services by what they select. items has everything but
 * pods. setOfPod finds the set of a pod by namespace/name.
 */
export function joinApps(
  items: ReadonlyMap<string, GraphItem>,
  sampledSets: Iterable<SampledSet>,
  policies: Policies,
  setOfPod: (key: string) => string | undefined,
): Joined {
  const workloads = new Workloads(items);
  const uids = new Map<string, string>();
  const services: ServiceItem[] = [];
  const ingresses: IngressItem[] = [];
  const slices: SliceItem[] = [];
  for (const item of items.values()) {
    const key = `${item.kind}/${item.namespace ?? ''}/${item.name}`;
    if (isWorkload(item)) uids.set(key, workloads.topOf(item).uid);
    else if (item.kind === 'Service') {
      uids.set(key, item.uid);
      services.push(item);
    } else if (item.kind === 'Ingress') ingresses.push(item);
    else if (item.kind === 'EndpointSlice') slices.push(item);
  }
  for (const { uid, autoscaler } of workloads.all)
    if (autoscaler !== undefined) uids.set(`${autoscaler.kind}/${autoscaler.namespace}/${autoscaler.name}`, uid);
  const sets = [...sampledSets].map(({ pods, sample }): AppSet => {
    const owner = items.get(sample.owner?.uid ?? '');
    const known = owner !== undefined && isWorkload(owner) ? owner : undefined;
    const workload = known === undefined ? workloads.ofPod(sample) : workloads.topOf(known);
    const isNewest = sample.revision !== undefined && sample.revision === known?.updateRevision;
    const revision = isNewest ? Number.MAX_SAFE_INTEGER : (known?.revision ?? Date.parse(sample.createdAt));
    return { pods, workload, revision, revisionNumber: known?.revision };
  });
  const workloadOfSet = new Map(sets.map(({ pods, workload }) => [pods.id, workload.uid]));
  const namesItsPods = new Set(
    services.flatMap(({ selector, namespace, name }) => (selector === undefined ? [`${namespace}/${name}`] : [])),
  );
  const apps = groupApps({
    workloads: workloads.all,
    sets,
    services,
    ingresses,
    policies,
    slices: slices.filter(({ namespace, service }) => namesItsPods.has(`${namespace}/${service}`)),
    workloadOfPod: (key) => workloadOfSet.get(setOfPod(key) ?? ''),
  });
  const byUid = new Map<string, App>();
  for (const app of apps) {
    for (const { uid } of [...app.workloads, ...app.services]) byUid.set(uid, app);
    for (const { pods } of app.sets) byUid.set(pods.id, app);
    for (const { uid, kind, namespace, name } of app.policies) {
      uids.set(`${kind}/${namespace}/${name}`, uid);
      if (!byUid.has(uid)) byUid.set(uid, app);
    }
  }
  return { apps, byUid, uids };
}

const isWorkload = (item: GraphItem): item is WorkloadItem => (workloadKinds as readonly string[]).includes(item.kind);

/** The workloads at the top: a Deployment, and not its ReplicaSets. */
class Workloads {
  private readonly items: ReadonlyMap<string, GraphItem>;
  private readonly byUid = new Map<string, Workload>();
  /** By kind/namespace/name of their target. */
  private readonly autoscalers = new Map<string, AutoscalerItem>();
  /** The names of claims, by namespace/name without the number at its end. */
  private readonly claims = new Map<string, string[]>();

  constructor(items: ReadonlyMap<string, GraphItem>) {
    this.items = items;
    for (const item of items.values()) {
      if (item.kind === 'HorizontalPodAutoscaler')
        this.autoscalers.set(`${item.target.kind}/${item.namespace}/${item.target.name}`, item);
      if (item.kind === 'PersistentVolumeClaim')
        addTo(this.claims, `${item.namespace}/${item.name.replace(/\d+$/, '')}`, item.name);
    }
  }

  get all(): readonly Workload[] {
    return [...this.byUid.values()];
  }

  topOf(item: WorkloadItem): Workload {
    let top = item;
    for (let level = 0; top.owner !== undefined && level < levelsMax; level++) {
      const owner = this.items.get(top.owner.uid);
      if (owner === undefined || !isWorkload(owner)) return this.named(top.owner, top);
      top = owner;
    }
    const { uid, apiVersion, kind, namespace = '', name, createdAt, labels, wanted, partOf, task } = top;
    const autoscaler = this.autoscalers.get(`${kind}/${namespace}/${name}`);
    // Kubernetes names a claim after its template, its StatefulSet, and the number of its pod.
    const claims = top.claimTemplates?.flatMap(
      (template) => this.claims.get(`${namespace}/${template}-${name}-`) ?? [],
    );
    return this.keep({
      uid,
      apiVersion,
      kind,
      namespace,
      name,
      createdAt,
      labels,
      ...(wanted === undefined ? {} : { wanted }),
      ...(partOf === undefined ? {} : { partOf }),
      ...(task === undefined ? {} : { task }),
      ...(autoscaler === undefined ? {} : { autoscaler }),
      ...(claims === undefined ? {} : { claims }),
    });
  }

  /** The workload of a pod whose owner is not known: the pod itself, or an owner of which we have only the name. */
  ofPod(pod: PodItem): Workload {
    if (pod.owner !== undefined) return this.named(pod.owner, pod);
    const { uid, apiVersion, kind, namespace = '', name, createdAt, labels } = pod;
    return this.keep({ uid, apiVersion, kind, namespace, name, createdAt, labels, wanted: 1 });
  }

  private named(
    { uid, kind, name }: OwnerName,
    { namespace = '', createdAt, labels }: PodItem | WorkloadItem,
  ): Workload {
    return this.keep({ uid, apiVersion: undefined, kind, namespace, name, createdAt, labels });
  }

  private keep(workload: Workload): Workload {
    const known = this.byUid.get(workload.uid);
    if (known !== undefined) return known;
    this.byUid.set(workload.uid, workload);
    return workload;
  }
}
