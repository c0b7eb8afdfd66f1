import { createHook } from 'node:async_hooks';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Disposable } from '../../src/base/index.ts';

/** Tells when this process has nothing to do but to wait for a timer. */
export interface IdleDetector extends Disposable {
  /**
   * Resolves after a turn of the event loop in which nothing has run, and no request to the system was pending. The
   * result counts the child processes, threads and jobs of zlib. They may wait for us, so we can't wait for them.
   */
  untilIdle(): Promise<number>;
}

/** Node.js' own handle of a job in its thread pool. Crypto has `ondone` if it is asynchronous, zlib `buffer` while it works. */
interface Job {
  readonly ondone?: unknown;
  readonly buffer?: unknown;
}

/** These are names of process.getActiveResourcesInfo(). */
const requests = new Set(['FSReqCallback', 'FSReqPromise', 'CloseReq', 'GetAddrInfoReqWrap', 'ConnectWrap']);
const programs = new Set(['ProcessWrap', 'MessagePort']);
const socketChannels = ['net.client.socket', 'net.server.socket'];

/** Sockets need no tracking: Linux delivers on the loopback during the write, so the reader runs in the next turn. */
export function createIdleDetector(): IdleDetector {
  const cryptoJobs = new Map<number, Job>();
  const zlibJobs: Job[] = [];
  let callbackCount = 0;
  let onCallback: (() => void) | undefined;
  const hook = createHook({
    trackPromises: false,
    init(id, type, _, job: Job) {
      if (type === 'ZLIB') zlibJobs.push(job);
      else if (type.endsWith('REQUEST')) cryptoJobs.set(id, job);
    },
    before(id) {
      callbackCount++;
      cryptoJobs.delete(id);
      onCallback?.();
      onCallback = undefined;
    },
  }).enable();
  for (const channel of socketChannels) subscribe(channel, disableNagle);
  return {
    async untilIdle() {
      await nextTurn();
      for (;;) {
        const countBefore = callbackCount;
        await nextTurn();
        if (callbackCount > countBefore + 1) continue; // one is our own
        for (const [id, { ondone }] of cryptoJobs) if (ondone === undefined) cryptoJobs.delete(id);
        const active = process.getActiveResourcesInfo();
        if (cryptoJobs.size === 0 && !active.some((name) => requests.has(name)))
          return active.filter((name) => programs.has(name)).length + zlibJobs.filter(({ buffer }) => buffer).length;
        await new Promise<void>((resolve) => (onCallback = resolve));
        await nextTurn();
      }
    },
    dispose() {
      hook.disable();
      for (const channel of socketChannels) unsubscribe(channel, disableNagle);
    },
  };
}

/** Nagle's algorithm would hold back bytes on a timer of the kernel. */
function disableNagle(message: unknown): void {
  (message as { readonly socket: Socket }).socket.setNoDelay(true);
}
