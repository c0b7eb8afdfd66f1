import { type Disposable, Emitter } from '../../../base/index.ts';
import {
  formatMicroTime,
  formatTime,
  isSystemNamespace,
  type Moment,
  type MomentObject,
  type Node,
  type Pod,
} from '../../../kubernetes/api/index.ts';
import type { WatchEvent } from '../../../kubernetes/client/index.ts';
import type { StoreStatus } from '../../etcd/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { ComputedResource } from '../registry/computed/computed.ts';
import type { RequestNote } from '../tracing/index.ts';
import type { ResourceCache } from '../watchcache/index.ts';
import type { Journal } from './journal.ts';
import { isNodeLost, isReady, podTrouble } from './pod-trouble.ts';

/** At most this many moments are remembered, about 1 MB. */
const momentsMax = 2000;
/** Pods that become ready within this time make one moment together. */
const progressMs = 100;
/** The moments of earlier runs are read after this time, so that the cluster starts no later. */
const readDelayMs = 2000;
const nameLength = 10;
const labGroup = 'lab.drydock.dev';

export interface MomentsOptions {
  readonly clock: Clock;
  readonly status: () => StoreStatus;
  /** Where moments outlive the process. Undefined: nowhere. */
  readonly journal: Journal | undefined;
}

/** What a moment tells, besides its revision and time. */
type Story = Omit<Moment['spec'], 'revision' | 'time' | 'readyPods'>;

/**
 * Remembers at which revisions something worth seeing happened. It follows the caches of pods and nodes, and the
 * requests that people send.
 */
export class Moments implements ComputedResource {
  private readonly options: MomentsOptions;
  private readonly changes = new Emitter<readonly WatchEvent[]>();
  /** In the order of revisions. */
  private moments: Moment[] = [];
  /** Counts all moments, also those that were replaced. */
  private sequence = 1;
  private readyPods = 0;
  private isStarted = false;
  /** The latest change that an API server has seen, and the cache of pods of that server. */
  private latest: { revision: number; source?: ResourceCache } = { revision: 0 };
  private reading: Disposable | undefined;
  private progress: { revision: number; timer: Disposable } | undefined;

  constructor(options: MomentsOptions) {
    this.options = options;
  }

  get revision(): number {
    return this.sequence;
  }

  /**
   * Follows the caches of an API server, which must be loaded. Of several servers, the first that sees a change tells
   * it. The moments of earlier runs come a little later.
   */
  follow(pods: ResourceCache, nodes: ResourceCache): void {
    let readyPods = 0;
    let isFollowing = false;
    const isNews = (revision: number) => {
      const { latest } = this;
      if (!isFollowing || !this.isStarted || revision < latest.revision) return false;
      if (revision === latest.revision && latest.source !== pods) return false;
      latest.revision = revision;
      latest.source = pods;
      this.readyPods = readyPods;
      return true;
    };
    pods.onChange((pod, previous) => {
      if (isSystemNamespace((pod ?? previous)?.metadata.namespace ?? '')) return;
      const change = Number(isReady(pod as Pod | undefined)) - Number(isReady(previous as Pod | undefined));
      readyPods += change;
      if (isNews(pods.revision))
        this.podChanged(pods.revision, pod as Pod | undefined, previous as Pod | undefined, change !== 0);
    });
    nodes.onChange((node, previous) => {
      const isLost = node !== undefined && previous !== undefined && isNodeLost(node as Node, previous as Node);
      if (isLost && isNews(nodes.revision))
        this.add(nodes.revision, { type: 'Trouble', reason: 'NodeLost', object: objectOf('nodes', node as Node) });
    });
    isFollowing = true;
    this.readyPods = readyPods;
    if (!this.isStarted) this.start();
  }

  private start(): void {
    const { journal, clock } = this.options;
    this.isStarted = true;
    const { revision } = this.options.status();
    if (journal !== undefined)
      this.reading = clock.schedule(readDelayMs, () => void this.readEarlier(journal, revision));
  }

  stop(): void {
    this.isStarted = false;
    this.progress?.timer.dispose();
    this.reading?.dispose();
    void this.options.journal?.close();
  }

  /** Notes that the whole cluster was put back, at the revision of that write. */
  noteRestore(revision: number, undoRevision: number): void {
    if (!this.isStarted) return;
    if (!this.moments.some((moment) => revisionOf(moment) === undoRevision))
      this.add(undoRevision, { type: 'Change', verb: 'snapshot' });
    this.add(revision, { type: 'Change', verb: 'restore' });
  }

  /** Notes a request from outside. Only changes by people count. */
  noteRequest(note: RequestNote): void {
    const { user, verb, command, group, resource, subresource, namespace, name = '' } = note;
    if (!this.isStarted || note.revision === 0 || user.name.startsWith('system:') || group === labGroup) return;
    if (subresource === 'status' || subresource === 'binding' || resource === 'events' || resource === 'leases') return;
    if (resource === 'secrets' && name.startsWith('sh.helm.release.')) return; // Helm's notes about its changes
    const object = {
      ...(group === '' ? {} : { group }),
      resource,
      ...(namespace === undefined || namespace === '' ? {} : { namespace }),
      name,
    };
    this.add(note.revision, {
      type: 'Change',
      user: user.name,
      verb,
      ...(command === undefined ? {} : { command }),
      object,
    });
  }

  get(name: string): Moment | undefined {
    return this.list().find((moment) => moment.metadata.name === name);
  }

  /** The earliest revision that can be listed comes first. */
  list(): readonly Moment[] {
    const { earliestRevision } = this.options.status();
    const gone = this.moments.findLast((moment) => revisionOf(moment) < earliestRevision);
    const shown = this.moments.filter((moment) => revisionOf(moment) >= earliestRevision);
    const nearest = gone ?? shown[0];
    const start: Moment = {
      apiVersion: `${labGroup}/v1alpha1`,
      kind: 'Moment',
      metadata: {
        name: 'start',
        uid: `moment-start-${earliestRevision}`,
        resourceVersion: '1',
        creationTimestamp: nearest?.metadata.creationTimestamp ?? formatTime(this.options.clock.nowMs()),
      },
      spec: {
        type: 'Start',
        revision: String(earliestRevision),
        time: nearest?.spec.time ?? formatMicroTime(this.options.clock.nowMs()),
        readyPods: gone?.spec.readyPods ?? 0,
      },
    };
    return [start, ...shown];
  }

  watch(listener: (events: readonly WatchEvent[]) => void): Disposable {
    return this.changes.event(listener);
  }

  /** Adds the moments of earlier runs. */
  private async readEarlier(journal: Journal, untilRevision: number): Promise<void> {
    const earlier = (await journal.read()).filter((moment) => revisionOf(moment) <= untilRevision);
    this.moments = [...earlier, ...this.moments].sort((a, b) => revisionOf(a) - revisionOf(b));
    this.changes.fire(earlier.map((object) => ({ type: 'ADDED', object })));
    this.shrink();
  }

  private podChanged(revision: number, pod: Pod | undefined, previous: Pod | undefined, isFlipped: boolean): void {
    const reason = pod === undefined || previous === undefined ? undefined : podTrouble(pod, previous);
    if (reason !== undefined && pod !== undefined)
      return this.add(revision, { type: 'Trouble', reason, object: objectOf('pods', pod) });
    const isStep =
      pod === undefined ||
      previous === undefined ||
      pod.spec.nodeName !== previous.spec.nodeName ||
      pod.metadata.deletionTimestamp !== previous.metadata.deletionTimestamp;
    if (isFlipped || isStep) this.addProgress(revision);
  }

  /** Waits a moment for more pods. */
  private addProgress(revision: number): void {
    if (this.progress !== undefined) {
      this.progress.revision = revision;
      return;
    }
    const timer = this.options.clock.schedule(progressMs, () => this.endProgress());
    this.progress = { revision, timer };
  }

  private endProgress(): void {
    const { progress } = this;
    if (progress === undefined) return;
    progress.timer.dispose();
    this.progress = undefined;
    this.add(progress.revision, { type: 'Progress' });
  }

  private add(revision: number, story: Story): void {
    if (this.progress !== undefined && this.progress.revision < revision) this.endProgress();
    let index = this.moments.length;
    while (index > 0 && revisionOf(this.moments[index - 1] as Moment) > revision) index--;
    const before = this.moments[index - 1];
    const isSame = before !== undefined && revisionOf(before) === revision;
    if (isSame && story.type === 'Progress') return;
    const moment = this.newMoment(revision, story);
    this.moments.splice(isSame ? index - 1 : index, isSame ? 1 : 0, moment);
    this.options.journal?.add(moment);
    this.changes.fire([{ type: isSame ? 'MODIFIED' : 'ADDED', object: moment }]);
    this.shrink();
  }

  /** Above the limit, half of the old steps of pods are forgotten, and then the oldest moments. */
  private shrink(): void {
    if (this.moments.length <= momentsMax) return;
    const half = momentsMax / 2;
    const fewer = this.moments.filter(
      ({ spec }, index) => spec.type !== 'Progress' || index % 2 === 0 || index >= half,
    );
    this.moments = fewer.slice(-Math.floor(0.9 * momentsMax));
    this.options.journal?.replace(this.moments);
  }

  private newMoment(revision: number, story: Story): Moment {
    const { clock } = this.options;
    const name = String(revision).padStart(nameLength, '0');
    return Object.freeze({
      apiVersion: `${labGroup}/v1alpha1`,
      kind: 'Moment',
      metadata: {
        name,
        uid: `moment-${name}`,
        resourceVersion: String(++this.sequence),
        creationTimestamp: formatTime(clock.nowMs()),
      },
      spec: {
        ...story,
        revision: String(revision),
        time: formatMicroTime(clock.nowMs()),
        readyPods: this.readyPods,
      },
    });
  }
}

const revisionOf = ({ spec }: Moment): number => Number(spec.revision);

function objectOf(resource: string, { metadata: { namespace, name } }: Pod | Node): MomentObject {
  return { resource, ...(namespace === undefined ? {} : { namespace }), name };
}
