/**
 * The site's caches. Each folder of a build has one, and so have the pages beside index.html. Only the page creates and
 * deletes them. In this file, `site` is the URL of the site's folder, with a slash at the end.
 */

/** The part of the browser's Cache that we use. */
export interface Cache {
  put(url: string, response: Response): Promise<void>;
  keys(): Promise<readonly Request[]>;
  delete(request: Request): Promise<boolean>;
}

declare const caches: {
  open(name: string): Promise<Cache>;
  has(name: string): Promise<boolean>;
  keys(): Promise<string[]>;
  delete(name: string): Promise<boolean>;
  match(url: string, options: { readonly cacheName: string }): Promise<Response | undefined>;
};

/** Stands for the site's own folder, whose files have the same names in each build. */
export const pagesPart = '.';

/** The name of a build's folder, which is named by its content. Example: `vscode-eeee96d833ce`. */
const buildFolder = /^(?:vscode|drydock)-[\da-f]{12}(?=\/)/;
/** How index.html names these folders. Example: `data-vscode="vscode-eeee96d833ce"`. */
const folderAttribute = /<html [^>]*data-vscode="([^"]+)" data-drydock="([^"]+)"/;

/** A URL has no spaces, so no other site on this host has a cache that begins so. */
const prefixOf = (site: string): string => `drydock ${site} `;

/** The build's folder that a URL lies in, or undefined. */
export function findBuildFolder(url: string, site: string): string | undefined {
  return url.startsWith(site) ? buildFolder.exec(url.slice(site.length))?.[0] : undefined;
}

/** The folders of the build that an index.html starts. Empty for any other text. */
export const listBuildFolders = (html: string): string[] => folderAttribute.exec(html)?.slice(1) ?? [];

/** Where the cache has index.html: first that of the last complete build, and then that of the last visit. */
export const indexKeysOf = (site: string): readonly [complete: string, latest: string] => [`${site}index.html`, site];

/** The stored answer for a URL without a query. A browser that refuses its caches has none. */
export async function readCached(url: string, site: string): Promise<Response | undefined> {
  try {
    return await caches.match(url, { cacheName: prefixOf(site) + (findBuildFolder(url, site) ?? pagesPart) });
  } catch {
    return undefined;
  }
}

/** Stores an answer, if its cache exists. Rejects if the browser has no room. */
export async function writeCached(url: string, response: Response, site: string): Promise<void> {
  const name = prefixOf(site) + (findBuildFolder(url, site) ?? pagesPart);
  if (await caches.has(name)) await (await caches.open(name)).put(url, response);
  else void response.body?.cancel();
}

/** Opens the cache of a build's folder or of `pagesPart`, and creates it if needed. */
export const openCache = (part: string, site: string): Promise<Cache> => caches.open(prefixOf(site) + part);

/** The parts that have a cache. */
export async function listCachedParts(site: string): Promise<string[]> {
  const prefix = prefixOf(site);
  return (await caches.keys()).filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
}

/** Deletes this site's caches, except those of some parts. Resolves with the number of deleted ones. */
export async function deleteCachesBut(keptParts: readonly string[], site: string): Promise<number> {
  const parts = (await listCachedParts(site)).filter((part) => !keptParts.includes(part));
  for (const part of parts) {
    const cache = await openCache(part, site);
    await caches.delete(prefixOf(site) + part);
    // A deleted cache keeps its room until the garbage collector has found each of its objects.
    await Promise.all((await cache.keys()).map((request) => cache.delete(request)));
  }
  return parts.length;
}
