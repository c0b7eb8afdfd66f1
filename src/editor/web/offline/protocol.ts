/** What the build, the service worker, the page and the extension agree on. An old worker may serve a new page once. */

/** The service worker's file. Its name is the same in each build, so that a browser updates it. */
export const offlineWorkerFile = 'offline-worker.js';

/** The file with a `DownloadList`, in the folder `drydock-*`. */
export const downloadListFile = 'downloads.json';

/** Each file of a build, as its path below the site. */
export interface DownloadList {
  /** What every visit needs soon after VS Code's window, in that order. */
  readonly start: readonly string[];
  /** The other files of the build's folders. */
  readonly rest: readonly string[];
  /** The files beside index.html. */
  readonly pages: readonly string[];
}

/** CloudFront compresses no file of over 10 MB. So this one has a copy in gzip, whose name has `packedEnding` added. */
export const largeFileName = 'workbench.js';
/** It is not `.gz`, which some hosts would unpack by themselves. */
export const packedEnding = '.packed';

/**
 * A request with this header waits until the tab's own downloads are done. It fails at once without a connection, and
 * nobody is notified. With the value `store`, it ends when the file is in the cache, and has no body.
 */
export const backgroundHeader = 'x-drydock-background';
export type BackgroundMode = 'read' | 'store';

/** How long the service worker holds a request before it redirects it to itself. Safari and Firefox allow a minute. */
export const holdMs = 45_000;
/** A browser follows 20 redirects. After this time, a request that waits may have failed. */
export const waitMsMax = 19 * holdMs;

/** A dropped Wi-Fi causes no error for minutes. A host that is only slow gets the longer time after its first failure. */
export const silenceLimitsMs = { first: 8000, later: 24_000 } as const;
/** A download that waits is reported within this time, and then again and again. */
export const reportMsMax = 30_000;

/** What the service worker broadcasts about the files that a tab needs now. */
export type DownloadNews =
  /** A download has failed, and is tried again. */
  | 'waiting'
  /** No download waits any more. */
  | 'arrived'
  /** The host has answered that it lacks a file. That request has failed. */
  | 'missing';

/** The name of the channel for `DownloadNews`. */
export const newsChannelOf = (site: string): string => `drydock-downloads ${site}`;

/** Whether the next visit works without the host. */
export type CacheState =
  | 'complete'
  | 'incomplete'
  /** The browser has too little room, or runs no service worker. */
  | 'off';
