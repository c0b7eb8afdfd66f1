import { type Disposable, jsonEqual, type Message, message, messageOf } from '../../base/index.ts';
import { logColourCount, type LogEntry, type LogMark, type LogSource } from '../../formats/messages/index.ts';
import { controllerOf, type Pod, StatusError } from '../../kubernetes/api/index.ts';
import type { Clock } from '../../platform/index.ts';
import { ContainerFollower, type ContainerHost, type TimedEntry } from './container-follower.ts';
import type { LogTransport } from './log-stream.ts';
import { type LogTarget, type PodView, watchPods } from './watch-pods.ts';

/** Where the entries go. */
export interface LogOptions {
  readonly clock: Clock;
  /** Gets the entries in order. If it returns a promise, the stream that they came from waits for it. */
  onEntries(entries: readonly LogEntry[]): unknown;
}

/** Follows logs until it is disposed. */
export interface LogFollower extends Disposable {
  /** Changes the targets. A pod that is followed already stays so. */
  follow(targets: readonly LogTarget[]): void;
  /** Continues with another connection to the same cluster, or waits for one. No line is repeated. */
  connect(transport: LogTransport | undefined): void;
  /** Names one pod that is followed even above the limit of streams. */
  prefer(podName: string | undefined): void;
}

/** stern has the same limit. Further containers wait for a free stream. */
const streamsMax = 50;
/** The containers that exist at the start share so many old lines, within the bounds for each. */
const pastLines = { total: 3000, min: 10, max: 1000 };
/** Old lines are sorted by their time. A slow node holds back the others for so long. */
const pastMsMax = 2000;
/** How long the streams of a deleted pod may go on. Those of a dead node would never end. */
const drainMsMax = 5000;
/** Between attempts to reach a server that is down. An informer's own back-off would notice its return 30 s late. */
const reconnectMs = 1000;
/** The API server adds so many characters to a `generateName`. */
const suffixLength = 5;

/**
 * Merges the logs of all containers of the targets' pods, as stern does. It begins with the newest lines of the pods
 * that exist, and follows each later pod and each restart from its first line.
 */
export function followLogs(
  transport: LogTransport | undefined,
  targets: readonly LogTarget[],
  options: LogOptions,
): LogFollower {
  const follower = new Follower(options);
  follower.follow(targets);
  follower.connect(transport);
  return follower;
}

interface FollowedPod {
  pod: Pod;
  readonly source: LogSource;
  readonly containers: Map<string, ContainerFollower>;
  /** Set once the pod is deleted. */
  drainTimer?: Disposable;
}

class Follower implements LogFollower, ContainerHost {
  readonly clock: Clock;
  private readonly options: LogOptions;
  /** By uid. */
  private readonly pods = new Map<string, FollowedPod>();
  private targets: readonly LogTarget[] = [];
  private transport: LogTransport | undefined;
  /** The watch of the pods, or the timer that starts it again. */
  private watch: Disposable | undefined;
  /** True until the pods of new targets have been listed. */
  private hasNewTargets = true;
  private past: { readonly entries: TimedEntry[]; readonly timer: Disposable } | undefined;
  private problem: Message | undefined;
  private isConnected = false;
  private preferred: string | undefined;
  private streamCount = 0;
  private readonly waitingForStream = new Set<() => void>();
  private hasToldLimit = false;
  private nextColour = 0;
  private isDisposed = false;

  constructor(options: LogOptions) {
    this.options = options;
    this.clock = options.clock;
  }

  follow(targets: readonly LogTarget[]): void {
    const isSame = jsonEqual(targets, this.targets);
    this.targets = targets;
    this.hasNewTargets ||= !isSame;
    if (!isSame || this.problem !== undefined) this.startWatch();
  }

  connect(transport: LogTransport | undefined): void {
    if (transport !== undefined && transport === this.transport) return;
    this.transport = transport;
    this.isConnected = false;
    for (const container of this.containers()) container.interrupt();
    if (transport === undefined) this.tellProblem(connectionLost);
    this.startWatch();
  }

  prefer(podName: string | undefined): void {
    this.preferred = podName;
    this.offerStreams();
  }

  dispose(): void {
    this.isDisposed = true;
    this.watch?.dispose();
    this.past?.timer.dispose();
    for (const { drainTimer } of this.pods.values()) drainTimer?.dispose();
    for (const container of this.containers()) container.dispose();
  }

  emit(entries: readonly TimedEntry[]): unknown {
    if (this.isDisposed) return undefined;
    return this.past?.entries.push(...entries) ?? this.options.onEntries(entries.map(({ entry }) => entry));
  }

  takeStream({ metadata }: Pod, wake: () => void): ReturnType<ContainerHost['takeStream']> {
    const { transport } = this;
    const isFull = this.streamCount >= streamsMax && metadata.name !== this.preferred;
    if (transport === undefined || !this.isConnected || isFull) {
      if (isFull && !this.hasToldLimit)
        this.tell('note', message('At most {0} containers are followed at a time.', streamsMax));
      this.hasToldLimit ||= isFull;
      this.waitingForStream.add(wake);
      return undefined;
    }
    this.streamCount++;
    const dispose = (): void => {
      this.streamCount--;
      this.offerStreams();
    };
    return { transport, dispose };
  }

  private startWatch(): void {
    this.watch?.dispose();
    if (this.transport === undefined || this.isDisposed) return;
    this.watch = watchPods(this.transport, this.clock, this.targets, {
      onView: (view) => this.reconcile(view),
      onDelete: (pod) => this.update(pod),
      onError: (error) => this.onWatchError(error),
    });
  }

  private onWatchError(error: unknown): void {
    if (error instanceof StatusError && error.code < 500)
      return this.tellProblem(message('The pods can’t be watched: {0}', messageOf(error)));
    this.isConnected = false;
    this.tellProblem(connectionLost);
    this.watch?.dispose();
    this.watch = this.clock.schedule(reconnectMs, () => this.startWatch());
  }

  private reconcile({ wanted, current }: PodView): void {
    if (this.problem === connectionLost) this.tell('note', message('The cluster answers again.'));
    if (!this.isConnected) this.offerStreams();
    this.problem = undefined;
    this.isConnected = true;

    for (const followed of this.pods.values()) {
      const pod = current(followed.pod);
      if (pod === undefined) this.remove(followed);
      else this.update(pod);
    }
    const added = wanted.filter(({ metadata }) => !this.pods.has(metadata.uid));
    if (this.hasNewTargets) this.addWithPast(added);
    else for (const pod of added) this.add(pod, undefined);
    this.hasNewTargets = false;
  }

  private addWithPast(pods: readonly Pod[]): void {
    if (this.pods.size + pods.length === 0) return this.tell('note', message('There are no pods yet.'));
    this.showPast();
    const past = { entries: [], timer: this.clock.schedule(pastMsMax, () => this.showPast()) };
    this.past = past;

    const share = Math.floor(pastLines.total / pods.flatMap(containerNamesOf).length);
    const lineCount = Math.max(pastLines.min, Math.min(pastLines.max, share));
    for (const pod of pods) this.add(pod, pod.metadata.name === this.preferred ? pastLines.max : lineCount);
    void Promise.all(this.containers().map(({ pastRead }) => pastRead.promise)).then(
      () => this.past === past && this.showPast(),
    );
  }

  private showPast(): void {
    const { past } = this;
    if (past === undefined) return;
    this.past = undefined;
    past.timer.dispose();
    // What has no time comes first, like the pods' marks.
    const sorted = past.entries
      .map((timed) => ({ timed, timeMs: Date.parse(timed.time) || 0 }))
      .sort((a, b) => a.timeMs - b.timeMs);
    if (sorted.length > 0) this.emit(sorted.map(({ timed }) => timed));
  }

  private add(pod: Pod, lineCount: number | undefined): void {
    const { name, generateName } = pod.metadata;
    const hasSuffix = generateName !== undefined && controllerOf(pod)?.kind !== 'StatefulSet';
    const source = { pod: name, ...(hasSuffix && { suffix: name.slice(-suffixLength) }), colour: this.takeColour() };
    const followed: FollowedPod = { pod, source, containers: new Map() };
    this.pods.set(pod.metadata.uid, followed);
    this.tell('added', lineCount === undefined ? message('The pod is new.') : message('The pod exists.'), source);
    this.addContainers(followed, lineCount);
  }

  private update(pod: Pod): void {
    const followed = this.pods.get(pod.metadata.uid);
    if (followed === undefined || followed.pod === pod || followed.drainTimer !== undefined) return;
    followed.pod = pod;
    for (const container of followed.containers.values()) container.update(pod);
    this.addContainers(followed, undefined); // kubectl debug adds one
  }

  private addContainers({ pod, source, containers }: FollowedPod, lineCount: number | undefined): void {
    const names = containerNamesOf(pod);
    for (const name of names.filter((each) => !containers.has(each))) {
      const own = names.length === 1 ? source : { ...source, container: name };
      containers.set(name, new ContainerFollower(this, pod, name, own, lineCount));
    }
  }

  private remove(followed: FollowedPod): void {
    if (followed.drainTimer !== undefined) return;
    const containers = [...followed.containers.values()];
    followed.drainTimer = this.clock.schedule(drainMsMax, () => {
      for (const container of containers) container.interrupt();
    });
    for (const container of containers) container.finish();
    void Promise.all(containers.map(({ done }) => done)).then(() => {
      followed.drainTimer?.dispose();
      this.pods.delete(followed.pod.metadata.uid);
      this.tell('removed', message('The pod is gone.'), followed.source);
    });
  }

  /** The next colour that no pod has, so that a new pod also differs from the one that it replaces. */
  private takeColour(): number {
    const used = new Set([...this.pods.values()].map(({ source }) => source.colour));
    const inTurn = Array.from({ length: logColourCount }, (_, index) => (this.nextColour + index) % logColourCount);
    const colour = inTurn.find((each) => !used.has(each)) ?? this.nextColour;
    this.nextColour = (colour + 1) % logColourCount;
    return colour;
  }

  private tellProblem(problem: Message): void {
    if (!jsonEqual(problem, this.problem)) this.tell('note', problem);
    this.problem = problem;
  }

  private tell(type: LogMark, text: Message, source?: LogSource): void {
    this.emit([{ time: '', entry: { type, text, ...(source && { source }) } }]);
  }

  private containers(): readonly ContainerFollower[] {
    return [...this.pods.values()].flatMap(({ containers }) => [...containers.values()]);
  }

  private offerStreams(): void {
    for (const wake of this.waitingForStream) wake();
    this.waitingForStream.clear();
  }
}

const connectionLost = message('The cluster does not answer. The logs go on when it is back.');

const containerNamesOf = ({ spec }: Pod): readonly string[] =>
  [...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])].map(({ name }) => name);
