import { isLabUrl, pagesFolder, toPageUrl, workerFile } from './addresses.ts';

interface PageWorker {
  readonly state: string;
  addEventListener(name: 'statechange', listener: () => void): void;
}

type Registration = Readonly<Record<'active' | 'waiting' | 'installing', PageWorker | null>>;

declare const navigator: {
  readonly serviceWorker: { register(url: string, options: { scope: string }): Promise<Registration> };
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
  await startWorker(site).catch((error: unknown) => console.error(error));
  if (navigator.userActivation?.isActive === false) await askForClick(link);
  return toPageUrl(new URL(link), site);
}

/** `serviceWorker.ready` never resolves here, because the editor's page is outside the scope. */
async function startWorker(site: string): Promise<void> {
  const registration = await navigator.serviceWorker.register(site + workerFile, { scope: site + pagesFolder });
  const worker = registration.waiting ?? registration.installing;
  if (registration.active !== null || worker === null) return;
  await new Promise<void>((resolve) =>
    worker.addEventListener('statechange', () => ['activated', 'redundant'].includes(worker.state) && resolve()),
  );
}
