/**
 * The service worker at the site's root. It answers the files of a build from the cache, and stores those that it
 * downloads. It knows no build, so an open tab keeps its own after an update.
 */
import { realClock } from '../../../platform/real/clock.ts';
import { type Download, download } from './download.ts';
import { fetchPage } from './fetch-page.ts';
import { backgroundHeader, type BackgroundMode, type DownloadNews, holdMs, newsChannelOf } from './protocol.ts';
import { findBuildFolder, indexKeysOf, readCached, writeCached } from './site-cache.ts';

interface WorkerEvent {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
  waitUntil(work: Promise<unknown>): void;
}

interface WorkerScope {
  readonly location: { readonly href: string };
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  addEventListener(name: 'install' | 'activate' | 'message' | 'fetch', listener: (event: WorkerEvent) => void): void;
}

interface RunningDownload {
  readonly outcome: Promise<Download>;
  /** Resolves when the file is in the cache, or will not get there. */
  readonly ended: Promise<unknown>;
  /** True if a tab has asked for it, and not the filling of the cache. */
  readonly isNeeded: boolean;
}

const retryMs = 2000;

const scope = globalThis as unknown as WorkerScope;
const site = new URL('.', scope.location.href).href;
const news = new BroadcastChannel(newsChannelOf(site));
/** The downloads that have not reached the cache yet, by their method and URL. */
const running = new Map<string, RunningDownload>();
/** The files that a tab waits for, and whose last download has failed. */
const awaited = new Set<string>();
/** The pages whose next navigation is left to the browser, because the host wants a password. */
const signingIn = new Set<string>();

scope.addEventListener('install', () => void scope.skipWaiting());
scope.addEventListener('activate', (event) => event.waitUntil(scope.clients.claim()));
// A reload with Shift starts a page without its worker. The page then asks for it.
scope.addEventListener('message', (event) => event.waitUntil(scope.clients.claim()));
scope.addEventListener('fetch', (event) => {
  const { request } = event;
  const url = request.url.replace(/[?#].*/s, '');
  if (!url.startsWith(site) || !['GET', 'HEAD'].includes(request.method)) return;
  const name = url.slice(site.length);
  if (findBuildFolder(url, site) !== undefined) event.respondWith(answerFile(event, url));
  else if (request.mode === 'navigate' && !name.includes('/') && !signingIn.delete(url))
    event.respondWith(answerPage(request, url, ['', 'index.html'].includes(name) ? indexKeysOf(site) : [url]));
});

/** After a 401, the browser loads the page again by itself, because only then does Firefox ask for the password. */
async function answerPage(request: Request, url: string, keys: readonly string[]): Promise<Response> {
  const answer = await fetchPage(request, keys, site);
  if (answer.status !== 401) return answer;
  signingIn.add(url);
  return Response.redirect(request.url, 307);
}

/** A failed `import()` stays failed, and VS Code loads each of its parts only once. So a request waits for the host. */
async function answerFile(event: WorkerEvent, url: string): Promise<Response> {
  const { request } = event;
  const mode = request.headers.get(backgroundHeader) as BackgroundMode | null;
  const stored = request.method === 'GET' ? await readCached(url, site) : undefined;
  if (stored !== undefined) return mode === 'store' ? new Response() : stored;
  if (mode !== null) return answerInBackground(event, url, mode);
  // A picture that waited would hold up its page's event `load`.
  if (['image', 'audio'].includes(request.destination)) return toResponse(await shareDownload(event, url).outcome);

  const untilMs = realClock.elapsedMs() + holdMs;
  const timeUp = realClock.sleep(holdMs).then(() => undefined);
  while (realClock.elapsedMs() < untilMs) {
    const outcome = await Promise.race([shareDownload(event, url).outcome, timeUp]);
    if (outcome === undefined) break;
    report(url, outcome);
    if (outcome.type !== 'unreachable') return toResponse(outcome);
    await realClock.sleep(retryMs);
  }
  // A browser ends a worker that takes long for one request. If nobody comes back, nobody waits any more.
  awaited.delete(url);
  return Response.redirect(request.url, 307);
}

async function answerInBackground(event: WorkerEvent, url: string, mode: BackgroundMode): Promise<Response> {
  await Promise.all([...running.values()].flatMap(({ isNeeded, ended }) => (isNeeded ? ended : [])));
  // The tab may have asked for this file meanwhile.
  if (mode === 'store' && (await readCached(url, site)) !== undefined) return new Response();
  const { outcome, ended } = shareDownload(event, url);
  await ended;
  return mode === 'store' && (await outcome).type === 'arrived' ? new Response() : toResponse(await outcome);
}

/** Joins the download of this file, or starts it. */
function shareDownload(event: WorkerEvent, url: string): RunningDownload {
  const { method, headers } = event.request;
  const key = `${method} ${url}`;
  const joined = running.get(key);
  if (joined !== undefined) return joined;

  const outcome = download(url, method);
  const stored = outcome.then((one) =>
    one.type === 'arrived' && method === 'GET' ? writeCached(url, one.response.clone(), site) : undefined,
  );
  // Without room, the file is only passed on. The page notices what the cache lacks.
  const forget = () => running.delete(key);
  const started = { outcome, ended: stored.then(forget, forget), isNeeded: !headers.has(backgroundHeader) };
  running.set(key, started);
  event.waitUntil(started.ended);
  return started;
}

function toResponse(outcome: Download): Response {
  if (outcome.type === 'arrived') return outcome.response.clone();
  return outcome.type === 'missing' ? new Response(null, { status: 404 }) : Response.error();
}

function report(url: string, { type }: Download): void {
  const broadcast = (message: DownloadNews) => news.postMessage(message);
  if (type === 'unreachable') {
    awaited.add(url);
    return broadcast('waiting');
  }
  if (awaited.delete(url) && awaited.size === 0) broadcast('arrived');
  if (type === 'missing') broadcast('missing');
}
