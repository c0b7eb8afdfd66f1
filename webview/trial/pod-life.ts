import type { PodEventType, PodRecord } from '../../src/editor/protocol/index.ts';
import { joinSpans, type Span } from './spans.ts';

/** waiting: no container has started. listening: it is not ready yet. unready: it is not ready any more. */
export type Phase = 'waiting' | 'starting' | 'listening' | 'ready' | 'unready' | 'stopping';

/** A pod's events as spans. */
export interface PodLife {
  readonly pod: PodRecord;
  /** One after the other, until the pod is gone. */
  readonly phases: readonly (Span & { readonly phase: Phase })[];
  readonly listening: readonly Span[];
  /** While the network sends it requests. */
  readonly routed: readonly Span[];
}

/** What holds at the end lasts until `endMs`. */
export function lifeOf(pod: PodRecord, endMs: number): PodLife {
  return {
    pod,
    phases: phasesOf(pod, endMs),
    listening: spansBetween(pod, 'listening', 'closed', endMs),
    routed: spansBetween(pod, 'routed', 'unrouted', endMs),
  };
}

function phasesOf({ events }: PodRecord, endMs: number): PodLife['phases'] {
  const changes: { readonly phase: Phase; readonly startMs: number }[] = [];
  for (const { type, atMs } of events) {
    const last = changes.at(-1)?.phase;
    const phase = nextPhase(last ?? 'waiting', type);
    if (phase !== last) changes.push({ phase, startMs: atMs });
  }
  const goneMs = events.find(({ type }) => type === 'gone')?.atMs ?? endMs;
  return changes
    .map((change, index) => ({ ...change, endMs: changes[index + 1]?.startMs ?? goneMs }))
    .filter((each) => each.startMs < each.endMs);
}

function nextPhase(phase: Phase, event: PodEventType): Phase {
  if (phase === 'stopping' || event === 'deleting') return 'stopping';
  if (event === 'ready') return 'ready';
  if (event === 'unready' && phase === 'ready') return 'unready';
  if (event === 'started' && phase === 'waiting') return 'starting';
  return event === 'listening' && (phase === 'waiting' || phase === 'starting') ? 'listening' : phase;
}

/** From each `on` to the next `off` of the same port. */
function spansBetween({ events }: PodRecord, on: PodEventType, off: PodEventType, endMs: number): readonly Span[] {
  const spans = events.flatMap(({ type, atMs, port }, index) => {
    if (type !== on) return [];
    const end = events.slice(index).find((each) => each.type === off && each.port === port);
    return { startMs: atMs, endMs: end?.atMs ?? endMs };
  });
  return joinSpans(spans);
}
