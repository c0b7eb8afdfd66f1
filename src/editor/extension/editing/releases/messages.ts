/** What the extension and the releases' thread say to each other. The thread has no file and no credential of its own. */
import type { Message } from '../../../../base/index.ts';
import type { releaseJobs } from '../../../../project/release/index.ts';
import type { Files } from '../../../../tools/shared/index.ts';
import type { HttpsTransport } from '../../cluster/connection/https-transport.ts';

export type Jobs = typeof releaseJobs;

/** What the thread may ask of the extension. */
export type HostCalls = Pick<Files, 'read' | 'stat' | 'list' | 'realPath'> & Pick<HttpsTransport, 'relay'>;

export interface Job {
  readonly type: 'job';
  readonly name: keyof Jobs;
  readonly args: readonly unknown[];
  readonly namespace: string;
  /** What it would be in a terminal. Without one, lessons and the timeline don't see the requests. */
  readonly command: string | undefined;
}

export type ToThread =
  | Job
  | { readonly type: 'answer'; readonly id: number; readonly value: unknown }
  | { readonly type: 'failure'; readonly id: number; readonly message: string }
  | { readonly type: 'interrupt' };

export type FromThread =
  | { readonly type: 'call'; readonly id: number; readonly name: keyof HostCalls; readonly argument: unknown }
  | { readonly type: 'warning'; readonly text: string }
  | { readonly type: 'done'; readonly value: unknown }
  | { readonly type: 'failed'; readonly message: string; readonly hint: Message | undefined };

/** One end of the channel. */
export interface Port<Sent, Received> {
  postMessage(message: Sent): void;
  on(event: 'message', listener: (message: Received) => void): unknown;
}
