import type { Entry, HardState, Write } from '../core/index.ts';
import { Proposal } from '../proposal.ts';
import type { FileRecord } from './records.ts';

/** One write of a member. It is one record, so a crash leaves all of it or nothing. */
export interface WriteHead {
  /** Counts the writes of a member, through all its log files. */
  readonly number: number;
  readonly hardState: HardState;
  /** `data` is the id of the proposal. Its command is the record's next value. */
  readonly entries: readonly Entry[];
}

export const logName = (number: number): string => `log-${String(number).padStart(8, '0')}`;

/** The numbers of the log files among sorted names. */
export function logNumbers(names: readonly string[]): readonly number[] {
  return names.filter((name) => /^log-\d+$/.test(name)).map((name) => Number(name.slice('log-'.length)));
}

/** The record of a write. */
export function toRecord(number: number, { hardState, entries }: Omit<Write, 'snapshot'>): FileRecord<WriteHead> {
  const values: Uint8Array[] = [];
  const heads = entries.map((entry) => {
    if (!(entry.data instanceof Proposal)) return entry;
    values.push(entry.data.bytes);
    return { ...entry, data: entry.data.id };
  });
  return { head: { number, hardState, entries: heads }, values };
}

/** The entries of a record. */
export function entriesOf({ head, values }: FileRecord<WriteHead>): readonly Entry[] {
  let next = 0;
  return head.entries.map((entry) =>
    typeof entry.data === 'string'
      ? { ...entry, data: Proposal.decode(entry.data, values[next++] as Uint8Array) }
      : entry,
  );
}
