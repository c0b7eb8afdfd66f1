/** The nodes, divided by the value of a label: into zones, or into hosts. Each value has a number. */
export interface Domains {
  /** The number of each row's domain, or -1 if the row is in none. */
  readonly ofRow: Int32Array;
  /** The label's values by number. */
  readonly values: readonly string[];
  /** True if a node is in none of them. */
  readonly hasOutsiders: boolean;
  /** Set when nodes have changed. The table then makes new domains. */
  isStale: boolean;
}

/** Divides rows by a value. rowCount: one more than the highest row. */
export function divide(
  rows: readonly number[],
  rowCount: number,
  valueAt: (row: number) => string | undefined,
): Domains {
  const ofRow = new Int32Array(rowCount).fill(-1);
  const numbers = new Map<string, number>();
  for (const row of rows) {
    const value = valueAt(row);
    if (value === undefined) continue;
    if (!numbers.has(value)) numbers.set(value, numbers.size);
    ofRow[row] = numbers.get(value) as number;
  }
  const hasOutsiders = rows.some((row) => ofRow[row] === -1);
  return { ofRow, values: [...numbers.keys()], hasOutsiders, isStale: false };
}

/** Counts some pods by node. A sum by domain that somebody has asked for is kept up to date from then on. */
export class Tally {
  total = 0;
  private readonly byRow = new Map<number, number>();
  private sums: { readonly domains: Domains; readonly counts: Int32Array }[] = [];

  add(row: number, by: 1 | -1): void {
    const count = (this.byRow.get(row) ?? 0) + by;
    if (count === 0) this.byRow.delete(row);
    else this.byRow.set(row, count);
    this.total += by;
    for (const { domains, counts } of this.sums) addTo(counts, domains.ofRow[row], by);
  }

  /** The counts by the number of the domain. They change when pods come and go. */
  in(domains: Domains): Readonly<Int32Array> {
    for (const sum of this.sums) if (sum.domains === domains) return sum.counts;
    const counts = new Int32Array(domains.values.length);
    for (const [row, count] of this.byRow) addTo(counts, domains.ofRow[row], count);
    this.sums = [...this.sums.filter((sum) => !sum.domains.isStale), { domains, counts }];
    return counts;
  }
}

function addTo(counts: Int32Array, domain: number | undefined, by: number): void {
  if (domain !== undefined && domain >= 0) counts[domain] = (counts[domain] as number) + by;
}
