// Programs that fail because a backing service is away.
import { type Message, message } from '../../base/index.ts';
import { isSameObject, type PodRecord } from '../../formats/messages/index.ts';
import { logFacts } from '../log-facts.ts';
import { inLog, quote } from '../proofs.ts';
import { refOf } from '../viewed-objects.ts';
import { crashOf, disturbedIn, eventAfter, holdsAt, type TrialEvidence } from './evidence.ts';
import { remedy } from './remedies.ts';
import type { TrialCause } from './trial-cause.ts';
import { containerIn, type Workload } from './workload.ts';

/** Examples: `read ECONNRESET`, `Connection terminated unexpectedly`, `The client is closed`, `Broken pipe`. */
const connectionError = /connect|ECONN|EPIPE|ENOTFOUND|EAI_AGAIN|socket|closed|broken pipe|timed? ?out/i;
/** From here on, an exit code stands for a signal. */
const signalledCodeMin = 128;

/** A container that has ended by itself. */
export function explainCrash(pod: PodRecord, workload: Workload, evidence: TrialEvidence): TrialCause | undefined {
  const exit = crashOf(pod);
  const away = exit && awayAt(exit.atMs, pod, evidence);
  if (exit === undefined || away === undefined) return undefined;
  const container = containerIn(workload, exit.container);
  const { exitCode = 0 } = exit;
  const sourceLine = evidence.failedLogs.get(pod.uid)?.sourceLine;
  const ended = message('The container {0} ended with exit code {1}.', container.spec.name, exitCode);
  return {
    id: 'crash',
    sentence: message('The program exited when it could not reach {0}.', away),
    more: sourceLine ? message('{0} {1}', ended, message('Its stack leads to {0}.', sourceLine)) : ended,
    ...quoteLog(pod, workload, evidence),
    blamed: { object: workload.ref, field: container.path },
    remedy:
      exitCode < signalledCodeMin
        ? remedy('catch-error', logFacts(evidence.failedLogs.get(pod.uid)?.text ?? '').emitter)
        : undefined,
  };
}

/** A running program that its livenessProbe has restarted. */
export function explainProbeRestart(
  pod: PodRecord,
  workload: Workload,
  evidence: TrialEvidence,
): TrialCause | undefined {
  const restart = eventAfter(pod, 'probe-restart');
  const away = restart && awayAt(restart.atMs, pod, evidence);
  if (restart === undefined || away === undefined) return undefined;
  const container = containerIn(workload, restart.container);
  const { name, livenessProbe: probe } = container.spec;
  // After a crash, a probe may only have ended a start that waited.
  if (probe === undefined || (crashOf(pod)?.atMs ?? Infinity) < restart.atMs) return undefined;

  const hasClosed = holdsAt(pod, 'closed', ['listening'], restart.atMs - 1000);
  const port = hasClosed ? undefined : probe.httpGet?.port;
  return {
    id: 'liveness-needs-backing',
    sentence: message(
      'The {0} failed while {1} was away, and a restart does not bring {1} back.',
      'livenessProbe',
      away,
    ),
    more: message('The {0} of {1} depends on {2}.', 'livenessProbe', name, away),
    blamed: { object: workload.ref, field: [...container.path, 'livenessProbe'] },
    remedy:
      port === undefined ? remedy('probe-only-the-app') : remedy('probe-only-the-port', workload, container, port),
  };
}

/** A program that runs on with a dead connection. */
export function explainNoRecovery(pod: PodRecord, workload: Workload, evidence: TrialEvidence): TrialCause | undefined {
  if (crashOf(pod) !== undefined) return explainCrash(pod, workload, evidence);
  const disturbed = disturbedIn(evidence.record);
  if (disturbed === undefined || isSameObject(disturbed, workload.ref)) return undefined;
  const log = evidence.failedLogs.get(pod.uid);
  const isAboutConnection = connectionError.test(logFacts(log?.text ?? '').line ?? '');
  const container = containerIn(workload, log?.container);
  return {
    id: 'no-reconnect',
    sentence: message('The program kept running, but did not use {0} again.', disturbed.name),
    more: message('The container {0} went on failing, and nothing restarted it.', container.spec.name),
    ...(isAboutConnection && quoteLog(pod, workload, evidence)),
    blamed: { object: workload.ref, field: container.path },
    remedy: remedy('reconnect'),
  };
}

/** The name of the one other workload that had lost a pod by then. */
function awayAt(atMs: number, { workload }: PodRecord, { record }: TrialEvidence): Message | string | undefined {
  const disturbed = disturbedIn(record);
  const stopped = record.pods
    .filter((pod) => !isSameObject(pod.workload, workload) && holdsAt(pod, 'deleting', [], atMs))
    .map((pod) => pod.workload)
    .filter((other) => disturbed === undefined || isSameObject(other, disturbed));
  const names = [...new Set(stopped.map(({ name }) => name))];
  return names.length > 1 ? message('another app') : names[0];
}

function quoteLog({ uid }: PodRecord, { pods }: Workload, { failedLogs }: TrialEvidence): Partial<TrialCause> {
  const { line } = logFacts(failedLogs.get(uid)?.text ?? '');
  const live = pods.find(({ metadata }) => metadata.uid === uid);
  return line && live ? { proof: quote(inLog, line), quoted: refOf(live, 'Pod') } : {};
}
