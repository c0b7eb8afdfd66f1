import type { Message } from '../../../base/index.ts';

/** What a check has found. With `note`, Drydock works, but the user should know something. */
export interface Finding {
  readonly status: 'ok' | 'note' | 'failed';
  /** It holds no path and no name of the user. */
  readonly detail: Message | string;
  /** Lines below it, under the same rule. */
  readonly more?: readonly Message[];
}

/** What the checks work with. */
export interface CheckContext {
  /** The lab's data folder. It may be missing, or in use. */
  readonly dataFolder: string;
  /** An empty temporary folder, which is removed after the checks. */
  readonly scratchFolder: string;
  /** The path of Drydock's launcher. */
  readonly cliPath: string;
  /** Aborts when the check has taken too long. */
  readonly signal: AbortSignal;
}

/** One line of the report. */
export interface Check {
  readonly title: Message | string;
  /** May reject: the check has then failed. */
  run(context: CheckContext): Promise<Finding>;
}
