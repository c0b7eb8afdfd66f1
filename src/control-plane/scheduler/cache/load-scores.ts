import { valuesAt } from './columns.ts';
import type { Numbers } from './number-pool.ts';

/** The scores that one plugin's strategy (`way`) gives to pods with one request. */
interface Kind {
  readonly way: string;
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  /** For each row the score, or `unknown`. */
  readonly known: Int32Array;
}

const unknown = -1;

/** How many kinds are kept. A new one replaces the oldest. Each pod that comes or goes clears its row in all. */
const kindsMax = 16;

/**
 * Remembers scores that depend only on a node's size and load, and on what a pod requests. The pods of a workload
 * request the same, and each changes only one node. So nearly all scores of one pod hold for the next.
 */
export class LoadScores {
  private kinds: readonly Kind[] = [];
  private rowCount = 0;

  /**
   * Returns the scores of some rows. The caller must not change them, and they are valid as those of `valuesAt` are.
   * For the same way and request, `scoreOf` must do the same.
   */
  get(way: string, cpuMilli: number, memoryBytes: number, rows: Numbers, scoreOf: (row: number) => number): Numbers {
    let kind = this.kinds.find(
      (one) => one.way === way && one.cpuMilli === cpuMilli && one.memoryBytes === memoryBytes,
    );
    if (kind === undefined) {
      kind = { way, cpuMilli, memoryBytes, known: new Int32Array(this.rowCount).fill(unknown) };
      this.kinds = [kind, ...this.kinds.slice(0, kindsMax - 1)];
    }
    const { known } = kind;
    const scores: Int32Array = valuesAt(known, rows);
    for (let at = scores.indexOf(unknown); at !== -1; at = scores.indexOf(unknown, at + 1))
      scores[at] = known[rows[at] as number] = scoreOf(rows[at] as number);
    return scores;
  }

  /** Call this when a node is new, or its size or load has changed. */
  forget(row: number): void {
    if (row >= this.rowCount) {
      this.rowCount = row + 1;
      this.kinds = [];
    }
    for (const { known } of this.kinds) known[row] = unknown;
  }
}
