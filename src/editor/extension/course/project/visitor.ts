import { type Message, message, shortText } from '../../../../base/index.ts';
import type { Pod } from '../../../../kubernetes/api/index.ts';
import {
  describeRequest,
  ingressHost,
  type RequestOptions,
  type SentRequest,
  sendRequests,
  startTraffic,
  type Traffic,
  type TrafficTarget,
} from '../../../../project/trial/traffic/index.ts';
import type { PodStops } from './pod-stops.ts';
import { type Advice, TrialFailure, type TrialRun, TrialTimeout } from './trial-run.ts';

/** A response of the guestbook. */
export interface Reply {
  /** Undefined if the app has answered with 200. */
  readonly problem: Message | undefined;
  /** It has taken so long that a timeout may have ended it. */
  readonly isSlow: boolean;
  readonly body: string;
  readonly pod?: string;
  readonly version?: string;
  readonly title?: string;
}

const perSecond = 10;
/** Each request of the trial `load` keeps a processor busy. */
const underWayMax = 6;
const bodyBytesMax = 256 * 1024;
const retryMs = 300;
/** New routes take a moment. These retries get slower with the cluster, which a time limit would not. */
const retriesMax = 15;
/** An API that can't reach its database answers only after seconds, so such a request is repeated less often. */
const slowMs = 10_000;
const slowRepliesMax = 3;
const errorLengthMax = 130;

/** A client of the guestbook inside the cluster. A target is a URL, or a path behind the Ingress. */
export class Visitor {
  readonly pod: Pod;
  /** The responses to the requests of `browseDuring`. */
  readonly replies: Reply[] = [];
  private readonly run: TrialRun;
  private readonly sender: Omit<RequestOptions, 'urls'>;

  constructor(run: TrialRun, pod: Pod) {
    this.run = run;
    this.pod = pod;
    this.sender = { namespace: run.namespace, pod: pod.metadata.name, bodyBytesMax };
  }

  /** Retries a request until it succeeds. Fails the trial with the advice if the app has started and it never does. */
  async expect(target: string, advice: Advice, body?: object): Promise<Reply> {
    const { client, clock } = this.run;
    const urls = [{ ...trafficTargetOf(target), post: body && JSON.stringify(body) }];
    let slowReplies = 0;
    for (let retries = 0; ; retries++) {
      this.run.report();
      const startMs = clock.elapsedMs();
      const [request] = await sendRequests(client, { ...this.sender, urls });
      const reply = replyOf(request as SentRequest);
      if (reply.problem === undefined) return reply;
      if (clock.elapsedMs() - startMs >= slowMs) slowReplies++;
      if (retries === retriesMax || slowReplies === slowRepliesMax)
        throw new TrialFailure(message('The request for {0} failed ({1}).', target, reply.problem), {
          ...advice,
          suspects: [...advice.suspects, this.pod.metadata.name], // a failed lookup is a reason of its caller
        });
      await this.run.waitForApi();
      await clock.sleep(retryMs);
    }
  }

  /** Keeps requesting each target while `action` runs, and counts the responses. */
  async browseDuring(targets: readonly string[], action: () => Promise<void>): Promise<void> {
    const stops = await this.run.followStops();
    try {
      const traffic = await this.startBrowsing(targets, stops);
      await action().finally(traffic.stop);
    } finally {
      stops.dispose();
    }
  }

  private startBrowsing(targets: readonly string[], stops: PodStops): Promise<Traffic> {
    let [failed, excused] = [0, 0];
    return startTraffic(this.run.client, {
      ...this.sender,
      urls: targets.map(trafficTargetOf),
      perSecond: Math.ceil(perSecond / targets.length),
      underWayMax,
      onRequest: (request) => {
        const reply = replyOf(request);
        if (reply.problem !== undefined) failed++;
        if (reply.problem !== undefined && stops.excuses(request)) excused++;
        else this.replies.push({ ...reply, body: '' });
        this.run.tally = [
          message('Requests: {0}. Failed: {1}.', this.replies.length + excused, failed),
          ...(excused > 0 ? [describeExcused(excused)] : []),
        ];
      },
    });
  }

  /** Fails the trial if a request of `browseDuring` has failed. Timeouts alone give no verdict. */
  expectNoLoss(advice: Advice): void {
    const lost = this.replies.filter(({ problem }) => problem !== undefined);
    if (lost[0]?.problem === undefined) return;
    const finding = message('First failure: {0}.', lost[0].problem);
    if (lost.every(({ isSlow }) => isSlow)) throw new TrialTimeout(slowMs, { ...advice, fallback: finding });
    throw new TrialFailure(finding, advice);
  }

  /** How many different pods have answered in `browseDuring`. */
  countPods(): number {
    return new Set(this.replies.flatMap(({ pod, problem }) => (problem === undefined ? pod : []))).size;
  }
}

const trafficTargetOf = (target: string): TrafficTarget =>
  target.startsWith('/') ? { url: `http://guestbook.localhost${target}`, via: ingressHost } : { url: target };

const describeExcused = (count: number): Message =>
  message(
    'Failures that do not count: {0}. The pod had waited, but the lab was late to take it out of its Service.',
    count,
  );

function replyOf(request: SentRequest): Reply {
  const { result, body = '' } = request;
  const { error, ...fields } = parseStrings(body);
  const isSlow = request.durationMs >= slowMs;
  if (result === 200 && 'pod' in fields) return { ...fields, body, isSlow, problem: undefined };
  if (error) return { body, isSlow, problem: message('HTTP {0}, {1}', result, shortText(error, errorLengthMax)) };
  return { body, isSlow, problem: describeRequest(request) };
}

/** The string fields of a JSON object. An error page has none. */
function parseStrings(json: string): Readonly<Record<string, string>> {
  try {
    const fields = Object.entries(JSON.parse(json) as object);
    return Object.fromEntries(fields.filter(([, value]) => typeof value === 'string'));
  } catch {
    return {};
  }
}
