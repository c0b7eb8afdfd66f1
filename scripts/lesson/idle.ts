import { createHook } from 'node:async_hooks';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { Disposable } from '../../src/base/index.ts';
import { watchLoopback } from './loopback.ts';

/** Tells when this process has nothing to do but to wait for a timer. */
export interface IdleDetector extends Disposable {
  /**
   * Resolves after a turn of the event loop in which nothing has run, no request to the system was pending, and
   * nothing was in flight between our own sockets. The result counts the child processes, threads and jobs of zlib.
   * They may wait for us, so we can't wait for them.
   */
  untilIdle(): Promise<number>;
}

/**
 * Node.js' own handle of a job in its thread pool. That of readFile, writeFile or asynchronous crypto has `ondone`, and
 * is not listed as an active resource. That of zlib has `buffer` while it works.
 */
interface Job {
  readonly ondone?: unknown;
  readonly buffer?: unknown;
}

/** These are names of process.getActiveResourcesInfo(). */
const requests = new Set(['FSReqCallback', 'FSReqPromise', 'CloseReq', 'GetAddrInfoReqWrap', 'ConnectWrap']);
const programs = new Set(['ProcessWrap', 'MessagePort']);
/** Each poll waits a millisecond or more. */
const deliveryPollsMax = 30_000;

/** Follows the work that starts from now on. */
export function createIdleDetector(): IdleDetector {
  const loopback = watchLoopback();
  const poolJobs = new Map<number, Job>();
  const zlibJobs: Job[] = [];
  let callbackCount = 0;
  let onCallback: (() => void) | undefined;
  const hook = createHook({
    trackPromises: false,
    init(id, type, _, job: Job) {
      if (type === 'ZLIB') zlibJobs.push(job);
      else if (type === 'TLSWRAP') loopback.addTlsHandle(job);
      else if (type.endsWith('REQUEST') || type === 'FSREQCALLBACK') poolJobs.set(id, job);
    },
    before(id) {
      callbackCount++;
      poolJobs.delete(id);
      onCallback?.();
      onCallback = undefined;
    },
  }).enable();
  return {
    async untilIdle() {
      await nextTurn();
      for (let pollCount = 0; ;) {
        const countBefore = callbackCount;
        await nextTurn();
        if (callbackCount > countBefore + 1) continue; // one is our own
        for (const [id, { ondone }] of poolJobs) if (ondone === undefined) poolJobs.delete(id);
        const active = process.getActiveResourcesInfo();
        if (poolJobs.size > 0 || active.some((name) => requests.has(name))) {
          await new Promise<void>((resolve) => (onCallback = resolve));
        } else {
          const connection = loopback.findInFlight();
          if (connection === undefined)
            return active.filter((name) => programs.has(name)).length + zlibJobs.filter(({ buffer }) => buffer).length;
          if (++pollCount > deliveryPollsMax) throw new Error(`the connection from ${connection} never became idle`);
          await sleep(1); // TLS and HTTP/2 may read without a callback
        }
        await nextTurn();
      }
    },
    dispose() {
      hook.disable();
      loopback.dispose();
    },
  };
}
