interface Cookie {
  readonly name: string;
  readonly value: string;
  readonly domain: string;
  readonly isForSubdomains: boolean;
  readonly path: string;
  readonly expiresAtMs: number;
}

/** As many as a browser keeps for one domain. The oldest goes first. */
const cookiesMax = 180;

/**
 * The cookies of the lab's pages. A browser neither stores those in a service worker's response, nor shows it those of
 * a request. RFC 6265, 5.2 to 5.4. `Secure` has no effect, as on localhost in a browser.
 */
export class CookieJar {
  #cookies: readonly Cookie[] = [];

  /** Takes one `Set-Cookie` of the answer to `url`. */
  store(url: URL, header: string, nowMs: number): void {
    const cookie = parseCookie(url, header, nowMs);
    if (cookie === undefined || !isForHost(cookie, url.hostname)) return;
    const { name, domain, path } = cookie;
    const others = this.#cookies.filter((old) => old.name !== name || old.domain !== domain || old.path !== path);
    this.#cookies = [...others, cookie].filter(({ expiresAtMs }) => expiresAtMs > nowMs).slice(-cookiesMax);
  }

  /** The value of `Cookie` for a request. Empty if there is none. */
  headerFor({ hostname, pathname }: URL, nowMs: number): string {
    return this.#cookies
      .filter((cookie) => cookie.expiresAtMs > nowMs && isForHost(cookie, hostname) && isForPath(cookie, pathname))
      .sort((one, other) => other.path.length - one.path.length)
      .map(({ name, value }) => `${name}=${value}`)
      .join('; ');
  }
}

function parseCookie({ hostname, pathname }: URL, header: string, nowMs: number): Cookie | undefined {
  const [[name, value] = ['', ''], ...rest] = header.split(';').map(splitPair);
  if (name === '') return undefined;
  const attributes = new Map(rest.map(([key, text]) => [key.toLowerCase(), text]));
  const domain = attributes.get('domain')?.replace(/^\./, '').toLowerCase();
  const path = attributes.get('path');
  const maxAge = attributes.get('max-age') ?? '';
  const expiresAtMs = /^-?\d+$/.test(maxAge)
    ? nowMs + Number(maxAge) * 1000
    : Date.parse(attributes.get('expires') ?? '');
  return {
    name,
    value,
    domain: domain || hostname,
    isForSubdomains: Boolean(domain),
    path: path?.startsWith('/') ? path : pathname.slice(0, pathname.lastIndexOf('/')) || '/',
    expiresAtMs: Number.isNaN(expiresAtMs) ? Number.POSITIVE_INFINITY : expiresAtMs,
  };
}

function splitPair(text: string): [string, string] {
  const [name = '', ...values] = text.split('=');
  return [name.trim(), values.join('=').trim()];
}

const isForHost = ({ domain, isForSubdomains }: Cookie, host: string): boolean =>
  host === domain || (isForSubdomains && host.endsWith(`.${domain}`));

const isForPath = ({ path }: Cookie, requested: string): boolean =>
  requested === path || requested.startsWith(path.endsWith('/') ? path : `${path}/`);
