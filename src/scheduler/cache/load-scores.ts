import { newNumbers, type Numbers } from './number-pool.ts';

/** The scores that one plugin's strategy (`way`) gives to pods with one request. */
interface Kind {
  readonly way: string;
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  /** For each row the score (0 to 100) plus 1, or 0 if it is not known. */
  readonly known: Uint8Array;
}

/** How many kinds are kept. A new one replaces the oldest. Each pod that comes or goes clears its row in all. */
const kindsMax = 16;

/**
 * Remembers scores that depend only on a node's size and load, and on what a pod requests. The pods of a workload
 * request the same, and each changes only one node. So nearly all scores of one pod hold for the next.
 */
export class LoadScores {
  private kinds: readonly Kind[] = [];
  private rowCount = 0;

  /** Returns the scores of some rows. For the same way and request, `scoreOf` must do the same. */
  get(way: string, cpuMilli: number, memoryBytes: number, rows: Numbers, scoreOf: (row: number) => number): Numbers {
    let kind = this.kinds.find(
      (one) => one.way === way && one.cpuMilli === cpuMilli && one.memoryBytes === memoryBytes,
    );
    if (kind === undefined) {
      kind = { way, cpuMilli, memoryBytes, known: new Uint8Array(this.rowCount) };
      this.kinds = [kind, ...this.kinds.slice(0, kindsMax - 1)];
    }
    const { known } = kind;
    const scores = newNumbers(rows.length);
    for (let index = 0, end = rows.length; index < end; index++) {
      const row = rows[index] as number;
      scores[index] = (known[row] ||= scoreOf(row) + 1) - 1;
    }
    return scores;
  }

  /** Call this when a node is new, or its size or load has changed. */
  forget(row: number): void {
    if (row >= this.rowCount) {
      this.rowCount = row + 1;
      this.kinds = [];
    }
    for (const { known } of this.kinds) known[row] = 0;
  }
}
