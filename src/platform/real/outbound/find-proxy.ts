import { ProxyError } from '../../proxy.ts';
import { matchesNoProxy } from './no-proxy.ts';

/**
 * The proxy for a server: the configured one, or else the environment's, which is not used for this computer itself.
 * Throws ProxyError. Go: http.ProxyFromEnvironment.
 */
export function findProxy(
  configured: string | undefined,
  address: URL,
  environment: NodeJS.ProcessEnv,
): URL | undefined {
  if (configured) {
    const proxy = parseProxy(configured);
    if (proxy === undefined) throw new ProxyError('unresolved', "the proxy's address is invalid. Use http://HOST:PORT");
    return proxy;
  }
  if (isLoopback(address)) return undefined;
  const of = (name: string) => environment[name.toUpperCase()] || environment[name];
  const proxy = of(address.protocol === 'https:' ? 'https_proxy' : 'http_proxy');
  // Go ignores a value that is no address.
  return !proxy || matchesNoProxy(of('no_proxy') ?? '', address) ? undefined : parseProxy(proxy);
}

/** True if the address names this computer. */
export function isLoopback({ hostname }: URL): boolean {
  return /^(?:localhost|127\.[\d.]+|\[::1\])$/.test(hostname);
}

/** The proxy variables for `findProxy` as curl, wget and pip read them. Unlike Go, they prefer lower case. */
export function lowerCaseFirst(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const names = ['http_proxy', 'https_proxy', 'no_proxy'];
  return Object.fromEntries(names.map((name) => [name, environment[name] ?? environment[name.toUpperCase()]]));
}

/** Reads `[scheme://][user:password@]host[:port]`. Undefined if it is invalid. */
export function parseProxy(written: string): URL | undefined {
  // The login is cut off first. After a # or / in a password, URL would take the login for the host, which errors show.
  const [, scheme = 'http://', login = '', host = ''] = /^(\w+:\/\/)?(?:(.*)@)?(.*)$/s.exec(written.trim()) ?? [];
  if (!URL.canParse(scheme + host)) return undefined;
  const [username, ...password] = login.replace(/%(?![\da-f]{2})/gi, '%25').split(':');
  return Object.assign(new URL(scheme + host), { username, password: password.join(':') });
}
