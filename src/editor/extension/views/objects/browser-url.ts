import type { Disposable } from '../../../../base/index.ts';
import type { HostProxy } from './host-proxy.ts';

/** Where the user's browser runs, as seen from the extension. */
export interface BrowserPlace {
  /** True in a window for SSH, WSL or a container, and in VS Code for the browser. */
  readonly isRemote: boolean;
  readonly platform: NodeJS.Platform;
  /** The kernel's version, as `os.release()` gives it. */
  readonly release: string;
}

/** Makes the URLs for *Open in Browser*. Disposing it ends its proxies; it can be used again. */
export interface BrowserUrls extends Disposable {
  /** `address` is `host:port`, perhaps with `https://` and a path. */
  urlOf(address: string): Promise<string>;
}

/** The kernel of macOS 26, whose Safari is the first that resolves names below localhost. */
const darwinMajorMin = 25;

/**
 * A name such as `shop.localhost` is opened as it is, unless the browser may not reach it: a remote window forwards only
 * `localhost`, and an older Safari does not resolve it. Then the URL leads to a proxy, one for each site.
 */
export function createBrowserUrls({ isRemote, platform, release }: BrowserPlace): BrowserUrls {
  const needsProxy = isRemote || (platform === 'darwin' && Number.parseInt(release, 10) < darwinMajorMin);
  const proxies = new Map<string, Promise<HostProxy>>();
  const start = async (site: URL) => {
    try {
      return await (await import('./host-proxy.ts')).startHostProxy(site);
    } catch (error) {
      proxies.delete(site.origin);
      throw error;
    }
  };
  return {
    async urlOf(address) {
      const url = new URL(address.startsWith('https://') ? address : `http://${address}`);
      if (!needsProxy || !url.hostname.endsWith('.localhost')) return url.href;
      const proxy = proxies.get(url.origin) ?? start(url);
      proxies.set(url.origin, proxy);
      return `http://127.0.0.1:${(await proxy).port}${url.pathname}`;
    },
    dispose() {
      for (const proxy of proxies.values())
        proxy.then(
          (started) => started.dispose(),
          () => undefined, // urlOf has reported it
        );
      proxies.clear();
    },
  };
}
