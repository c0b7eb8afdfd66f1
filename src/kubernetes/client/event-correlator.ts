import type { Event, ObjectReference } from '../api/index.ts';

/** What a caller wants to report as an Event. */
export interface EventFacts {
  readonly involvedObject: ObjectReference;
  readonly type: string;
  readonly reason: string;
  readonly message: string;
}

/** What to do with a reported event. skip: the source sends too many. create: a new Event. count: an old one, again. */
export type Correlation =
  | { readonly kind: 'skip' }
  | { readonly kind: 'create'; readonly slot: EventSlot; readonly message: string }
  | {
      readonly kind: 'count';
      readonly slot: EventSlot;
      readonly message: string;
      readonly count: number;
      readonly event: RecordedEvent;
    };

/** The stored Event that represents all equal ones. */
export interface RecordedEvent {
  readonly name: string;
  readonly namespace: string;
  readonly count: number;
}

/** The message of an Event that stands for many similar ones begins with this. The latest message follows. */
export const combinedPrefix = '(combined from similar events): ';

/** Remembers the stored Event for one message, or for many similar messages. */
export interface EventSlot {
  readonly message: string;
  event: RecordedEvent | undefined;
}

/** Kubernetes: client-go tools/record, events_cache.go. */
const limits = {
  /** How many events one source may send at once about one object, and the milliseconds until it may send one more. */
  spamBurst: 25,
  spamRefillMs: 300_000,
  /** So many different messages of one type and reason within the interval are combined into one Event. */
  similarMax: 10,
  similarIntervalMs: 600_000,
  /** How many messages of one type and reason are remembered for one object. */
  slotsMax: 16,
  /** The approximate memory of a generation, and of one object and one message without its text. */
  generationBytesMax: 1024 * 1024,
  objectBytes: 300,
  messageBytes: 450,
} as const;

/** How long a generation lasts. An object without events for two generations is forgotten. */
export const generationMs = 600_000;

/** Its lists are short and grow by concat, because push reserves room for 16 more entries. */
interface ObjectMemory {
  tokens: number;
  refilledMs: number;
  kinds: readonly KindMemory[];
}

/** Events of one type and reason on one object. */
interface KindMemory {
  readonly type: string;
  readonly reason: string;
  messages: readonly string[];
  lastMs: number;
  combined: EventSlot | undefined;
  slots: readonly EventSlot[];
}

/**
 * Reduces the number of Events. It drops events if one source sends too many about one object, combines many similar
 * events into one, and increases the count if the same event comes again. Each source has its own correlator. Memory is
 * limited: an object without events for a long time is forgotten, and its next event creates a new Event.
 */
export class EventCorrelator {
  private recent = new Map<string, ObjectMemory>();
  private older = new Map<string, ObjectMemory>();
  private recentBytes = 0;

  /** True if it remembers any object. */
  get remembers(): boolean {
    return this.recent.size + this.older.size > 0;
  }

  correlate(facts: EventFacts, nowMs: number): Correlation {
    const memory = this.memoryOf(facts.involvedObject, nowMs);
    const kind = kindOf(memory, facts, nowMs);
    if (nowMs - kind.lastMs > limits.similarIntervalMs) kind.messages = [];
    kind.lastMs = nowMs;
    if (!kind.messages.includes(facts.message)) {
      kind.messages = kind.messages.concat(facts.message);
      this.recentBytes += limits.messageBytes + facts.message.length;
    }
    const isCombined = kind.messages.length >= limits.similarMax;
    if (isCombined) kind.messages = kind.messages.slice(1);
    if (!takeToken(memory, nowMs)) return { kind: 'skip' };
    const slot = isCombined ? (kind.combined ??= { message: '', event: undefined }) : slotOf(kind, facts.message);
    const message = isCombined ? `${combinedPrefix}${facts.message}` : facts.message;
    const { event } = slot;
    return event === undefined
      ? { kind: 'create', slot, message }
      : { kind: 'count', slot, message, count: event.count + 1, event };
  }

  /** Remembers the slot's stored Event. undefined: the server has deleted it, as it does with old Events. */
  record(slot: EventSlot, event: Event | undefined): void {
    slot.event =
      event === undefined
        ? undefined
        : { name: event.metadata.name, namespace: event.metadata.namespace ?? '', count: event.count ?? 1 };
  }

  /** Forgets the older generation and begins a new one. Call it every generationMs while `remembers` is true. */
  beginGeneration(): void {
    this.older = this.recent;
    this.recent = new Map();
    this.recentBytes = 0;
  }

  /** Finds or creates an object's memory. When the recent generation is full, the older one is forgotten. */
  private memoryOf(object: ObjectReference, nowMs: number): ObjectMemory {
    const key = `${object.uid ?? `${object.kind}|${object.namespace}|${object.name}`}|${object.fieldPath ?? ''}`;
    const known = this.recent.get(key);
    if (known !== undefined) return known;
    const memory = this.older.get(key) ?? { tokens: limits.spamBurst, refilledMs: nowMs, kinds: [] };
    if (this.recentBytes >= limits.generationBytesMax) this.beginGeneration();
    this.recent.set(key, memory);
    this.recentBytes += limits.objectBytes;
    return memory;
  }
}

function kindOf(memory: ObjectMemory, facts: EventFacts, nowMs: number): KindMemory {
  for (const kind of memory.kinds) if (kind.reason === facts.reason && kind.type === facts.type) return kind;
  const kind: KindMemory = {
    type: facts.type,
    reason: facts.reason,
    messages: [],
    lastMs: nowMs,
    combined: undefined,
    slots: [],
  };
  memory.kinds = memory.kinds.concat(kind);
  return kind;
}

function slotOf(kind: KindMemory, message: string): EventSlot {
  for (const slot of kind.slots) if (slot.message === message) return slot;
  const slot: EventSlot = { message, event: undefined };
  kind.slots = kind.slots.concat(slot).slice(-limits.slotsMax);
  return slot;
}

function takeToken(memory: ObjectMemory, nowMs: number): boolean {
  memory.tokens = Math.min(limits.spamBurst, memory.tokens + (nowMs - memory.refilledMs) / limits.spamRefillMs);
  memory.refilledMs = nowMs;
  if (memory.tokens < 1) return false;
  memory.tokens--;
  return true;
}
