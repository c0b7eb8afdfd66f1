/** What the picture and the text form show of a scenario. It uses no DOM. */
import { addTo, type Message, message } from '../../src/base/index.ts';
import {
  isSameObject,
  type ScenarioRecord,
  type ScenarioView,
  type TrialTarget,
  type Weakness,
} from '../../src/editor/protocol/index.ts';
import { type Loss, type Mark, marksOfPods } from './marks.ts';
import { lifeOf, type PodLife } from './pod-life.ts';
import { joinSpans, type Span } from './spans.ts';

/** A scenario in rows. */
export interface TimeLine {
  readonly durationMs: number;
  readonly actions: ScenarioRecord['actions'];
  readonly targets: readonly TargetRow[];
  /** By workload, and then in the order of their starts. */
  readonly pods: readonly PodRow[];
}

/** The requests to one URL. */
export interface TargetRow extends TrialTarget {
  /** When each was sent. */
  readonly answeredMs: readonly number[];
  readonly losses: readonly LossLane[];
}

/** uncounted: it is not expected, and a note says why it does not fail the scenario. */
export const lossSorts = ['fails', 'expected', 'uncounted'] as const;
export type LossSort = (typeof lossSorts)[number];

/** Lost requests of one sort. */
export interface LossLane {
  readonly sort: LossSort;
  /** They don't fail the scenario. */
  readonly isExpected: boolean;
  readonly sentMs: readonly number[];
  /** While requests were being lost. */
  readonly spans: readonly Span[];
}

/** One pod, with the requests that were routed to it. */
export interface PodRow extends PodLife {
  readonly answeredMs: readonly number[];
  readonly marks: readonly Mark[];
}

/** Losses that are closer than this belong together. */
const lossPauseMsMax = 1000;

/** Sorts a record into rows. */
export function timeLineOf(scenario: ScenarioView, record: ScenarioRecord): TimeLine {
  const { durationMs, actions, requests } = record;
  const sortAt = createSorter(scenario, record);
  const losses = requests
    .filter(({ isLost }) => isLost)
    .map((request) => {
      const endMs = request.atMs + request.durationMs;
      const sort = sortAt(endMs);
      return { request, sort, isExpected: sort !== 'fails', startMs: request.atMs, endMs };
    });
  const answered = requests.filter(({ isLost }) => !isLost);
  const answeredByPod = new Map<string | undefined, number[]>();
  for (const { pod, atMs } of answered) addTo(answeredByPod, pod, atMs);

  const targets = scenario.targets.map((each, index) => ({
    ...each,
    answeredMs: answered.filter(({ target }) => target === index).map(({ atMs }) => atMs),
    losses: lanesOf(losses.filter(({ request }) => request.target === index)),
  }));

  const workloads = record.pods.map(({ workload }) => workload);
  const orderOf = ({ pod }: PodLife) => workloads.findIndex((each) => isSameObject(each, pod.workload));
  const lives = record.pods
    .map((pod) => lifeOf(pod, durationMs))
    .toSorted((a, b) => orderOf(a) - orderOf(b) || (a.pod.events[0]?.atMs ?? 0) - (b.pod.events[0]?.atMs ?? 0));
  const weaknesses = scenario.findings.map(({ weakness }) => weakness);
  const calm = { startMs: 0, endMs: actions[0]?.atMs ?? 0 };
  const marks = marksOfPods({ lives, losses, weaknesses, calm, durationMs });
  const pods = lives.map((life) => ({
    ...life,
    answeredMs: answeredByPod.get(life.pod.uid) ?? [],
    marks: marks.get(life) ?? [],
  }));
  return { durationMs, actions, targets: targets.filter((row) => row.answeredMs.length + row.losses.length > 0), pods };
}

/** `Lost: 61` */
export function describeLosses(sort: LossSort, count: number): Message {
  if (sort === 'fails') return message('Lost: {0}', count);
  return sort === 'expected' ? message('Lost, as expected: {0}', count) : message('Lost, not counted: {0}', count);
}

/** Until the verdict, each loss that is not expected looks like a failure. */
function createSorter({ state, findings }: ScenarioView, record: ScenarioRecord): (endMs: number) => LossSort {
  const has = (wanted: Weakness['type']): boolean => findings.some(({ weakness }) => weakness.type === wanted);
  const isCounted = state === 'running' || has('lost-requests');
  const { expectedSinceMs = Infinity, pods } = record;
  const returns = pods.flatMap(({ events }) => events.filter(({ type }) => type === 'routed').map(({ atMs }) => atMs));
  const overdueMs = has('no-recovery') ? Math.max(record.actions.at(-1)?.atMs ?? 0, ...returns) : Infinity;
  return (endMs) => {
    if (endMs > overdueMs) return 'fails';
    if (endMs >= expectedSinceMs) return 'expected';
    return isCounted ? 'fails' : 'uncounted';
  };
}

function lanesOf(losses: readonly (Loss & { readonly sort: LossSort })[]): readonly LossLane[] {
  return lossSorts.flatMap((sort) => {
    const sentMs = losses.filter((loss) => loss.sort === sort).map(({ startMs }) => startMs);
    const moments = sentMs.map((startMs) => ({ startMs, endMs: startMs }));
    const spans = joinSpans(moments, lossPauseMsMax);
    return sentMs.length === 0 ? [] : { sort, isExpected: sort !== 'fails', sentMs, spans };
  });
}
