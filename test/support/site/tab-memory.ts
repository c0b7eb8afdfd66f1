import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, CDPSession } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { messageOf } from '../../../src/base/index.ts';

const mebibyte = 2 ** 20;
/** A script never pauses to read, and V8 gives memory back only in a pause. */
const restMs = 45_000;
const samplePeriodMs = 1000;
const answerMsMax = 20_000;

/** Describes the memory of a Chromium that has one tab: its renderers' PSS, and each thread's heap after a collection. */
export async function describeTabMemory(browser: Browser): Promise<string> {
  const session = await browser.newBrowserCDPSession();
  try {
    const before = await describeRenderers(session);
    await sleep(restMs);
    const rested = await describeRenderers(session);
    const { targetInfos } = await session.send('Target.getTargets');
    const heaps: string[] = [];
    for (const { targetId, type, title } of targetInfos.filter(({ type }) => type === 'page' || type === 'worker')) {
      // A pod's Worker may end meanwhile.
      const size = await collectGarbage(session, targetId).then((bytes) => Math.round(bytes / mebibyte), messageOf);
      heaps.push(`${type === 'page' ? type : title.split(' ').at(-1)}: ${size}`);
    }
    const after = await describeRenderers(session);
    return `PSS ${before}; after ${restMs / 1000} s at rest ${rested}; after collecting garbage ${after}; JavaScript heaps in MiB: ${heaps.join(', ')}`;
  } finally {
    await session.detach();
  }
}

/** Samples the renderers' PSS each second until the test ends. The result returns the highest sum so far, in MiB. */
export async function watchTabMemory(browser: Browser): Promise<() => number> {
  const session = await browser.newBrowserCDPSession();
  let peak = 0;
  const sample = async (): Promise<void> => {
    const sizes = await measureRenderers(session).catch(() => []); // a renderer may end meanwhile
    peak = Math.max(
      peak,
      sizes.reduce((sum, size) => sum + size, 0),
    );
  };
  const timer = setInterval(sample, samplePeriodMs);
  onTestFinished(() => clearInterval(timer));
  return () => peak;
}

async function describeRenderers(session: CDPSession): Promise<string> {
  if (!existsSync('/proc/self/smaps_rollup')) return 'unknown on this system';
  return `${(await measureRenderers(session)).join(' + ')} MiB`;
}

async function measureRenderers(session: CDPSession): Promise<readonly number[]> {
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  return processInfo
    .filter(({ type }) => type === 'renderer')
    .map(({ id }) => Number(/^Pss: +(\d+)/m.exec(readFileSync(`/proc/${id}/smaps_rollup`, 'utf8'))?.[1]))
    .map((kibibytes) => Math.round(kibibytes / 1024));
}

/** Resolves with the bytes that stay. Playwright has no session for a Worker, so the browser's passes the calls on. */
async function collectGarbage(session: CDPSession, targetId: string): Promise<number> {
  const { sessionId } = await session.send('Target.attachToTarget', { targetId, flatten: false });
  const call = (id: number, method: string) =>
    new Promise<Record<string, number>>((resolve, reject) => {
      session.on('Target.receivedMessageFromTarget', (event) => {
        const answer = JSON.parse(event.message);
        if (event.sessionId !== sessionId || answer.id !== id) return;
        if (answer.error === undefined) resolve(answer.result);
        else reject(new Error(answer.error.message));
      });
      AbortSignal.timeout(answerMsMax).onabort = () => reject(new Error(`${method} gets no answer`));
      session.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id, method }) }).catch(reject);
    });
  try {
    await call(1, 'HeapProfiler.collectGarbage');
    const { usedSize = 0, backingStorageSize = 0 } = await call(2, 'Runtime.getHeapUsage');
    return usedSize + backingStorageSize;
  } finally {
    await session.send('Target.detachFromTarget', { sessionId });
  }
}
