import {
  controllerOf,
  type EndpointSlice,
  type KubernetesObject,
  type Pod,
  type RequestTrace,
} from '../../kubernetes/api/index.ts';
import { type PodPhase, podState } from '../graph/index.ts';
import { type Burst, isFromComponent, isRefused, startMsOf } from './request-log.ts';

/** A write that followed from a user's request. */
export interface Effect {
  readonly write: RequestTrace;
  /** owned: a controller writes an object that is no pod. refused: it could not create a pod. */
  readonly type: PodPhase | 'owned' | 'unschedulable' | 'endpoints' | 'refused';
  /** Effects of one round are told together. A rolling update has many rounds. */
  readonly round: number;
  /** The user's request that it followed from. */
  readonly cause: RequestTrace;
  /** The kind of the object's owner. */
  readonly ownerKind?: string | undefined;
  /** The object after the write. Of pods, it is read only for the first of each round. */
  readonly object?: KubernetesObject | undefined;
}

/** Reads the object of a write, as it was after the write or just before it. Undefined: it did not exist. */
export type ReadState = (write: RequestTrace, when: 'before' | 'after') => Promise<KubernetesObject | undefined>;

/** Controllers react at once. What they write after so long a rest has another cause. */
const restMsMax = 30_000;
/** The most owners and EndpointSlices that are read for one burst. */
const readsMax = 60;
const requestsMax = 20;
const reportsMax = 12;

interface FollowedPod {
  readonly round: number;
  readonly cause: RequestTrace;
  readonly isLead: boolean;
  phase: PodPhase;
  reports: number;
}

/** Finds the writes that followed from a burst, by the owners of their objects. traces: oldest first. */
export async function gatherEffects(
  read: ReadState,
  traces: readonly RequestTrace[],
  burst: Burst,
): Promise<readonly Effect[]> {
  const follower = new EffectFollower(read);
  const requests = new Set(burst.filter((request) => !isRefused(request)).slice(0, requestsMax));
  const first = Number(burst[0].metadata.name);
  for (const trace of traces) {
    if (Number(trace.metadata.name) < first) continue;
    if (requests.has(trace)) await follower.addRequest(trace);
    else if (isFromComponent(trace)) await follower.addWrite(trace);
    else if (!isRefused(trace) && !burst.includes(trace)) await follower.addLaterRequest(trace);
  }
  return follower.effects;
}

/** True for a request that deletes an object, or evicts a pod. */
export const isDeletion = ({ spec }: RequestTrace): boolean =>
  spec.verb.startsWith('delete') || spec.subresource === 'eviction';

const keyOf = ({ spec }: RequestTrace): string => `${spec.namespace}/${spec.name}`;

class EffectFollower {
  readonly effects: Effect[] = [];
  private readonly read: ReadState;
  /** The uids of the changed objects and of all that they own, each with the request that changed it. */
  private readonly family = new Map<string, RequestTrace>();
  private readonly deletedNamespaces = new Map<string, RequestTrace>();
  private readonly pods = new Map<string, FollowedPod>();
  /** Pods whose names differ only in their last part have the same owner, so one of them is read. */
  private readonly samples = new Map<string, KubernetesObject | undefined>();
  /** The rounds that have a lead pod, for new and for deleted pods. */
  private readonly leads = new Set<string>();
  /** The round of each changed owner's latest write. */
  private readonly rounds = new Map<string, number>();
  private readonly roundCounts = new Map<RequestTrace, number>();
  private readsLeft = readsMax;
  private latestMs = 0;
  private isOpen = true;

  constructor(read: ReadState) {
    this.read = read;
  }

  async addRequest(request: RequestTrace): Promise<void> {
    const { resource, name = '', subresource } = request.spec;
    this.latestMs = startMsOf(request);
    const object = await this.stateOf(request);
    if (object === undefined) return;
    this.family.set(object.metadata.uid, request);
    if (resource === 'namespaces' && isDeletion(request)) this.deletedNamespaces.set(name, request);
    if (resource !== 'pods') return;
    const owner = controllerOf(object) ?? controllerOf((await this.read(request, 'before')) ?? object);
    if (owner !== undefined) this.family.set(owner.uid, request); // it may replace the pod
    if (isDeletion(request)) await this.addPod(request, 'ending', request, 0);
    else if (subresource === undefined && request.status.code === 201)
      await this.addPod(request, 'created', request, 0);
  }

  /** What controllers do after another change of the same objects belongs to that change. */
  async addLaterRequest(request: RequestTrace): Promise<void> {
    if (!this.isOpen || this.readsLeft-- <= 0) return;
    const object = await this.stateOf(request);
    const uids = object === undefined ? [] : [object.metadata.uid, controllerOf(object)?.uid ?? ''];
    if (uids.some((uid) => this.family.has(uid))) this.isOpen = false;
  }

  async addWrite(write: RequestTrace): Promise<void> {
    const { resource, subresource, user, namespace } = write.spec;
    const pod = resource === 'pods' ? this.pods.get(keyOf(write)) : undefined;
    const isByController = !user.startsWith('system:node:') && user !== 'system:kube-scheduler';
    if (pod !== undefined && !isByController) return isRefused(write) ? undefined : this.followPod(write, pod);
    if (!this.isOpen || !isByController || subresource !== undefined || namespace === undefined) return;
    if (startMsOf(write) - this.latestMs > restMsMax || resource === 'endpoints') return;
    if (isRefused(write)) return this.addRefusal(write);
    return resource === 'endpointslices' ? this.addSlice(write) : this.addOwned(write);
  }

  private async addOwned(write: RequestTrace): Promise<void> {
    const { resource, namespace = '', name, verb } = write.spec;
    if (name === undefined) return;
    const isPod = resource === 'pods';
    const object = await this.sampleOf(write, isPod ? keyOf(write).replace(/-[^-]*$/, '') : write.metadata.name);
    const owner = object && controllerOf(object);
    const cause = this.family.get(owner?.uid ?? '') ?? this.deletedNamespaces.get(namespace);
    if (object === undefined || cause === undefined) return;
    if (isPod) {
      const round = this.rounds.get(owner?.uid ?? '') ?? 0;
      const phase = verb === 'create' ? 'created' : isDeletion(write) ? 'ending' : undefined;
      const known = this.pods.get(keyOf(write));
      if (phase !== undefined && known?.phase !== phase) await this.addPod(write, phase, cause, round, owner?.kind);
      return;
    }
    this.family.set(object.metadata.uid, cause);
    if (resource === 'controllerrevisions' || !(await this.isWorthTelling(write, object))) return;
    const round = resource === 'replicasets' && !isDeletion(write) ? (this.roundCounts.get(cause) ?? 0) : 0;
    if (resource === 'replicasets') this.roundCounts.set(cause, round + 1);
    this.rounds.set(object.metadata.uid, round);
    this.push({ write, type: 'owned', round, cause, ownerKind: owner?.kind, object });
  }

  /** Of changes, only those of the number of replicas are told. Others are notes and finalizers. */
  private async isWorthTelling(write: RequestTrace, after: KubernetesObject): Promise<boolean> {
    if (write.spec.verb === 'create' || isDeletion(write)) return true;
    return replicasOf(await this.read(write, 'before')) !== replicasOf(after);
  }

  private async addPod(
    write: RequestTrace,
    phase: PodPhase,
    cause: RequestTrace,
    round: number,
    ownerKind?: string,
  ): Promise<void> {
    const isLead = !this.leads.has(`${phase}/${round}`);
    this.leads.add(`${phase}/${round}`);
    this.pods.set(keyOf(write), { round, cause, isLead, phase, reports: 0 });
    const object = isLead ? await this.stateOf(write) : undefined;
    this.push({ write, type: phase, round, cause, ownerKind, object });
  }

  /** A write of the scheduler or of a kubelet. */
  private async followPod(write: RequestTrace, pod: FollowedPod): Promise<void> {
    const { round, cause, isLead, phase } = pod;
    const { subresource, user } = write.spec;
    const add = async (type: Effect['type']): Promise<void> =>
      this.push({ write, type, round, cause, object: isLead ? await this.stateOf(write) : undefined });
    if (phase === 'removed' || (phase === 'ending') !== isDeletion(write)) return;
    if (phase === 'ending') return add((pod.phase = 'removed'));
    if (subresource === 'binding') return add((pod.phase = 'bound'));
    if (user === 'system:kube-scheduler') return add('unschedulable');
    if (phase === 'created' || phase === 'bound') await add((pod.phase = 'started'));
    if (pod.phase === 'reported' || pod.reports++ >= reportsMax) return;
    if (!isLead || isSettled((await this.read(write, 'after')) as Pod | undefined)) await add((pod.phase = 'reported'));
  }

  private async addSlice(write: RequestTrace): Promise<void> {
    const slice = await this.sampleOf(write, write.metadata.name);
    if (slice === undefined) return;
    const ofService = this.family.get(controllerOf(slice)?.uid ?? '');
    // The controller also replaces slices of a Service that stays.
    if (isDeletion(write) && (ofService === undefined || !isDeletion(ofService))) return;
    const [before, after] = [readyPodsOf(await this.read(write, 'before')), readyPodsOf(slice)];
    const changed = [...before, ...after].filter((name) => before.has(name) !== after.has(name));
    const [pod] = changed.flatMap((name) => this.pods.get(`${write.spec.namespace}/${name}`) ?? []);
    const cause = ofService ?? pod?.cause;
    if (cause !== undefined) this.push({ write, type: 'endpoints', round: 0, cause, object: slice });
  }

  /** A refused pod has no owner to read, so its namespace and the moment decide. */
  private addRefusal(write: RequestTrace): void {
    const { resource, verb, namespace } = write.spec;
    const cause = [...this.family.values()].find(
      ({ spec }) => spec.namespace === namespace && workloads.test(spec.resource),
    );
    const isFirst = this.effects.every(({ type }) => type !== 'refused');
    if (
      resource === 'pods' &&
      verb === 'create' &&
      cause !== undefined &&
      isFirst &&
      startMsOf(write) - this.latestMs < 1000
    )
      this.push({ write, type: 'refused', round: 0, cause });
  }

  private push(effect: Effect): void {
    this.effects.push(effect);
    this.latestMs = startMsOf(effect.write);
  }

  private async sampleOf(write: RequestTrace, key: string): Promise<KubernetesObject | undefined> {
    if (!this.samples.has(key) && this.readsLeft-- > 0) this.samples.set(key, await this.stateOf(write));
    return this.samples.get(key);
  }

  private stateOf(write: RequestTrace): Promise<KubernetesObject | undefined> {
    return this.read(write, isDeletion(write) ? 'before' : 'after');
  }
}

const workloads = /^(deployments|replicasets|replicationcontrollers|statefulsets|daemonsets|jobs)$/;

/** How many pods an object wants, if it has such a number. */
export const replicasOf = (object: KubernetesObject | undefined): number | undefined =>
  (object as { readonly spec?: { readonly replicas?: number } } | undefined)?.spec?.replicas;

/** True if the pod is ready, has ended, or is in trouble. */
function isSettled(pod: Pod | undefined): boolean {
  return pod !== undefined && ['ready', 'done', 'broken'].includes(podState(pod).state);
}

/** The names of the ready pods in an EndpointSlice. */
export function readyPodsOf(slice: KubernetesObject | undefined): ReadonlySet<string> {
  const endpoints = (slice as EndpointSlice | undefined)?.endpoints ?? [];
  return new Set(
    endpoints.flatMap(({ targetRef, conditions }) => (conditions?.ready === true && targetRef?.name) || []),
  );
}
