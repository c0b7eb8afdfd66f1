import { realClock } from '../../../platform/real/clock.ts';
import { readCached } from './site-cache.ts';

/** How long the host may take if the cache has the page. A Wi-Fi without a connection gives no error. */
const hostMsMax = 4000;
/** A host that asks for a password, or that redirects, is still there. */
const isHostGone = ({ status }: Response): boolean => status === 403 || status === 404 || status >= 500;

/**
 * Answers with the host's version of a file that has the same name in each build, so that an update arrives at once.
 * Without the host, it answers with what the cache has under the first of `keys`.
 */
export async function fetchPage(request: Request, keys: readonly string[], site: string): Promise<Response> {
  // The browser's own cache could hold a page for minutes after the files that it names are gone.
  const stopping = new AbortController();
  const fromHost = fetch(request.url, { cache: 'no-cache', redirect: request.redirect, signal: stopping.signal });
  const answered = fromHost.then(
    (answer) => (isHostGone(answer) ? undefined : answer),
    () => undefined,
  );
  const stored = (await Promise.all(keys.map((key) => readCached(key, site)))).find(Boolean);
  if (stored === undefined) return fromHost;

  const answer = await Promise.race([answered, realClock.sleep(hostMsMax).then(() => undefined)]);
  if (answer === undefined) stopping.abort(); // the next request for this URL would wait behind it
  return answer ?? stored;
}
