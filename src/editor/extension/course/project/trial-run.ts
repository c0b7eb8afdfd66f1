import { type Message, message } from '../../../../base/index.ts';
import { isPodReady, type Pod, podStatusText, resourceRefs } from '../../../../kubernetes/api/index.ts';
import type { Client } from '../../../../kubernetes/client/index.ts';
import { isPermanent, type Reason } from '../../../../why/index.ts';
import { type Clock, pollUntil } from '../../../../platform/index.ts';
import { byLesson, type TrialReport } from '../../../lessons/index.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { clientWithCommand } from '../scene/lesson-scene.ts';
import { PodStops } from './pod-stops.ts';
import { chooseCause, isStuck, readReasons, type Suspects } from './trial-cause.ts';
import { isServing, trialLabel, wantedPodsOf } from '../../../../project/trial/disruptions/index.ts';
import { sendRequests } from '../../../../project/trial/traffic/index.ts';
import { createPodRunner } from '../../cluster/connection/run-command.ts';

export interface TrialOptions {
  readonly session: LabSession;
  readonly namespace: string;
  readonly signal: AbortSignal;
  onReport(report: TrialReport): void;
}

const healthUrl = 'http://127.0.0.1:8080/healthz';
const pollMs = 200;
const diagnosisMsMax = 15_000;
/** A wait asks *Why?* once in so many polls. */
const pollsPerDiagnosis = 10;
/** A wait ends as soon as its condition holds, so the limit is generous for slow computers. */
const waitMsMax = 90_000;

/** Where the cause of a failure may be. */
export interface Advice {
  readonly suspects: Suspects;
  /** What to check if *Why?* knows no cause. */
  readonly fallback?: Message;
}

interface WaitOptions {
  readonly msMax?: number;
  readonly suspects?: Suspects;
  /** The wait fails if this holds twice in a row. */
  isHopeless?(reasons: readonly Reason[]): boolean;
}

/** Ends a trial: the app does not meet a requirement. */
export class TrialFailure extends Error {
  readonly finding: Message;
  readonly advice: Advice | undefined;

  constructor(finding: Message, advice?: Advice) {
    super(finding.text);
    this.finding = finding;
    this.advice = advice;
  }
}

/** Ends a trial without a verdict: the app may be wrong, or the computer slow. */
export class TrialTimeout extends TrialFailure {
  constructor(waitedMs: number, advice: Advice) {
    super(
      message(
        'No result after {0} seconds of waiting. If your computer is busy, run the trial again.',
        waitedMs / 1000,
      ),
      advice,
    );
  }
}

/** One run of a trial: its access to the cluster, and its progress report. Its waits reject once it is stopped. */
export class TrialRun {
  readonly client: Client;
  readonly clock: Clock;
  readonly namespace: string;
  private readonly options: TrialOptions;
  private activity: Message = message('Waiting until the app is ready …');
  /** The count of requests so far. */
  tally: readonly Message[] = [];

  constructor(options: TrialOptions) {
    this.options = options;
    this.clock = options.session.clock;
    this.namespace = options.namespace;
    this.client = clientWithCommand(options.session, `${byLesson}trial`);
  }

  report(activity: Message = this.activity): void {
    this.options.signal.throwIfAborted();
    this.activity = activity;
    this.options.onReport({ phase: 'running', sentences: [activity, ...this.tally] });
  }

  /** Polls until `findProblem` finds none. Rejects with a TrialTimeout that names the last problem when the time is over. */
  async waitOut(findProblem: () => Promise<Message | undefined>, options: WaitOptions = {}): Promise<void> {
    const { msMax = waitMsMax, suspects = [], isHopeless } = options;
    let polls = 0;
    let hopelessCount = 0;
    let problem: Message | undefined;
    const isSolved = async (): Promise<boolean> => {
      this.report();
      problem = await findProblem();
      if (problem === undefined) return true;
      if (isHopeless !== undefined && ++polls % pollsPerDiagnosis === 0)
        hopelessCount = isHopeless(await this.readReasons()) ? hopelessCount + 1 : 0;
      if (hopelessCount === 2) throw new TrialFailure(problem, { suspects });
      return false;
    };
    await pollUntil(this.clock, isSolved, { periodMs: pollMs, waitMsMax: msMax });
    if (problem === undefined) return;
    throw new TrialTimeout(msMax, { suspects, fallback: problem });
  }

  /** Finds none if the API server does not answer in time. */
  readReasons(): Promise<readonly Reason[]> {
    return new Promise((resolve) => {
      const timer = this.clock.schedule(diagnosisMsMax, () => resolve([]));
      readReasons(this.options.session, this.namespace)
        .then(resolve, () => resolve([]))
        .finally(() => timer.dispose());
    });
  }

  /** Includes terminating pods. */
  async listPods(app: string): Promise<readonly Pod[]> {
    const query = { namespace: this.namespace, labelSelector: `app=${app}` };
    const { items } = await this.client.resource(resourceRefs.Pod).list(query);
    return items.filter(({ status }) => status?.phase !== 'Failed' && status?.phase !== 'Succeeded');
  }

  /** Follows the pods that stop from now on. The caller disposes of the result. */
  async followStops(): Promise<PodStops> {
    const pods = this.options.session.objects.informer(resourceRefs.Pod);
    await pods.waitForSync();
    return new PodStops(pods);
  }

  /** Waits until all pods of these parts are ready, and no old one is left. */
  async settle(...apps: readonly string[]): Promise<void> {
    for (const app of apps) {
      const absent = message('No pod has the label app={0}. Apply its Deployment.', app);
      let pods = await this.listPods(app);
      if (pods.length === 0 && (await this.countWantedPods(app)) === 0) throw new TrialFailure(absent);
      let calmPolls = 0; // a rollout looks complete for a moment between its rounds
      const findProblem = async (): Promise<Message | undefined> => {
        pods = await this.listPods(app);
        const waiting = pods.find((pod) => !isServing(pod));
        calmPolls = pods.length > 0 && waiting === undefined ? calmPolls + 1 : 0;
        if (waiting !== undefined) return describeUnready(waiting);
        return calmPolls > 1 ? undefined : absent;
      };
      await this.waitOut(findProblem, { suspects: [app], isHopeless: (reasons) => cannotStart(app, pods, reasons) });
    }
  }

  /** How many pods the workloads of a part ask for. */
  async countWantedPods(app: string): Promise<number> {
    const { client, namespace } = this;
    const deployments = await client.resource(resourceRefs.Deployment).list({ namespace });
    const sets = await client.resource(resourceRefs.StatefulSet).list({ namespace });
    return [...deployments.items, ...sets.items]
      .filter(({ spec }) => spec.template.metadata?.labels?.['app'] === app)
      .reduce((sum, workload) => sum + wantedPodsOf(workload), 0);
  }

  /**
   * Waits until each ready API pod answers on its own loopback, where no Service or policy is in the way. A pod without
   * a probe is ready before that.
   */
  async waitForApi(): Promise<void> {
    const { activity } = this;
    await this.waitOut(async () => {
      for (const pod of (await this.listPods('api')).filter(isServing)) {
        const check = { namespace: this.namespace, pod: pod.metadata.name, urls: [healthUrl] };
        const [request] = await sendRequests(this.client, check).catch(() => []); // the pod may have just gone
        if (request?.result === 200) continue;
        this.report(message('Waiting until the pod {0} is ready …', pod.metadata.name));
        return message('The API in {0} has not started. Look at: kubectl logs {0}', pod.metadata.name);
      }
      return undefined;
    });
    this.report(activity);
  }

  /** Starts a pod from which the lab sends requests. By itself it is idle, so no load outlasts the extension. */
  async startVisitor(namespace: string = this.namespace): Promise<Pod> {
    const pods = this.client.resource(resourceRefs.Pod);
    const visitor = await pods.create({
      metadata: { namespace, generateName: 'visitor-', labels: { [trialLabel]: 'visitor' } },
      spec: {
        terminationGracePeriodSeconds: 0,
        containers: [{ name: 'visitor', image: 'curlimages/curl:8.10.1', command: ['sleep', '86400'] }],
      },
    });
    await this.waitOut(async () => {
      const pod = await pods.get(visitor.metadata);
      return isPodReady(pod) ? undefined : describeUnready(pod);
    });
    return visitor;
  }

  /** Resolves with the output of a shell script, which gets `args` as "$@". */
  exec({ metadata, spec }: Pod, script: string, args: readonly string[] = []): Promise<string> {
    this.options.signal.throwIfAborted();
    const command = ['sh', '-c', script, 'sh', ...args];
    const runInPod = createPodRunner(this.options.session);
    return runInPod(metadata.namespace ?? '', metadata.name, command, spec.containers[0]?.name);
  }
}

/** Broken pods of an older revision stay until those of a fix are ready, so one pod that may still start is enough. */
function cannotStart(app: string, pods: readonly Pod[], reasons: readonly Reason[]): boolean {
  if (pods.length === 0) return chooseCause(reasons.filter(isOfWorkload).filter(isPermanent), [app]) !== undefined;
  const waiting = pods.filter((pod) => !isServing(pod));
  const isBroken = (pod: Pod): boolean => /BackOff|InvalidImageName/.test(podStatusText(pod)) || isStuck(pod, reasons);
  return waiting.length > 0 && waiting.every(isBroken);
}

const isOfWorkload = ({ object }: Reason): boolean => ['Deployment', 'ReplicaSet', 'StatefulSet'].includes(object.kind);

const describeUnready = (pod: Pod): Message =>
  message('The pod {0} is not ready ({1}). Look at: kubectl describe pod {0}', pod.metadata.name, podStatusText(pod));
