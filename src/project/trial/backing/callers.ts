import { type Message, message } from '../../../base/index.ts';
import { hasBuildSuffix } from '../../../formats/index.ts';
import {
  type AppliedObject,
  isSameObject,
  type PodEvent,
  type ScenarioRecord,
  type Weakness,
} from '../../../formats/messages/index.ts';
import { type Container, isPodReady, type Pod, type Probe, resourceRefs } from '../../../kubernetes/api/index.ts';
import { describeSeconds, placeholdersOf, stopsAsOriginal } from '../../../why/index.ts';
import type { ScenarioOutcome, ScenarioRun } from '../scenarios/scenario.ts';
import { lastingContainersOf } from '../scenarios/trial-app.ts';
import type { Trouble } from '../scenarios/trouble-finder.ts';
import { isTask } from './backing-services.ts';

/** How long a backing service stays away. */
export const awayMs: number = 20_000;
/** Once a backing service is ready again, its callers get so long to recover, plus the time of their readiness probes. */
const recoveryMs = 60_000;
/** A workload has recovered when it has lost no request for so long. */
const steadyMs = 2_000;
/** An outage waits at most so long for a liveness probe's `initialDelaySeconds`. */
const initialDelayMsMax = 60_000;
/** Kubernetes' words in the event `Unhealthy`. An answer, unlike a timeout, is never the fault of a busy computer. */
const livenessFailure = 'Liveness probe failed';
const answeredFailure = /statuscode: \d+/;

/** A container that ran when the outage began. */
interface Watched {
  readonly workload: AppliedObject;
  readonly pod: Pod;
  readonly container: Container;
}

/** Judges the workloads that run the user's programs, while a backing service is away and after it. */
export class Callers {
  readonly workloads: readonly AppliedObject[];
  private readonly context: ScenarioRun;
  private readonly beginMs: number;
  private readonly watched: readonly Watched[];
  private waitedMs = 0;

  constructor(context: ScenarioRun, exempt: readonly AppliedObject[]) {
    this.context = context;
    this.beginMs = context.clock.nowMs();
    const all = new Set(context.read().pods.map(({ workload }) => workload));
    this.watched = [...all]
      .filter((workload) => !isTask(workload) && !exempt.some((each) => isSameObject(each, workload)))
      .flatMap((workload) =>
        context
          .podsOf(workload)
          .flatMap((pod) => ownContainersOf(pod).map((container) => ({ workload, pod, container }))),
      );
    this.workloads = [...new Set(this.watched.map(({ workload }) => workload))];
  }

  /** A liveness probe that has not begun would miss the outage, so the verdict would depend on the pod's age. */
  async awaitLivenessProbes(): Promise<void> {
    const { clock, signal } = this.context;
    const restsMs = this.watched.map(({ pod, container: { name, livenessProbe } }) => {
      const startedAt = pod.status?.containerStatuses?.find((each) => each.name === name)?.state?.running?.startedAt;
      const delayMs = (livenessProbe?.initialDelaySeconds ?? 0) * 1000;
      return delayMs > initialDelayMsMax ? 0 : Date.parse(startedAt ?? '') + delayMs - clock.nowMs() || 0;
    });
    await clock.sleep(Math.max(0, ...restsMs), signal);
  }

  /**
   * With Kubernetes' defaults, a liveness probe gives up after 20 to 30 s, by chance. So the outage goes on while a probe
   * fails that could have given up by now. Resolves with a note if it has.
   */
  async awaitFailingProbes(service: string): Promise<readonly Message[]> {
    const { context } = this;
    const failures = await this.readProbeFailures();
    const isRestarted = (each: Watched): boolean => eventsOf(context.read(), each).some(isRestart);
    const pending = this.watched.filter((each) => this.isImpatient(each) && failures.has(each) && !isRestarted(each));
    if (pending.length === 0) return [];

    const endMs = context.awakeMs + Math.max(...pending.map(({ container }) => 2 * roundMsOf(container.livenessProbe)));
    const isOver = (): boolean => pending.every(isRestarted) || context.awakeMs >= endMs;
    await context.waitUntil(isOver, message('A liveness probe has not come to a result.'));
    const text = message(
      '{0} stayed away for more than {1}, to see whether a failing liveness probe restarts its container.',
      service,
      describeSeconds(awayMs),
    );
    return [text];
  }

  /**
   * Call it once the service listens again. Resolves with the workloads that have not recovered. Pods that were restarted
   * are not waited for, and a crash ends the wait.
   */
  async awaitRecovery(service: AppliedObject): Promise<readonly Trouble[]> {
    const { context } = this;
    const backMs = context.read().durationMs;
    const probesMs = this.watched.map(({ container: { readinessProbe: probe } }) =>
      probe === undefined ? 0 : roundMsOf(probe) * (probe.successThreshold ?? 1),
    );
    this.waitedMs = recoveryMs + Math.max(...probesMs);
    const endMs = context.awakeMs + this.waitedMs;
    let troubles: readonly Trouble[] = this.workloads.map((workload) => ({ workload, pods: [] }));
    const isOver = (): boolean => {
      const record = context.read();
      // The outage has failed then, and those behind the crashed pod can't recover during its back-off.
      if (this.hasCrashed(record)) troubles = [];
      else if (record.durationMs < backMs + steadyMs) return false;
      // One that has recovered is not looked at again: a later timeout may be the computer's.
      else troubles = troubles.flatMap(({ workload }) => this.findTrouble(record, workload, backMs) ?? []);
      return troubles.every((trouble) => this.isRestarting(record, trouble)) || context.awakeMs >= endMs;
    };
    await context.waitUntil(isOver, message('The callers of {0} have not come to rest.', service.name));
    return troubles;
  }

  /** True if one of the containers has ended with an error. */
  hasCrashed(record: ScenarioRecord): boolean {
    return this.watched.some((each) => eventsOf(record, each).some(isCrash));
  }

  /** `direct` are the workloads that were seen to call the service. Those behind them fail only because of them. Restarts count until `untilMs`. */
  async judge(
    record: ScenarioRecord,
    stragglers: readonly Trouble[],
    direct: readonly AppliedObject[],
    untilMs: number,
  ): Promise<Required<Omit<ScenarioOutcome, 'isUntried'>>> {
    const failures = await this.readProbeFailures();
    const outcome = { weaknesses: [] as Weakness[], doubts: [] as Weakness[], notes: [] as Message[] };
    for (const workload of this.workloads) {
      const having = (holds: (event: PodEvent) => boolean): readonly Watched[] =>
        this.watched.filter(
          (each) =>
            each.workload === workload && eventsOf(record, each).some((event) => event.atMs < untilMs && holds(event)),
        );
      const crashed = having(({ type }) => type === 'exited');
      const restarted = having(({ type }) => type === 'probe-restart');
      const impatient = restarted.filter((each) => this.isImpatient(each));
      if (crashed.length > 0) {
        // A script may end with 0 from time to time, whatever the service does.
        const isCertain = having(isCrash).length > 0;
        outcome[isCertain ? 'weaknesses' : 'doubts'].push({ type: 'crashed', workload, pods: uidsOf(crashed) });
      } else if (impatient.length > 0) {
        const isCertain = impatient.some((each) => answeredFailure.test(failures.get(each) ?? ''));
        outcome[isCertain ? 'weaknesses' : 'doubts'].push({ type: 'probe-restart', workload, pods: uidsOf(impatient) });
      } else if (restarted.length > 0) {
        const away = describeSeconds(awayMs);
        outcome.notes.push(message('A probe restarted {0}, but only after more than {1}.', workload.name, away));
      }
    }

    const nearest = stragglers.filter(({ workload }) => direct.some((each) => isSameObject(each, workload)));
    const blamed = (nearest.length > 0 ? nearest : stragglers).filter((each) => !this.isRestarting(record, each));
    for (const { workload, pods } of blamed) {
      outcome.weaknesses.push({ type: 'no-recovery', workload, pods });
      outcome.notes.push(
        message('The trial waited {0} for {1} to recover.', describeSeconds(this.waitedMs), workload.name),
      );
    }
    return outcome;
  }

  /** Undefined if all its pods are ready, and the latest requests to it were answered. */
  private findTrouble({ requests }: ScenarioRecord, workload: AppliedObject, backMs: number): Trouble | undefined {
    const { targets } = this.context;
    const own = requests.filter(({ target }) =>
      targets[target]?.workloads.some((each) => isSameObject(each, workload)),
    );
    // A request is recorded when it ends, so one that hangs comes late.
    const lastMs = own.reduce((latest, { atMs }) => Math.max(latest, atMs), -Infinity);
    const lost = own.filter(({ isLost, atMs, durationMs }) => isLost && atMs + durationMs > lastMs - steadyMs);
    const pods = this.context
      .podsOf(workload)
      .filter((pod) => !isPodReady(pod) || lost.some((each) => each.pod === pod.metadata.uid));
    const isFailing = pods.length > 0 || lost.length > 0 || (own.length > 0 && lastMs < backMs);
    return isFailing ? { workload, pods: pods.map(({ metadata }) => metadata.uid) } : undefined;
  }

  /** True if restarts explain all of a trouble. */
  private isRestarting(record: ScenarioRecord, { workload, pods }: Trouble): boolean {
    const restarted = uidsOf(
      this.watched.filter((each) => each.workload === workload && eventsOf(record, each).some(isRestart)),
    );
    return restarted.length > 0 && pods.every((uid) => restarted.includes(uid));
  }

  /** True if its liveness probe can give up within the outage. */
  private isImpatient({ container: { livenessProbe: probe } }: Watched): boolean {
    return probe !== undefined && ((probe.failureThreshold ?? 3) - 1) * roundMsOf(probe) <= awayMs;
  }

  /** What the liveness probes have reported in this scenario, for those that have failed. */
  private async readProbeFailures(): Promise<ReadonlyMap<Watched, string>> {
    const { items } = await this.context.client
      .resource(resourceRefs.Event)
      .list({ fieldSelector: 'reason=Unhealthy' });
    const failures = new Map<Watched, string>();
    for (const { involvedObject, message: text = '', lastTimestamp = '' } of items) {
      const found = this.watched.find(
        ({ pod, container }) =>
          pod.metadata.uid === involvedObject.uid && involvedObject.fieldPath?.endsWith(`{${container.name}}`),
      );
      if (found !== undefined && text.includes(livenessFailure) && Date.parse(lastTimestamp) + 1000 > this.beginMs)
        failures.set(found, `${failures.get(found) ?? ''}\n${text}`);
    }
    return failures;
  }
}

/** The containers that keep running, without placeholders and the lab's own versions of other people's apps. */
function ownContainersOf(pod: Pod): readonly Container[] {
  const placeholders = placeholdersOf(pod).map(({ container }) => container);
  return lastingContainersOf(pod).filter(
    (container) =>
      !placeholders.includes(container) && (hasBuildSuffix(container.image ?? '') || stopsAsOriginal(container)),
  );
}

/** A container's events until its pod is deleted, as by an autoscaler. */
function eventsOf({ pods }: ScenarioRecord, { pod, container }: Watched): readonly PodEvent[] {
  const events = pods.find(({ uid }) => uid === pod.metadata.uid)?.events ?? [];
  const end = events.findIndex(({ type }) => type === 'deleting');
  return events.slice(0, end < 0 ? undefined : end).filter((event) => event.container === container.name);
}

const isCrash = ({ type, exitCode }: PodEvent): boolean => type === 'exited' && exitCode !== 0;
const isRestart = ({ type }: PodEvent): boolean => type === 'exited' || type === 'probe-restart';

/** From one try of a probe to the next. */
const roundMsOf = (probe: Probe | undefined): number =>
  Math.max(probe?.periodSeconds ?? 10, probe?.timeoutSeconds ?? 1) * 1000;

const uidsOf = (watched: readonly Watched[]): readonly string[] => [
  ...new Set(watched.map(({ pod }) => pod.metadata.uid)),
];
