import path from 'node:path';
import { Worker } from 'node:worker_threads';
import type {
  RunEvent,
  RunQuestion,
  RunRequest,
  RunResult,
  TrialEvent,
  TrialRequest,
  TrialResult,
} from '../../../formats/messages/index.ts';

/** Added to the environment of a thread. They name its lab and its proxy. */
export type Variables = Readonly<Record<string, string>>;

/** What the extension sends. It waits for the end of each run or trial before it sends the next. */
export type ToRunThread =
  | { readonly type: 'run'; readonly request: RunRequest }
  | { readonly type: 'trial'; readonly request: TrialRequest }
  | { readonly type: 'answer'; readonly value: unknown }
  /** Another run follows, so this one need not wait for the app. */
  | { readonly type: 'outdate' }
  | { readonly type: 'cancel' };

/** What the thread sends. A run has at most one open question. */
export type FromRunThread =
  | { readonly type: 'event'; readonly event: RunEvent }
  | { readonly type: 'question'; readonly question: RunQuestion }
  | { readonly type: 'writing' }
  | { readonly type: 'done'; readonly result: RunResult }
  | { readonly type: 'trial-event'; readonly event: TrialEvent }
  | { readonly type: 'trial-done'; readonly result: TrialResult };

/** Where the runs of a window do their work. */
export interface RunThread {
  send(message: ToRunThread): void;
  terminate(): void;
}

/** Who listens to a thread. */
export interface RunThreadListener {
  onMessage(message: FromRunThread): void;
  /** The thread has ended with this error. */
  onCrash(error: unknown): void;
}

/** Starts a worker thread from the folder of the bundles. */
export function startRunWorker(
  folder: string,
  variables: Variables,
  { onMessage, onCrash }: RunThreadListener,
): RunThread {
  const worker = new Worker(path.join(folder, 'run-worker.js'), {
    env: { ...process.env, ...variables },
    resourceLimits: { maxOldGenerationSizeMb: 1024 },
  });
  worker.on('message', onMessage);
  worker.on('error', onCrash);
  return { send: (message) => worker.postMessage(message), terminate: () => void worker.terminate() };
}
