/** One line of a menu. */
export interface BreakChoice {
  /** Stays the same while the state does, for messages from a panel. */
  readonly id: string;
  /** What it does, in plain words. */
  readonly label: string;
  /** What will happen then. */
  readonly detail: string;
  /** repair undoes something. maintain is what administrators do to a healthy node. */
  readonly group: 'repair' | 'break' | 'maintain';
  run(): Promise<unknown>;
}
