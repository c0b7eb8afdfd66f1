import { withoutColours } from '../../src/base/index.ts';
import { labelOfLog, type LogEntry, type LogScope, type LogSource } from '../../src/editor/protocol/index.ts';

/** An entry that the page keeps. */
export interface Row {
  /** Counts up, and is never used again. */
  readonly id: number;
  readonly entry: LogEntry;
  /** What the filter searches: a line in lower case, without its colours. */
  readonly searched: string;
}

/** What the user wants to see. */
export interface LogFilter extends LogScope {
  readonly text: string;
}

/** The page keeps so many lines. A line counts once more for each 200 characters. */
const sizeMax = 10_000;
/** Rows are removed in steps, because each removal goes through all of them. */
const sizeAfterTrim = 9000;

const problemMarks: ReadonlySet<LogEntry['type']> = new Set(['failed', 'skipped', 'note']);

const sizeOf = ({ entry }: Row): number => 1 + (entry.type === 'line' ? Math.floor(entry.text.length / 200) : 0);

/** The rows of a tab, within a limit. It uses no DOM. */
export class LogStore {
  rows: Row[] = [];
  hasRemovedRows = false;
  /** True until a second pod has come. */
  hasOnePod = true;
  /** By their labels: those that have rows, and the pods that exist. */
  readonly sources = new Map<string, LogSource>();
  readonly livePods = new Set<string>();
  private size = 0;
  private nextId = 0;

  add(entries: readonly LogEntry[]): void {
    for (const entry of entries) {
      const row = {
        id: this.nextId++,
        entry,
        searched: entry.type === 'line' ? withoutColours(entry.text).toLowerCase() : '',
      };
      this.rows.push(row);
      this.size += sizeOf(row);
      if (entry.source === undefined) continue;
      this.sources.set(labelOfLog(entry.source), entry.source);
      if (entry.type === 'added') this.livePods.add(entry.source.pod);
      if (entry.type === 'removed') this.livePods.delete(entry.source.pod);
    }
    this.hasOnePod &&= new Set([...this.sources.values()].map(({ pod }) => pod)).size <= 1;
    if (this.size > sizeMax) this.trim();
  }

  /** True if entries that are about to be added end the interest in a pod: it is gone, or a new one follows its crash. */
  isSuperseded(pod: string, entries: readonly LogEntry[]): boolean {
    const hasCrashed = (): boolean =>
      this.rows.findLast(({ entry }) => entry.source?.pod === pod)?.entry.type === 'failed';
    return entries.some(({ type, source }) =>
      source?.pod === pod ? type === 'removed' : type === 'added' && hasCrashed(),
    );
  }

  /** The rows to show. A text also hides the marks, except those that tell of a problem. */
  select({ text, pod, container }: LogFilter): readonly Row[] {
    const wanted = text.toLowerCase();
    const isInScope = (source: LogSource): boolean =>
      source.pod === pod && (container === undefined || (source.container ?? container) === container);
    return this.rows.filter(
      ({ entry: { type, source }, searched }) =>
        (pod === undefined || source === undefined || isInScope(source)) &&
        (searched.includes(wanted) || problemMarks.has(type)),
    );
  }

  /** What tells a row's source from the others in sight. Only the marks of a pod's coming and going have its whole name. */
  prefixOf({ type, source }: LogEntry, { pod, container }: LogScope): string {
    if (source === undefined) return '';
    if (type === 'added' || type === 'removed') return source.pod;
    const podPart = pod === undefined && !this.hasOnePod ? (source.suffix ?? source.pod) : undefined;
    return [podPart, container === undefined ? source.container : undefined].filter(Boolean).join('/');
  }

  /** Removes the oldest rows, first of a pod that has most of them. So one flood does not push out the other pods. */
  private trim(): void {
    const sizes = new Map<string | undefined, number>();
    for (const row of this.rows)
      sizes.set(row.entry.source?.pod, (sizes.get(row.entry.source?.pod) ?? 0) + sizeOf(row));
    const [loudest, loudestSize = 0] = [...sizes].sort((a, b) => b[1] - a[1])[0] ?? [];
    this.removeOldest(
      Math.min(this.size - sizeAfterTrim, loudestSize - sizeMax / 2),
      ({ source }) => source?.pod === loudest,
    );
    this.removeOldest(this.size - sizeAfterTrim, () => true);
    this.hasRemovedRows = true;

    const shownPods = new Set(this.rows.map(({ entry }) => entry.source?.pod));
    for (const [label, { pod }] of this.sources)
      if (!shownPods.has(pod) && !this.livePods.has(pod)) this.sources.delete(label);
  }

  private removeOldest(size: number, mayGo: (entry: LogEntry) => boolean): void {
    const goal = this.size - size;
    this.rows = this.rows.filter((row) => {
      if (this.size <= goal || !mayGo(row.entry)) return true;
      this.size -= sizeOf(row);
      return false;
    });
  }
}
