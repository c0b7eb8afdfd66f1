/** The few web APIs that the page uses. The project's types have no DOM. */

interface PageElement {
  hidden: boolean;
  textContent: string;
  href: string;
  download: string;
  value: number;
  onclick: (() => void) | null;
  readonly files?: ArrayLike<File>;
  addEventListener(name: string, listener: (event: Event) => void): void;
  remove(): void;
  click(): void;
  focus(): void;
}

interface PageScope {
  readonly document: {
    readonly documentElement: { lang: string; readonly dataset: Record<string, string | undefined> };
    readonly head: { append(element: PageElement): void };
    readonly body: unknown;
    readonly activeElement: PageElement | null;
    createElement(name: string): PageElement;
    querySelector(selector: string): PageElement | null;
    querySelectorAll(selector: string): Iterable<PageElement>;
  };
  readonly navigator: {
    readonly languages: readonly string[];
    readonly userActivation?: { readonly isActive: boolean };
    readonly serviceWorker?: object;
    readonly storage?: { persist?(): Promise<boolean> };
  };
  readonly location: { readonly href: string; readonly search: string; readonly pathname: string; reload(): void };
  readonly history: { replaceState(state: null, unused: '', url: string): void };
  readonly screen: { readonly width: number; readonly height: number };
  readonly localStorage: {
    getItem(key: string): string | null;
    setItem(key: string, value: string): void;
    removeItem(key: string): void;
  };
  readonly CSS: { supports(condition: string): boolean };
  readonly isSecureContext: boolean;
  matchMedia(query: string): { readonly matches: boolean };
  addEventListener(name: string, listener: (event: Event) => void): void;
}

/** The page's global object. */
export const browser = globalThis as unknown as PageScope;

/** Short sides of tablets are longer. */
const phoneWidthPxMax = 600;

/**
 * What each lesson needs, by the path of a global. notices.ts names the browsers' versions. Service workers
 * serve only offline use and the lab's pages, and WebAssembly only jq and the colours of a file.
 */
const neededFeatures = [
  'navigator.locks',
  'indexedDB',
  'localStorage',
  'crypto.subtle',
  'BroadcastChannel',
  'Worker',
  'URL.canParse',
  'Array.prototype.toSorted',
];

/** The panels' styles use it. In a Firefox without it, VS Code also starts no panel. */
const neededSelector = ':has(*)';

/** The names of the needed features that this browser lacks or refuses. */
export function listMissingFeatures(): readonly string[] {
  const missing = neededFeatures.filter((name) => {
    try {
      return !name.split('.').reduce<unknown>((owner, key) => Reflect.get(Object(owner), key), globalThis);
    } catch {
      return true; // reading localStorage throws if the user has blocked the site's data
    }
  });
  return browser.CSS.supports(`selector(${neededSelector})`) ? missing : [...missing, neededSelector];
}

/** True for a small screen with a touch pointer. */
export function isPhone(): boolean {
  const { width, height } = browser.screen;
  return Math.min(width, height) < phoneWidthPxMax && browser.matchMedia('(pointer: coarse)').matches;
}

/** Reads what `remember` has stored. */
export function recall(key: string): string | undefined {
  try {
    return browser.localStorage.getItem(`drydock.${key}`) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Stores a small fact for the next visit, or deletes it. No work depends on it, so a failure is ignored. */
export function remember(key: string, value: string | undefined): void {
  try {
    if (value === undefined) browser.localStorage.removeItem(`drydock.${key}`);
    else browser.localStorage.setItem(`drydock.${key}`, value);
  } catch {
    // the quota is full
  }
}
