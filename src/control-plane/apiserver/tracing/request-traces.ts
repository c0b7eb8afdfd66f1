import { type Disposable, toDisposable } from '../../../base/index.ts';
import {
  formatMicroTime,
  formatTime,
  type KubernetesObject,
  type RequestTrace,
  StatusError,
} from '../../../kubernetes/api/index.ts';
import type { WatchEvent } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { IncomingCall } from '../call.ts';
import type { ComputedResource } from '../registry/computed/computed.ts';
import type { WatchCache } from '../watchcache/index.ts';
import { jsonDifference } from './json-difference.ts';
import { type NotedAdmission, RequestNote } from './note.ts';

/** At most this many requests are remembered. */
const notesMax = 1000;
/** Of the requests before them, this many writes are remembered, so that a change can be followed hours later. */
const olderWritesMax = 1000;
/** The limit for the details of all notes. Above it, the oldest notes lose their admission patches and errors. */
const detailBytesMax = 8 * 1024 * 1024;
/** With several API servers, the others get a write a little later. */
const othersDelayMs = 50;
const labGroup = 'lab.drydock.dev';
const nameLength = 10;

/**
 * Remembers the latest requests. A request only costs a few readings of the clock: objects are made when somebody reads
 * them. Requests for traces themselves are not recorded, because watching them would never end.
 */
export class RequestTraces implements ComputedResource {
  private readonly clock: Clock;
  private readonly notes: (RequestNote | undefined)[] = new Array<RequestNote | undefined>(notesMax).fill(undefined);
  /** For each note: true if it has no details and is not kept longer. Reading the old note itself is slow. */
  private readonly isPlain = new Array<boolean>(notesMax).fill(true);
  private sequence = 0;
  private readonly olderWrites: RequestNote[] = [];
  private olderCount = 0;
  /** The start of the latest request that was timed. */
  private latestMs = 0;
  private readonly made = new WeakMap<RequestNote, RequestTrace>();
  private readonly listeners = new Set<(events: readonly WatchEvent[]) => void>();
  private undelivered: RequestNote[] = [];
  private detailBytes = 0;
  private readonly servers = new Set<WatchCache>();
  /** The number of the latest note without details. */
  private strippedSequence = 0;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** Requests are numbered in the order in which they end. */
  get revision(): number {
    return this.sequence;
  }

  /** Counts the watchers of this API server too, until disposed. */
  addServer(caches: WatchCache): Disposable {
    this.servers.add(caches);
    return toDisposable(() => this.servers.delete(caches));
  }

  begin(call: IncomingCall): RequestNote {
    return new RequestNote(call, (this.latestMs = this.clock.elapsedMs()), true);
  }

  /**
   * A read by a component of this process takes a microsecond, and reading the clock twice takes a tenth of that. So
   * such requests are timed only while somebody watches the traces.
   */
  beginRead(call: IncomingCall): RequestNote {
    return this.listeners.size > 0 ? this.begin(call) : new RequestNote(call, this.latestMs, false);
  }

  /** Notes that the request has ended, with its code or error. */
  end(note: RequestNote, code: number, error?: unknown): void {
    if (note.group === labGroup && note.resource !== 'restores') return;
    note.code = code;
    note.error = error;
    if (note.isTimed) note.endedMs = this.clock.elapsedMs();
    note.sequence = ++this.sequence;
    const at = note.sequence % notesMax;
    if (this.isPlain[at] === false) this.leave(this.notes[at] as RequestNote);
    this.strippedSequence = Math.max(this.strippedSequence, note.sequence - notesMax);
    this.notes[at] = note;
    this.isPlain[at] = note.admissions === undefined && error === undefined && !isKeptLonger(note);
    this.detailBytes += detailBytesOf(note);
    while (this.detailBytes > detailBytesMax) this.strip(this.strippedSequence + 1);
    if (this.listeners.size === 0) return;
    if (this.undelivered.push(note) === 1)
      this.clock.schedule(this.servers.size > 1 ? othersDelayMs : 0, () => this.deliver());
  }

  get(name: string): KubernetesObject | undefined {
    if (!/^\d{10,15}$/.test(name)) return undefined;
    const note = [this.notes[Number(name) % notesMax], ...this.olderWrites].find(
      (known) => known !== undefined && nameOf(known) === name,
    );
    return note === undefined ? undefined : this.traceOf(note);
  }

  list(): readonly KubernetesObject[] {
    const items = this.olderWrites.toSorted((a, b) => a.sequence - b.sequence).map((note) => this.traceOf(note));
    for (let sequence = Math.max(1, this.sequence - notesMax + 1); sequence <= this.sequence; sequence++) {
      const note = this.notes[sequence % notesMax];
      if (note !== undefined) items.push(this.traceOf(note));
    }
    return items;
  }

  watch(listener: (events: readonly WatchEvent[]) => void): Disposable {
    this.listeners.add(listener);
    return toDisposable(() => {
      this.listeners.delete(listener);
    });
  }

  /** Called when a note leaves the latest ones. */
  private leave(note: RequestNote): void {
    this.strip(note.sequence);
    if (isKeptLonger(note)) this.olderWrites[this.olderCount++ % olderWritesMax] = note;
  }

  /** Removes the details of the note with this number. Notes must be stripped in order. */
  private strip(sequence: number): void {
    if (sequence <= this.strippedSequence) return;
    this.strippedSequence = sequence;
    const note = this.notes[sequence % notesMax];
    if (note === undefined) return;
    this.detailBytes -= detailBytesOf(note);
    if (note.admissions === undefined && note.error === undefined) return;
    note.admissions = undefined;
    note.error = undefined;
    this.made.delete(note);
  }

  /** Runs a moment after the writes, when their watches have got the events. */
  private deliver(): void {
    const events: WatchEvent[] = this.undelivered.map((note) => ({ type: 'ADDED', object: this.traceOf(note) }));
    this.undelivered = [];
    for (const listener of this.listeners) listener(events);
  }

  private traceOf(note: RequestNote): RequestTrace {
    let trace = this.made.get(note);
    if (trace === undefined) {
      const { clock } = this;
      const startedAtMs = clock.nowMs() - (clock.elapsedMs() - note.startedMs);
      trace = newTrace(
        note,
        startedAtMs,
        note.prefix === undefined ? undefined : this.watchersOf(note.prefix, note.revision),
      );
      this.made.set(note, trace);
    }
    return trace;
  }

  private watchersOf(prefix: string, revision: number): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    for (const server of this.servers)
      for (const [user, count] of server.cacheOf(prefix)?.watchersOf(revision) ?? [])
        counts.set(user, count + (counts.get(user) ?? 0));
    return counts;
  }
}

/** True for writes, but not of Leases and Events: these are written all the time, also while nothing happens. */
function isKeptLonger({ revision, resource }: RequestNote): boolean {
  return revision !== 0 && resource !== 'leases' && resource !== 'events';
}

function detailBytesOf({ admissions, objectBytes, error }: RequestNote): number {
  return (admissions?.length ?? 0) * objectBytes + (error instanceof StatusError ? error.message.length : 0);
}

function nameOf(note: RequestNote): string {
  return String(note.sequence).padStart(nameLength, '0');
}

function newTrace(
  note: RequestNote,
  startedAtMs: number,
  notified: ReadonlyMap<string, number> | undefined,
): RequestTrace {
  const { user, subresource, namespace, name, labelSelector, command, error, admissions } = note;
  const status = error instanceof StatusError ? error.status : undefined;
  const traceName = nameOf(note);
  return Object.freeze({
    apiVersion: `${labGroup}/v1alpha1`,
    kind: 'RequestTrace',
    metadata: {
      name: traceName,
      uid: `request-${traceName}`,
      resourceVersion: String(note.sequence),
      creationTimestamp: formatTime(startedAtMs),
    },
    spec: {
      user: user.name,
      groups: user.groups,
      verb: note.verb,
      ...(note.group === '' ? {} : { group: note.group }),
      version: note.version,
      resource: note.resource,
      ...(subresource === undefined ? {} : { subresource }),
      ...(namespace === undefined ? {} : { namespace }),
      ...(name === undefined ? {} : { name }),
      ...(note.dryRun ? { dryRun: true } : {}),
      ...(labelSelector === undefined ? {} : { labelSelector }),
      ...(command === undefined ? {} : { command }),
    },
    status: {
      code: note.code,
      ...(status?.reason === undefined || status.reason === '' ? {} : { reason: status.reason }),
      ...(status?.message === undefined ? {} : { message: status.message }),
      ...(note.authorization === '' ? {} : { authorization: note.authorization }),
      startTime: formatMicroTime(startedAtMs),
      ...(note.isTimed ? { stages: stagesOf(note), microseconds: microseconds(note.endedMs - note.startedMs) } : {}),
      ...(admissions === undefined
        ? {}
        : { admission: admissions.map((admission) => patchOf(admission, note.resource === 'secrets')) }),
      ...(note.revision === 0 ? {} : { revision: String(note.revision) }),
      ...(notified === undefined
        ? {}
        : { notified: [...notified].map(([watcher, watches]) => ({ user: watcher, watches })) }),
    },
  });
}

/** Each stage starts when the one before has ended. Stages that the request did not reach are left out. */
function stagesOf(note: RequestNote): NonNullable<RequestTrace['status']['stages']> {
  const ends = [
    ['authorization', note.authorizedMs],
    ['mutating', note.mutatedMs],
    ['validating', note.validatedMs],
    ['storing', note.storedMs],
    ['answering', note.endedMs],
  ] as const;
  let before = note.startedMs;
  const stages = [];
  for (const [name, endMs] of ends) {
    if (endMs === 0) continue;
    stages.push({ name, microseconds: microseconds(endMs - before) });
    before = endMs;
  }
  return stages;
}

function patchOf(
  { plugin, before, after }: NotedAdmission,
  isSecret: boolean,
): { readonly plugin: string; readonly patch: readonly object[] } {
  const steps = jsonDifference(before, after);
  return { plugin, patch: isSecret ? steps.map(({ op, path }) => ({ op, path })) : steps };
}

function microseconds(ms: number): number {
  return Math.max(0, Math.round(ms * 1000));
}
