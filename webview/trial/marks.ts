/** Finds the places on the pods' rows that show why requests were lost, or what else has failed. */
import { addTo, type Message, message } from '../../src/base/index.ts';
import { isSameObject, type PodEventType, type RequestRecord, type Weakness } from '../../src/editor/protocol/index.ts';
import { describeSeconds } from '../../src/why/index.ts';
import type { Phase, PodLife } from './pod-life.ts';
import { joinSpans, overlaps, type Span, totalMs, uncovered } from './spans.ts';

/** Spans of one pod, with the words that explain them. */
export interface Mark {
  readonly spans: readonly Span[];
  readonly text: Message;
  /** It does not fail the scenario. */
  readonly isExpected: boolean;
}

/** A lost request, from its start to its end. */
export interface Loss extends Span {
  readonly request: RequestRecord;
  readonly isExpected: boolean;
}

interface Facts {
  readonly lives: readonly PodLife[];
  readonly losses: readonly Loss[];
  readonly weaknesses: readonly Weakness[];
  /** Until the first action, nothing has disturbed the app. */
  readonly calm: Span;
  readonly durationMs: number;
}

/** A request takes a moment to reach its pod. */
const travelMsMax = 250;
/** Failures of a pod that are closer than this belong together. */
const failurePauseMsMax = 2000;

/** The marks of each pod, in the order of their times. */
export function marksOfPods(facts: Facts): ReadonlyMap<PodLife, readonly Mark[]> {
  const { lives, losses, weaknesses, calm } = facts;
  const absences = markAbsences(facts);
  const marksOf = (life: PodLife): readonly Mark[] => {
    const routedHere = losses.filter(({ request }) => request.pod === life.pod.uid);
    const ofLosses = [...markLosses(life, routedHere), ...(absences.get(life) ?? [])];
    const ofWeaknesses = weaknesses.flatMap((weakness) => markWeakness(life, weakness, calm));
    // Each crash has a trail of expected losses, whose words would bury it.
    return [...ofLosses.filter(({ isExpected }) => !isExpected || ofWeaknesses.length === 0), ...ofWeaknesses];
  };
  const startOf = ({ spans }: Mark): number => spans[0]?.startMs ?? 0;
  return new Map(lives.map((life) => [life, marksOf(life).toSorted((a, b) => startOf(a) - startOf(b))]));
}

/** The gaps in which a pod got requests and did not listen, and then its other failures. */
function markLosses({ routed, listening }: PodLife, losses: readonly Loss[]): readonly Mark[] {
  // A request that was cut has found the pod listening.
  const unheard = losses.filter(({ request }) => request.result !== 'cut');
  const gaps = routed
    .flatMap((span) => uncovered(span, listening))
    .filter((gap) => unheard.some((loss) => overlaps(loss, gap)));
  const isLate = (gap: Span): boolean => listening.some(({ endMs }) => endMs <= gap.startMs);
  const early = gaps.filter((gap) => !isLate(gap));
  const late = gaps.filter(isLate);
  const within = (spans: readonly Span[]) =>
    losses.filter((loss) => spans.some((span) => overlaps(loss, span, travelMsMax)));
  const mark = (spans: readonly Span[], text: Message, own: readonly Loss[]): readonly Mark[] =>
    spans.length === 0
      ? []
      : [{ spans, text: withDuration(text, spans), isExpected: own.every((each) => each.isExpected) }];

  const explained = new Set(within(gaps));
  const alike = new Map<string, Loss[]>();
  for (const loss of losses) if (!explained.has(loss)) addTo(alike, `${loss.request.result} ${loss.isExpected}`, loss);
  return [
    ...mark(early, message('Gets requests, but does not listen yet'), within(early)),
    ...mark(late, message('Still gets requests, but no longer listens'), within(late)),
    ...[...alike.values()].flatMap((own) =>
      mark(joinSpans(own, failurePauseMsMax), describeResult(own[0] as Loss), own),
    ),
  ];
}

function describeResult({ request: { result } }: Loss): Message {
  if (typeof result === 'number') return message('Its requests end with status {0}', result);
  if (result === 'cut') return message('Cuts off requests that are under way');
  return result === 'timeout' ? message('Does not answer in time') : message('Refuses requests');
}

/** Where requests were lost while a workload had no pod for them. It stands on the row of the pod that is awaited. */
function markAbsences({ lives, losses, durationMs }: Facts): ReadonlyMap<PodLife, readonly Mark[]> {
  const marks = new Map<PodLife, Mark[]>();
  for (const first of lives) {
    const { workload } = first.pod;
    const own = lives.filter(({ pod }) => isSameObject(pod.workload, workload));
    const routed = own.flatMap((life) => spansInService(life, losses));
    if (own[0] !== first || routed.length === 0) continue;

    for (const gap of uncovered({ startMs: 0, endMs: durationMs }, routed)) {
      const during = losses.filter((loss) => loss.startMs < gap.endMs && loss.endMs > gap.startMs);
      const awaited =
        own.find((life) => life.routed.some(({ startMs }) => startMs === gap.endMs)) ??
        own.findLast(({ phases }) => phases.some((phase) => overlaps(phase, gap))) ??
        first;
      const fails = during.some((loss) => !loss.isExpected);
      const text = withDuration(message('No pod of {0} is ready', workload.name), [gap]);
      if (during.length > 0) addTo(marks, awaited, { spans: [gap], text, isExpected: !fails });
    }
  }
  return marks;
}

/** A route outlasts its pod. That time is an absence, unless the pod's own losses already explain it. */
function spansInService({ pod, phases, routed }: PodLife, losses: readonly Loss[]): readonly Span[] {
  if (losses.some(({ request }) => request.pod === pod.uid)) return routed;
  const gone = { startMs: phases.at(-1)?.endMs ?? 0, endMs: Infinity };
  return routed.flatMap((span) => uncovered(span, [gone]));
}

function markWeakness({ pod, phases }: PodLife, weakness: Weakness, calm: Span): readonly Mark[] {
  const mark = (spans: readonly Span[], text: Message): readonly Mark[] =>
    spans.length === 0 ? [] : [{ spans, text, isExpected: false }];
  const moments = (wanted: PodEventType): readonly Span[] =>
    pod.events.filter(({ type }) => type === wanted).map(({ atMs }) => ({ startMs: atMs, endMs: atMs }));
  const last = phases.slice(-1);
  // Before and after these, a container may end as it should.
  const readyMs = moments('ready')[0]?.startMs ?? 0;
  const deletingMs = moments('deleting')[0]?.startMs ?? Infinity;

  if (weakness.type === 'lost-requests') return [];
  if (weakness.type === 'data-lost') {
    const isNew = isSameObject(pod.workload, weakness.workload) && (pod.events[0]?.atMs ?? 0) > 0;
    return isNew ? mark(last, message('The file in {0} is gone', weakness.folder)) : [];
  }
  if (!weakness.pods.includes(pod.uid)) return [];
  switch (weakness.type) {
    case 'stuck':
      return mark(
        last.flatMap((span) => uncovered(span, [calm])),
        describeStuck(last[0]?.phase),
      );
    case 'killed':
      return mark(last, message('Does not stop, and is killed after {0}', describeSeconds(weakness.afterMs)));
    case 'crashed': {
      const exits = moments('exited').filter(({ startMs }) => startMs > readyMs && startMs < deletingMs);
      return mark(exits.length > 0 ? exits : moments('exited'), message('Crashes'));
    }
    case 'probe-restart':
      return mark(moments('probe-restart'), message('A probe restarts it'));
    case 'no-recovery':
      return mark(
        last.map(({ endMs }) => ({ startMs: endMs, endMs })),
        message('Does not recover'),
      );
  }
}

function describeStuck(phase: Phase | undefined): Message {
  if (phase === 'waiting') return message('Never starts');
  return phase === 'ready' || phase === 'stopping' ? message('Does not leave') : message('Never becomes ready');
}

const withDuration = (text: Message, spans: readonly Span[]): Message =>
  message('{0} ({1})', text, describeSeconds(totalMs(spans)));
