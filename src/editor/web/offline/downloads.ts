/** What the extension's thread knows of the site's downloads. The terminal and the lab ask here. */
import { Emitter, type Listen } from '../../../base/index.ts';
import type { CacheState, DownloadNews } from './protocol.ts';

const news = new Emitter<DownloadNews>();
let cacheState: CacheState = 'off';

/** Fires with what the service worker broadcasts. */
export const onDownloadNews: Listen<DownloadNews> = news.event;

/** Passes on what the service worker has broadcast. */
export const noteDownloadNews = (message: DownloadNews): void => news.fire(message);

/** Call it at the start, and at each change. */
export function noteCacheState(state: CacheState): void {
  cacheState = state;
}

/**
 * Resolves when the code of any program can be loaded, from the cache or from the host. Undefined if that is known now.
 * A container that started before would run without its program, and fail its probes.
 */
export function untilProgramsLoadable(): Promise<unknown> | undefined {
  if (cacheState !== 'incomplete') return undefined;
  // The service worker holds the request until the host answers. If it gives up, the container fails with that reason.
  return Promise.allSettled([fetch(import.meta.url, { method: 'HEAD' })]);
}
