import { message } from '../../base/index.ts';
import type { PodRecord, RequestRecord, Weakness } from '../../formats/messages/index.ts';
import { openManifest } from '../fixes.ts';
import { LastStep } from '../last-step.ts';
import type { FinishedReason } from '../reason.ts';
import { explainCrash, explainNoRecovery, explainProbeRestart } from './callers.ts';
import { eventAfter, type TrialEvidence } from './evidence.ts';
import { findGaps, type GapType, type Loss } from './losses.ts';
import { explainLostData } from './lost-data.ts';
import { type LostRequests, lengthMsOf } from './measurement.ts';
import { explainEarlyPods } from './new-pods.ts';
import { explainLackOfPods } from './no-pod.ts';
import { explainEarlyStops, explainKill } from './old-pods.ts';
import type { Remedy } from './remedies.ts';
import { explainStuck } from './stuck.ts';
import type { StartInstruction, TrialCause } from './trial-cause.ts';
import { findWorkload, type Workload } from './workload.ts';

/** A weakness, or a share of its lost requests. */
export interface ExplainedWeakness {
  readonly weakness: Weakness;
  /** Absent if the cause is unknown. Its only fix opens the blamed field. */
  readonly reason?: FinishedReason | undefined;
  readonly remedy?: Remedy | undefined;
  readonly instruction?: StartInstruction | undefined;
}

interface Share {
  readonly weakness: Weakness;
  readonly cause: TrialCause | undefined;
}

type LossRule = (losses: readonly Loss[], workload: Workload, evidence: TrialEvidence) => TrialCause | undefined;
type PodRule = (pod: PodRecord, workload: Workload, evidence: TrialEvidence) => TrialCause | undefined;

/** Losses with the same rule and container are explained together. */
const lossRules: Readonly<Record<GapType, LossRule>> = {
  'not-listening': explainEarlyPods,
  'warming-up': explainEarlyPods,
  'still-routed': explainEarlyStops,
  cut: explainEarlyStops,
  'no-pod': (_, workload, evidence) => explainLackOfPods(workload, evidence),
  down: ([{ pod } = {}], workload, evidence) =>
    pod && (eventAfter(pod, 'probe-restart') ? explainProbeRestart : explainCrash)(pod, workload, evidence),
};

const podRules = {
  killed: explainKill,
  crashed: explainCrash,
  'probe-restart': explainProbeRestart,
  'no-recovery': explainNoRecovery,
} satisfies Record<string, PodRule>;

/** Finds the causes of a weakness. Lost requests may have several, each with its share. The result is never empty. */
export function explainWeakness(weakness: Weakness, given: TrialEvidence): readonly ExplainedWeakness[] {
  const step = new LastStep(given.view);
  const evidence = { ...given, view: step.view };
  const shares =
    weakness.type === 'lost-requests'
      ? shareLosses(weakness, evidence)
      : [{ weakness, cause: findCause(weakness, evidence) }];

  return shares.map(({ weakness: share, cause }) => {
    if (cause === undefined) return { weakness: share };
    const { blamed, quoted, remedy, more, instruction, ...said } = cause;
    const reason = step.finish({
      ...said,
      ...(more && { more }),
      ...(remedy && { next: remedy.advice }),
      health: 'error',
      short: message('failed a trial'),
      object: quoted ?? blamed.object,
      fixes: [openManifest(blamed.object, blamed.field)],
    });
    return { weakness: share, reason, remedy, instruction };
  });
}

function findCause(weakness: Exclude<Weakness, LostRequests>, evidence: TrialEvidence): TrialCause | undefined {
  const workload = findWorkload(weakness.workload, evidence);
  if (workload === undefined) return undefined;
  if (weakness.type === 'stuck') return explainStuck(workload, evidence);
  if (weakness.type === 'data-lost') return explainLostData(workload, weakness.container, weakness.folder);

  const pods = evidence.record.pods.filter(({ uid }) => weakness.pods.includes(uid));
  const causes = pods.flatMap((pod) => podRules[weakness.type](pod, workload, evidence) ?? []);
  return causes.find(({ proof }) => proof !== undefined) ?? causes[0];
}

function shareLosses(weakness: LostRequests, evidence: TrialEvidence): readonly Share[] {
  const workload = findWorkload(weakness.workload, evidence);
  const explained: { readonly cause?: TrialCause; readonly requests: readonly RequestRecord[] }[] = [];
  const { requests: lost = [] } = weakness;
  let open = lost.map((request) => findGaps(evidence, weakness.workload, request));
  for (;;) {
    const [first] = open.find((gaps) => gaps[0]?.type === 'no-pod') ?? open.find(({ length }) => length > 0) ?? [];
    if (first === undefined || workload === undefined) break;
    const rule = lossRules[first.type];
    const isAlike = (loss: Loss | undefined): loss is Loss =>
      loss !== undefined && lossRules[loss.type] === rule && loss.container === first.container;
    const losses = open.map(([loss]) => loss).filter(isAlike);
    const cause = rule(losses, workload, evidence);
    if (cause !== undefined) explained.push({ cause, requests: losses.map(({ request }) => request) });
    // A request whose deepest gap has no known cause moves on to its next one.
    open = open.map((gaps) => (isAlike(gaps[0]) ? gaps.slice(cause ? gaps.length : 1) : gaps));
  }

  const known = new Set(explained.flatMap(({ requests }) => requests));
  const rest = lost.filter((request) => !known.has(request));
  const all = explained.toSorted((a, b) => b.requests.length - a.requests.length);
  if (rest.length > 0) all.push({ requests: rest });
  if (all.length <= 1) return [{ weakness, cause: all[0]?.cause }];
  return all.map(({ cause, requests }) => ({
    cause,
    weakness: { ...weakness, requests, lost: requests.length, durationMs: lengthMsOf(requests) },
  }));
}
