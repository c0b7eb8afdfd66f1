/** How the site's bundles find each other. The desktop's do that with `require` and with paths from `__dirname`. */

/** The value of `__dirname` in every bundle. A file that is read from there must be in the tab's file system. */
export const bundlesFolder = '/drydock/dist';

/** The part of a web Worker that we use. */
export interface WebWorker {
  postMessage(message: unknown, transfer?: readonly unknown[]): void;
  terminate(): void;
  onmessage: ((event: { readonly data: unknown }) => void) | null;
  onerror: ((event: { readonly message?: string; preventDefault(): void }) => void) | null;
}

interface Scope {
  Worker: new (url: string, options: { name: string }) => WebWorker;
  require?: (file: string) => unknown;
  drydockWorkerData?: unknown;
}

const scope = globalThis as unknown as Scope;
const registered = new Map<string, unknown>();
const nameOf = (file: string): string => file.slice(file.lastIndexOf('/') + 1);

/** Lets `require('./NAME.js')` return a module that the caller has loaded. `file` is `NAME.js`. */
export function registerBundle(file: string, exports: unknown): void {
  registered.set(nameOf(file), exports);
  // esbuild leaves a require that it can't follow to the global function.
  scope.require = (wanted) => {
    if (registered.has(nameOf(wanted))) return registered.get(nameOf(wanted));
    throw Object.assign(new Error(`Cannot find module '${wanted}'`), { code: 'MODULE_NOT_FOUND' });
  };
}

/**
 * A classic script, because VS Code lets an extension start no other kind of Worker. Its first message names the module.
 * It holds later messages back until that module has run, and so has its listeners.
 */
const loader = `addEventListener('message', ({ data: { url, data } }) => {
  const held = [];
  const hold = (event) => { event.stopImmediatePropagation(); held.push(event); };
  addEventListener('message', hold);
  self.drydockWorkerData = data;
  import(url).then(() => {
    removeEventListener('message', hold);
    for (const { data, ports } of held) dispatchEvent(new MessageEvent('message', { data, ports: [...ports] }));
  }, reportError);
}, { once: true });`;
let loaderUrl: string | undefined;

/** Runs a bundle of this build in a new Worker. Only the last part of `file` counts. The bundle gets `data` from `readWorkerData`. */
export function startBundleWorker(file: string, data?: unknown, transfer: readonly unknown[] = []): WebWorker {
  loaderUrl ??= URL.createObjectURL(new Blob([loader], { type: 'text/javascript' }));
  const worker = new scope.Worker(loaderUrl, { name: nameOf(file) });
  worker.postMessage({ url: new URL(nameOf(file), import.meta.url).href, data }, transfer);
  return worker;
}

/** What `startBundleWorker` gave to this Worker. */
export function readWorkerData(): unknown {
  return scope.drydockWorkerData;
}
