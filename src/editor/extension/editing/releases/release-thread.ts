import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { createDeferred, type Disposable, message, MessageError, messageOf } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import type { Files } from '../../../../tools/shared/index.ts';
import type { HttpsTransport } from '../../cluster/connection/https-transport.ts';
import type { FromThread, HostCalls, Job, Jobs, ToThread } from './messages.ts';

/** What a job may use. */
export interface JobPlace extends Pick<Job, 'namespace'> {
  /** Only for a job that renders a chart. */
  readonly files?: Files;
  readonly transport: Pick<HttpsTransport, 'relay'>;
  readonly command?: Job['command'];
  /** As Ctrl-C does, it ends the wait for a hook, and the revision is marked as failed. */
  readonly signal?: AbortSignal;
  readonly onWarning?: (text: string) => void;
}

type ArgumentsOf<Name extends keyof Jobs> = Parameters<Jobs[Name]> extends [unknown, ...infer Rest] ? Rest : never;

/** Runs a job of Helm outside the extension's thread. Rejects with Helm's words, and with its hint. */
export type RunReleaseJob = <Name extends keyof Jobs>(
  place: JobPlace,
  name: Name,
  ...args: ArgumentsOf<Name>
) => Promise<Awaited<ReturnType<Jobs[Name]>>>;

/** The part of a Worker that is used. */
export type ReleaseThread = Pick<Worker, 'postMessage' | 'on' | 'off' | 'terminate'>;

const idleMsMax = 300_000;

/** Starts a thread from the folder of the bundles. */
export function startReleaseThread(folder: string): ReleaseThread {
  const worker = new Worker(path.join(folder, 'release-worker.js'), {
    resourceLimits: { maxOldGenerationSizeMb: 1024 },
  });
  // A job has its own listener. Without any, an error would end the extension host.
  worker.on('error', () => undefined);
  return worker;
}

/** Each running job has a thread of its own, because a hook may take minutes. One idle thread waits for the next job. */
export function createReleaseRunner(start: () => ReleaseThread, clock: Pick<Clock, 'schedule'>): RunReleaseJob {
  let idle: { readonly thread: ReleaseThread; readonly timer: Disposable } | undefined;
  const takeIdle = (): ReleaseThread | undefined => {
    const taken = idle;
    idle = undefined;
    taken?.timer.dispose();
    return taken?.thread;
  };
  return async (place, name, ...args) => {
    const thread = takeIdle() ?? start();
    const { namespace, command } = place;
    const end = await runOn(thread, place, { type: 'job', name, args, namespace, command });
    void takeIdle()?.terminate();
    idle = { thread, timer: clock.schedule(idleMsMax, () => void takeIdle()?.terminate()) };
    if (end.type === 'done') return end.value as never;
    throw end.hint === undefined
      ? new Error(end.message)
      : new MessageError(message('{0}\n{1}', end.message, end.hint));
  };
}

/** Rejects if the thread crashes. */
async function runOn(thread: ReleaseThread, { files, transport, signal, onWarning }: JobPlace, job: Job) {
  const calls: Partial<HostCalls> = { ...files, relay: (request) => transport.relay(request) };
  const send = (sent: ToThread): void => thread.postMessage(sent);
  const interrupt = (): void => send({ type: 'interrupt' });
  const ended = createDeferred<Extract<FromThread, { type: 'done' | 'failed' }>>();
  const receive = (received: FromThread): void => {
    if (received.type === 'warning') return onWarning?.(received.text);
    if (received.type !== 'call') return ended.resolve(received);
    const { id, name, argument } = received;
    calls[name]?.(argument as never).then(
      (value) => send({ type: 'answer', id, value }),
      (error: unknown) => send({ type: 'failure', id, message: messageOf(error) }),
    );
  };

  thread.on('message', receive);
  thread.on('error', ended.reject);
  signal?.addEventListener('abort', interrupt);
  send(job);
  try {
    return await ended.promise;
  } finally {
    thread.off('message', receive);
    thread.off('error', ended.reject);
    signal?.removeEventListener('abort', interrupt);
  }
}
