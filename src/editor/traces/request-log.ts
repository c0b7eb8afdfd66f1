import { parseTime, type RequestTrace } from '../../kubernetes/api/index.ts';

/** The requests of one command of the user, or of several in quick succession. Never empty. */
export type Burst = readonly [RequestTrace, ...RequestTrace[]];

/** As many as the API server remembers. */
const tracesMax = 2000;
/** A request belongs to the burst before it if it follows within this time. */
const burstGapMs = 1000;
/** On a busy computer, one command may take this long to get to its next object. */
const commandGapMs = 5000;
const burstsMax = 200;
const reads: ReadonlySet<string> = new Set(['get', 'list', 'watch']);
const component = /^system:(node:|kube-|serviceaccount:kube-system:|lab$|apiserver$)/;

/** Keeps the latest writes and refusals, and groups those of the user into bursts. */
export class RequestLog {
  /** Oldest first. */
  readonly traces: RequestTrace[] = [];
  private readonly bursts: Burst[] = [];
  private readonly isSetUp: (command: string) => boolean;

  /** isSetUp tells the commands that prepare a lesson. They are not the user's. */
  constructor(isSetUp: (command: string) => boolean) {
    this.isSetUp = isSetUp;
  }

  /** Takes the next trace. Returns false if it is of no use for a replay. */
  add(trace: RequestTrace): boolean {
    if (isNoise(trace)) return false;
    if (this.traces.push(trace) > 2 * tracesMax) this.traces.splice(0, tracesMax);
    if (isFromUser(trace) && !this.isSetUp(trace.spec.command ?? '')) this.addToBursts(trace);
    return true;
  }

  /** The latest burst, or the latest one that had written something at a revision. */
  burstAt(revision: string | undefined): Burst | undefined {
    if (revision === undefined) return this.bursts.at(-1);
    return this.bursts.findLast((burst) => burst.some(({ status }) => Number(status.revision) <= Number(revision)));
  }

  private addToBursts(trace: RequestTrace): void {
    const burst = this.bursts.at(-1);
    const last = burst?.at(-1);
    // A program that tries again and again is shown once.
    if (last !== undefined && isRefused(trace) && trace.spec.command === undefined && isRetry(last, trace)) return;
    if (burst !== undefined && continuesBurst(trace, burst)) this.bursts[this.bursts.length - 1] = [...burst, trace];
    else if (this.bursts.push([trace]) > burstsMax) this.bursts.shift();
  }
}

export const startMsOf = ({ status }: RequestTrace): number => parseTime(status.startTime);
export const isRefused = ({ status }: RequestTrace): boolean => status.code >= 400;
export const isRead = ({ spec }: RequestTrace): boolean => reads.has(spec.verb);
/** True for requests of Kubernetes itself and of the lab. */
export const isFromComponent = ({ spec }: RequestTrace): boolean => component.test(spec.user);

function continuesBurst(trace: RequestTrace, burst: Burst): boolean {
  const last = burst.at(-1) ?? burst[0];
  const gapMs = startMsOf(trace) - startMsOf(last);
  if (gapMs < burstGapMs) return true;
  const { command, resource, name } = trace.spec;
  if (gapMs >= commandGapMs || command === undefined || command !== last.spec.command) return false;
  // A second request for the same object means that the user has run the command again.
  return !burst.some(({ spec }) => spec.resource === resource && spec.name === name);
}

function isNoise(trace: RequestTrace): boolean {
  const { spec, status } = trace;
  if (spec.dryRun === true || spec.resource === 'leases' || spec.resource === 'events') return true;
  if (spec.resource === 'secrets' && spec.name?.startsWith('sh.helm.release.') === true) return true;
  if (!isRefused(trace)) return status.revision === undefined;
  // Tools often ask for what may not exist, and try a write again after a conflict.
  return isRead(trace) ? status.code !== 401 && status.code !== 403 : status.reason === 'Conflict' && !spec.command;
}

function isFromUser(trace: RequestTrace): boolean {
  const { user, command, subresource } = trace.spec;
  if (isFromComponent(trace) || subresource === 'status') return false;
  return command !== undefined || !user.startsWith('system:') || trace.status.code === 401 || trace.status.code === 403;
}

function isRetry(before: RequestTrace, { spec, status }: RequestTrace): boolean {
  if (before.status.code !== status.code || before.spec.user !== spec.user) return false;
  const isSame = before.spec.verb === spec.verb && before.spec.resource === spec.resource;
  return isSame && spec.user.startsWith('system:serviceaccount:');
}
