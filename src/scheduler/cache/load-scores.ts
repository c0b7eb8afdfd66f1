import { newNumbers, type Numbers } from './number-pool.ts';

/** How many kinds of scores are kept. Then all are dropped. Each pod that comes or goes changes each kind. */
const kindsMax = 16;

/**
 * Remembers scores that depend only on a node's size and load, and on what a pod requests. The pods of a workload
 * request the same, and each changes only one node. So nearly all scores of one pod hold for the next.
 */
export class LoadScores {
  /** For each row the score plus 1, or 0 if it is not known. */
  private readonly kinds = new Map<string, Uint8Array>();
  private rowCount = 0;

  /** Returns the scores of some rows. `key` names the plugin and the requests: the same key means the same `scoreOf`. */
  get(key: string, rows: Numbers, scoreOf: (row: number) => number): Numbers {
    let known = this.kinds.get(key);
    if (known === undefined) {
      if (this.kinds.size === kindsMax) this.kinds.clear();
      this.kinds.set(key, (known = new Uint8Array(this.rowCount)));
    }
    const scores = newNumbers(rows.length);
    for (let index = 0, end = rows.length; index < end; index++) {
      const row = rows[index] as number;
      scores[index] = (known[row] || (known[row] = scoreOf(row) + 1)) - 1;
    }
    return scores;
  }

  /** Call this when a node is new, or its size or load has changed. */
  forget(row: number): void {
    if (row >= this.rowCount) {
      this.rowCount = row + 1;
      this.kinds.clear();
    }
    for (const known of this.kinds.values()) known[row] = 0;
  }
}
