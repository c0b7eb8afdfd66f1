/**
 * Maps between the addresses of the lab and those of the site. `http://web.localhost:8080/cart` is shown at
 * `SITE/page/web.localhost:8080/cart`, and an address with TLS at `SITE/page/https:web.localhost:8443/cart`.
 * In this file, `site` is the URL of the site's folder, with a slash at the end.
 */

/** The service worker's scope, below the site. It has none of the site's files. */
export const pagesFolder = 'page/';
/** The service worker's file. Its name is the same in each build, so that a browser updates it. */
export const workerFile = 'page-worker.js';
/** The script that the service worker adds to a page. */
export const linksFile = 'page-links.js';

const localHost = String.raw`(?:(?:[a-z\d-]+\.)*localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1?\])`;
const localOrigin = new RegExp(`^https?://${localHost}(?::\\d+)?$`);
/** An address without a scheme. Example: `Forwarding from 127.0.0.1:8888 -> 8080`. */
const bareAddress = new RegExp(String.raw`(?<![\w/.@-])${localHost}:\d{1,5}(?!\d)(?:/[^\s"'<>]*[\w/]|/)?`, 'g');

/** True if an address means the lab's computer. The site itself may be on localhost too. */
export const isLabUrl = ({ origin }: URL, site: string): boolean =>
  localOrigin.test(origin) && origin !== new URL(site).origin;

/** The address at which the site shows an address of the lab. */
export function toPageUrl({ protocol, host, pathname, search, hash }: URL, site: string): string {
  return `${site}${pagesFolder}${protocol === 'https:' ? protocol : ''}${host}${pathname}${search}${hash}`;
}

/** The reverse of `toPageUrl`. Undefined for any other address. */
export function toLabUrl(pageUrl: string, site: string): URL | undefined {
  if (!pageUrl.startsWith(site + pagesFolder)) return undefined;
  const rest = pageUrl.slice(site.length + pagesFolder.length);
  const text = rest.startsWith('https:') ? rest.replace(':', '://') : `http://${rest}`;
  const url = URL.canParse(text) ? new URL(text) : undefined;
  return url !== undefined && localOrigin.test(url.origin) ? url : undefined;
}

/**
 * The address of the lab that a page means by a URL. The browser has resolved an absolute path against the site's
 * origin, so such a path gets the origin of the page at `fromPageUrl`. Undefined if the URL leads elsewhere.
 */
export function findLabUrl(url: URL, fromPageUrl: string, site: string): URL | undefined {
  if (isLabUrl(url, site)) return url;
  const isOnSite = url.origin === new URL(site).origin && url.protocol !== 'blob:';
  if (!isOnSite) return undefined;
  const from = toLabUrl(fromPageUrl, site);
  return toLabUrl(url.href, site) ?? (from && new URL(from.origin + url.pathname + url.search + url.hash));
}

/** The value of `Location` for the browser, from the one in the lab's answer to `requested`. */
export function mapRedirect(location: string, requested: URL, site: string): string {
  if (!URL.canParse(location, requested.href)) return location;
  const target = new URL(location, requested);
  return localOrigin.test(target.origin) ? toPageUrl(target, site) : target.href;
}

/** Finds the lab's addresses that have no scheme in a terminal's line. VS Code finds only those that have one. */
export function findBareAddresses(line: string): { readonly index: number; readonly text: string }[] {
  return [...line.matchAll(bareAddress)]
    .map(({ index, 0: text }) => ({ index, text }))
    .filter(({ text }) => URL.canParse(`http://${text}`));
}
