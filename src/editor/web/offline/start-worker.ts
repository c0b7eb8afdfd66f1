import { realClock } from '../../../platform/real/clock.ts';
import { offlineWorkerFile } from './protocol.ts';

declare const navigator: {
  readonly serviceWorker?: {
    readonly controller: unknown;
    register(url: string): Promise<{ readonly active: { postMessage(message: string): void } | null }>;
    addEventListener(name: 'controllerchange', listener: () => void): void;
  };
};

/** The site also works without its worker, so the start waits no longer for it. */
const startMsMax = 10_000;

/**
 * Resolves with true when the service worker gets this page's requests. Call it before VS Code starts: a Worker takes
 * the service worker that its page has at that moment, and never gets one later.
 */
export async function startOfflineWorker(site: string): Promise<boolean> {
  try {
    const { serviceWorker } = navigator;
    if (serviceWorker === undefined) return false;
    if (serviceWorker.controller !== null) return true;
    const controlled = new Promise<boolean>((resolve, reject) => {
      serviceWorker.addEventListener('controllerchange', () => resolve(true));
      serviceWorker.register(site + offlineWorkerFile).then(({ active }) => active?.postMessage('claim'), reject);
    });
    return await Promise.race([controlled, realClock.sleep(startMsMax).then(() => false)]);
  } catch (error) {
    console.warn(error); // a private window may refuse it
    return false;
  }
}
