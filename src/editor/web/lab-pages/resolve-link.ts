import { isLabUrl, pagesFolder, toPageUrl, workerFile } from './addresses.ts';

interface PageWorker {
  readonly state: string;
  addEventListener(name: 'statechange', listener: () => void): void;
}

interface Registration extends Readonly<Record<'active' | 'waiting' | 'installing', PageWorker | null>> {
  readonly scope: string;
  update(): Promise<unknown>;
}

declare const navigator: {
  readonly serviceWorker: {
    register(url: string, options: { scope: string }): Promise<Registration>;
    getRegistration(url: string): Promise<Registration | undefined>;
  };
  readonly userActivation?: { readonly isActive: boolean };
};

/**
 * The address that VS Code opens for a link of the lab, or undefined for any other link. A browser blocks a new tab
 * unless the user has just clicked or typed. In that case this waits for `askForClick`.
 */
export async function resolveLabLink(
  link: string,
  site: string,
  askForClick: (address: string) => Promise<void>,
): Promise<string | undefined> {
  if (!URL.canParse(link) || !isLabUrl(new URL(link), site)) return undefined;
  // Without a network, the new tab says so. After an error, VS Code would open the link on the real localhost.
  await startPageWorker(site).catch((error: unknown) => console.error(error));
  if (navigator.userActivation?.isActive === false) await askForClick(link);
  return toPageUrl(new URL(link), site);
}

/** Fetches this build's worker. The browser would do that only after the old one has answered a page. */
export async function updatePageWorker(site: string): Promise<void> {
  const scope = site + pagesFolder;
  const known = await navigator.serviceWorker.getRegistration(scope);
  if (known?.scope === scope) await known.update();
}

/** Registers the service worker of the lab's pages, and resolves when it is active. */
export async function startPageWorker(site: string): Promise<void> {
  const scope = site + pagesFolder;
  // `register` would wait behind the browser's check for an update, which hangs on a silent network.
  const known = await navigator.serviceWorker.getRegistration(scope);
  if (known?.scope === scope && known.active !== null) return;

  const registration = await navigator.serviceWorker.register(site + workerFile, { scope });
  const worker = registration.waiting ?? registration.installing;
  if (registration.active !== null || worker === null) return;
  await new Promise<void>((resolve) =>
    worker.addEventListener('statechange', () => ['activated', 'redundant'].includes(worker.state) && resolve()),
  );
}
