import { realClock } from '../../../platform/real/clock.ts';
import { largeFileName, packedEnding, silenceLimitsMs } from './protocol.ts';
import { listBuildFolders } from './site-cache.ts';

/** How a download has ended. `unreachable` may end differently the next time. */
export type Download =
  { readonly type: 'arrived'; readonly response: Response } | { readonly type: 'missing' | 'unreachable' };

/** S3 answers 403 for a file that it lacks. */
const missingStatuses = [403, 404, 410];

/** Of all downloads, because on a shared line one file may wait while others get bytes. */
let lastBytesAtMs = 0;
let silenceMsMax: number = silenceLimitsMs.first;

/**
 * Downloads a file of a build. Only the large file is streamed, so that the browser compiles it as it arrives. Each
 * other one is whole, so that a connection that drops in the middle can be tried again.
 */
export async function download(url: string, method: string): Promise<Download> {
  const stopping = new AbortController();
  const stopWatching = whenSilent(() => stopping.abort());
  try {
    const { signal } = stopping;
    const unpacked = url.endsWith(`/${largeFileName}`) ? await fetchPacked(url, stopping) : undefined;
    if (unpacked !== undefined) return { type: 'arrived', response: unpacked };

    const answer = await fetch(url, { method, signal, ...(method === 'HEAD' && { cache: 'no-store' }) });
    if (!answer.ok) return { type: missingStatuses.includes(answer.status) ? 'missing' : 'unreachable' };
    const body = await readBody(answer);
    if (isStandIn(url, answer, body)) return { type: 'missing' };
    // The host's own answer may be that of a redirect, as from `fake.html` to `fake`, which a frame refuses.
    const headers = { 'content-type': answer.headers.get('content-type') ?? '' };
    return { type: 'arrived', response: new Response(body, { headers }) };
  } catch {
    return { type: 'unreachable' };
  } finally {
    stopWatching();
  }
}

/** Calls a listener when no download has had a byte for some time. Returns the function that ends the watch. */
function whenSilent(listener: () => void): () => void {
  const startedAtMs = realClock.elapsedMs();
  const look = () => {
    const leftMs = Math.max(startedAtMs, lastBytesAtMs) + silenceMsMax - realClock.elapsedMs();
    if (leftMs > 0) {
      timer = realClock.schedule(leftMs, look);
      return;
    }
    silenceMsMax = silenceLimitsMs.later;
    listener();
  };
  let timer = realClock.schedule(silenceMsMax, look);
  return () => timer.dispose();
}

function countBytes(answer: Response): ReadableStream | undefined {
  const counter = new TransformStream({
    transform(bytes, controller) {
      lastBytesAtMs = realClock.elapsedMs();
      controller.enqueue(bytes);
    },
  });
  return answer.body?.pipeThrough(counter);
}

const readBody = (answer: Response): Promise<ArrayBuffer> => new Response(countBytes(answer)).arrayBuffer();

async function fetchPacked(url: string, stopping: AbortController): Promise<Response | undefined> {
  const answer = await fetch(url + packedEnding, { signal: stopping.signal });
  if (!answer.ok || isHtml(answer)) return undefined;
  // Its body outlasts `download`. One that hung would also hold each later request for this file.
  const watch = new TransformStream({ flush: whenSilent(() => stopping.abort()) });
  const body = countBytes(answer)?.pipeThrough(watch).pipeThrough(new DecompressionStream('gzip'));
  return new Response(body, { headers: { 'content-type': 'text/javascript' } });
}

/** True if an answer is a page. */
export const isHtml = ({ headers }: Response): boolean => /^text\/html\b/i.test(headers.get('content-type') ?? '');

/** Some hosts answer a missing file with 200 and index.html. */
function isStandIn(url: string, answer: Response, body: ArrayBuffer): boolean {
  if (!isHtml(answer)) return false;
  return !url.endsWith('.html') || listBuildFolders(new TextDecoder().decode(body)).length > 0;
}
