/** A file of the store. */
export interface StoreFile {
  readonly name: string;
  readonly kind: 'log' | 'snapshot';
  /** A log has the changes after this revision. A snapshot has every key at this revision. */
  readonly revision: number;
  readonly format: 1 | 2;
}

/** The name of the log file that starts after a revision. */
export const logName = (revision: number): string => `log-${digits(revision)}.v2`;
/** The name of the snapshot of a revision. */
export const snapshotName = (revision: number): string => `snapshot-${digits(revision)}.v2`;

/** The store's files among names, oldest first. */
export function storeFiles(names: readonly string[], kind: StoreFile['kind']): readonly StoreFile[] {
  const files: StoreFile[] = [];
  for (const name of names) {
    const match = /^(log|snapshot)-(\d{16})(\.v2)?$/.exec(name);
    if (match?.[1] !== kind) continue;
    files.push({ name, kind, revision: Number(match[2]), format: match[3] === undefined ? 1 : 2 });
  }
  return files.sort((a, b) => a.revision - b.revision || a.format - b.format);
}

/** The highest format that the names of a store's files state, also one of a later release. 0 if none states one. */
export function newestFormatOf(names: readonly string[]): number {
  return Math.max(0, ...names.map((name) => Number(/^(?:log|snapshot)-\d+\.v(\d+)$/.exec(name)?.[1] ?? 0)));
}

/** True for a file that was not finished before the process ended. */
export function isUnfinished(name: string): boolean {
  return /^(log|snapshot)-.*\.tmp$/.test(name);
}

function digits(revision: number): string {
  return String(revision).padStart(16, '0');
}
