import { resolve } from './path.ts';
import { type ParsedQuery, parse as parseQuery } from './querystring.ts';

export const { URL, URLSearchParams } = globalThis;
type Url = InstanceType<typeof URL>;

const typeError = (code: string, message: string) => Object.assign(new TypeError(message), { code });

/** The path of a `file:` URL. */
export function fileURLToPath(url: string | Url): string {
  const { protocol, hostname, pathname } = new URL(url);
  if (protocol !== 'file:') throw typeError('ERR_INVALID_URL_SCHEME', 'The URL must be of scheme file');
  if (hostname !== '' && hostname !== 'localhost')
    throw typeError('ERR_INVALID_FILE_URL_HOST', 'File URL host must be "localhost" or empty on linux');
  if (/%2f/i.test(pathname))
    throw typeError('ERR_INVALID_FILE_URL_PATH', 'File URL path must not include encoded / characters');
  return decodeURIComponent(pathname);
}

/** The `file:` URL of a path. */
export function pathToFileURL(path: string): Url {
  const whole = resolve(path).replace(/\/?$/, path.endsWith('/') ? '/' : '') || '/';
  return new URL(`file://${encodeURI(whole).replace(/[#?]/g, encodeURIComponent)}`);
}

/** The options of `http.request` for a URL. */
export function urlToHttpOptions({ protocol, hostname, hash, search, pathname, href, port, username, password }: Url) {
  return {
    ...{ protocol, hostname: hostname.replace(/^\[|\]$/g, ''), hash, search, pathname, path: pathname + search, href },
    ...(port !== '' && { port: Number(port) }),
    ...((username || password) && { auth: `${decodeURIComponent(username)}:${decodeURIComponent(password)}` }),
  };
}

/** The old parser, which servers use for the target of a request, such as `/a?b=c`. */
export function parse(text: string, parsesQuery = false) {
  const origin = /^[a-z][a-z\d+.-]*:\/\//i.test(text) ? new URL(text) : undefined;
  const target = origin === undefined ? text : origin.pathname + origin.search + origin.hash;
  const [, pathname, search = null, hash = null] = /^([^?#]*)(\?[^#]*)?(#.*)?$/s.exec(target) ?? [];
  const query: ParsedQuery | string | null = parsesQuery ? parseQuery(search?.slice(1)) : (search?.slice(1) ?? null);
  // URL drops a scheme's usual port, and this parser keeps it.
  const port = origin && /^[^/]*\/\/[^/?#]*:(\d+)(?:[/?#]|$)/.exec(text)?.[1];
  const host = origin && (port === undefined ? origin.hostname : `${origin.hostname}:${port}`);
  const options = origin && urlToHttpOptions(origin);
  const login =
    origin?.username || origin?.password
      ? origin.href.slice(origin.protocol.length + 2, origin.href.indexOf('@') + 1)
      : '';
  return {
    protocol: origin?.protocol ?? null,
    slashes: origin === undefined ? null : true,
    auth: options?.auth ?? null,
    host: host ?? null,
    port: port ?? null,
    hostname: options?.hostname ?? null,
    hash,
    search,
    query,
    pathname: pathname || null,
    path: `${pathname}${search ?? ''}` || null,
    href: origin === undefined ? text : `${origin.protocol}//${login}${host}${target}`,
  };
}
