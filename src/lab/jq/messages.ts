/** The messages between jq's process and its thread. */
import type { Worker } from 'node:worker_threads';

/** What the thread starts with. */
export interface JqStart {
  /** With the program's name. */
  readonly args: readonly string[];
  /** Each is NAME=VALUE. */
  readonly environment: readonly string[];
  readonly workingFolder: string;
  /** For the descriptors 0, 1 and 2. */
  readonly isTerminal: readonly boolean[];
}

/** What the thread asks. It waits for the answer. */
export type JqRequest =
  | { readonly type: 'stat' | 'open'; readonly path: string }
  | { readonly type: 'read'; readonly descriptor: number; readonly bytesMax: number }
  | { readonly type: 'close'; readonly descriptor: number }
  | { readonly type: 'write'; readonly descriptor: number; readonly bytes: Uint8Array };

/** How a run has ended. */
export interface JqEnd {
  readonly type: 'exit';
  readonly exitCode: number;
  readonly message?: string;
}

/** One run of jq inside its thread. */
export type RunJq = (start: JqStart, ask: (request: JqRequest) => JqAnswer) => Promise<JqEnd>;

/** A thread, as its process sees it. */
export interface JqThread {
  readonly worker: Worker;
  /** Settles when jq has ended, or when an answer has failed. */
  readonly ended: Promise<JqEnd>;
  stop(): void;
}

/** `error` is a name such as ENOENT. A read at the end of a file has no bytes. */
export interface JqAnswer {
  readonly error?: string;
  readonly descriptor?: number;
  readonly isFolder?: boolean;
  readonly bytes?: Uint8Array;
}
