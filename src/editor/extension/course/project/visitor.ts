import { message } from '../../../../base/index.ts';
import type { Pod } from '../../../../kubernetes/api/index.ts';
import { type Advice, TrialFailure, type TrialRun } from './trial-run.ts';

/** A response of the guestbook. */
export interface Reply {
  /** Undefined if the app has answered with 200. */
  readonly problem: string | undefined;
  readonly body: string;
  readonly pod?: string;
  readonly version?: string;
  readonly title?: string;
}

const ingressUrl = 'http://lab-ingress.kube-system';
const curl = `curl -sS -m 15 -H 'Host: guestbook.localhost' -w '\\n%{http_code}' "$@" 2>&1; true`;
const pauseMs = 100;
/** Together they send one request per `pauseMs`. Several keep that rate up when responses are slow. */
const streamCount = 6;
/** New routes take a moment. These retries get slower with the cluster, which a time limit would not. */
const retriesMax = 15;
/** A policy that drops packets shows only as a timeout, and each one takes seconds. */
const timeoutsMax = 3;
const problemLengthMax = 140;

/** A client of the guestbook inside the cluster. A target is a URL, or a path behind the Ingress. */
export class Visitor {
  readonly pod: Pod;
  /** The responses to the requests of `browseDuring`. */
  readonly replies: Reply[] = [];
  private readonly run: TrialRun;

  constructor(run: TrialRun, pod: Pod) {
    this.run = run;
    this.pod = pod;
  }

  /** Sends one request, without a retry. */
  async request(target: string, body?: object): Promise<Reply> {
    const url = target.startsWith('/') ? ingressUrl + target : target;
    return parseReply(await this.run.exec(this.pod, curl, body ? ['-d', JSON.stringify(body), url] : [url]));
  }

  /** Retries a request until it succeeds. Fails the trial with the advice if the app has started and it never does. */
  async expect(target: string, advice: Advice, body?: object): Promise<Reply> {
    let timeouts = 0;
    for (let retries = 0; ; retries++) {
      const reply = await this.request(target, body);
      if (reply.problem === undefined) return reply;
      if (reply.problem.includes('timed out')) timeouts++;
      if (retries === retriesMax || timeouts === timeoutsMax)
        throw new TrialFailure(message('The request for {0} failed ({1}).', target, reply.problem), {
          ...advice,
          suspects: [...advice.suspects, this.pod.metadata.name], // a failed lookup is a reason of its caller
        });
      await this.run.waitForApi();
      await this.run.clock.sleep(3 * pauseMs);
    }
  }

  /** Keeps requesting each target while `action` runs, and counts the responses. */
  async browseDuring(targets: readonly string[], action: () => Promise<void>): Promise<void> {
    let isOver = false;
    let failed = 0;
    const browse = async (target: string, index: number): Promise<void> => {
      await this.run.clock.sleep(index * pauseMs);
      while (!isOver) {
        const [reply] = await Promise.all([this.request(target), this.run.clock.sleep(streamCount * pauseMs)]);
        this.replies.push({ ...reply, body: '' });
        if (reply.problem !== undefined) failed++;
        this.run.tally = [message('Requests: {0}. Failed: {1}.', this.replies.length, failed)];
      }
    };
    const streams = Array.from({ length: streamCount }, (_, index) =>
      browse(targets[index % targets.length] ?? '', index),
    );
    const outcomes = await Promise.allSettled([...streams, action().finally(() => (isOver = true))]);
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }

  /** Fails the trial if a request of `browseDuring` has failed. */
  expectNoLoss(advice: Advice): void {
    const problem = this.replies.find((reply) => reply.problem !== undefined)?.problem;
    if (problem !== undefined) throw new TrialFailure(message('First failure: {0}.', problem), advice);
  }

  /** How many different pods have answered in `browseDuring`. */
  countPods(): number {
    return new Set(this.replies.flatMap(({ pod, problem }) => (problem === undefined ? pod : []))).size;
  }
}

function parseReply(output: string): Reply {
  const status = /^\d{3}(?=$|curl)/m.exec(output)?.[0] ?? '000';
  const body = output.slice(0, output.lastIndexOf('\n'));
  const { error, ...fields } = parseStrings(body);
  if (status === '200' && 'pod' in fields) return { ...fields, body, problem: undefined };
  const problem = /^(?:000)?(curl: .*)/m.exec(output)?.[1] ?? `HTTP ${status}${error ? `, ${error}` : ''}`;
  return { body, problem: problem.slice(0, problemLengthMax) };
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
