/** The script in index.html. It checks the browser, starts VS Code, and covers it with a notice where needed. */
import { lazyLoad, messageOf } from '../../../base/index.ts';
import { acquireTabLock, takeOverTabLock } from '../../../platform/browser/storage/tab-lock.ts';
import { realClock } from '../../../platform/real/clock.ts';
import { listen } from '../lab-pages/exchange.ts';
import { resolveLabLink, startPageWorker, updatePageWorker } from '../lab-pages/resolve-link.ts';
import { BuildCache } from '../offline/build-cache.ts';
import { type DownloadNews, newsChannelOf } from '../offline/protocol.ts';
import { startOfflineWorker } from '../offline/start-worker.ts';
import { browser, isPhone, listMissingFeatures, recall, remember } from './browser.ts';
import { chooseUpload } from './choose-upload.ts';
import { chooseLanguage, parseLink } from './link.ts';
import type { NoticeName } from './notices.ts';
import { type PageCommands, storageName } from './page-commands.ts';
import { type Folders, loadWorkbench, startWorkbench } from './workbench.ts';

/** How long another tab may take to save its editors and stop its labs. */
const handOverMs = 20_000;
/** VS Code's share of the progress bar. The rest is the extension's. */
const editorShare = 0.7;
/** VS Code reports a missing extension only in its log. A slow start can still end after this time. */
const startMsMax = 180_000;
/** The editor may have a question that the lesson waits for. So the page covers it only for so long. */
const openingMsMax = 30_000;
/** A browser reads a download's bytes later than the click. */
const downloadKeptMs = 60_000;

const { document, location, navigator } = browser;
const site = new URL('.', location.href).href;
const link = parseLink(location.search);
const language = link.language ?? chooseLanguage([recall('language'), ...navigator.languages]) ?? 'en';
const folderNameOf = (name: keyof Folders): string => document.documentElement.dataset[name] ?? '';
const cache = new BuildCache(site, [folderNameOf('vscode'), folderNameOf('drydock')]);
let shown: NoticeName | undefined;
let hasBegun = false;
let hasEnded = false;
let pages: InstanceType<typeof BroadcastChannel> | undefined;

document.documentElement.lang = language;
if (link.lesson?.includes('.') === false)
  for (const anchor of document.querySelectorAll('#notices .handbook')) anchor.href += `#${link.lesson}/`;
// It comes before VS Code's listener, which would ask before a tab closes that has nothing left to lose.
browser.addEventListener('beforeunload', (event) => {
  if (shown !== undefined && shown !== 'new-tab' && shown !== 'no-pages') event.stopImmediatePropagation();
});
browser.addEventListener('pagehide', () => hasBegun && !hasEnded && remember('closed', 'true'));
start().catch((error: unknown) => end('failed', messageOf(error)));

async function start(): Promise<void> {
  if (isPhone()) await show('phone');
  // A file counts as secure, but can load no modules.
  if (!browser.isSecureContext || site.startsWith('file:')) return show('insecure');
  const missing = listMissingFeatures();
  if (missing.length > 0) return refuse(missing.join(', '));

  void show('loading');
  const [hasWorker] = await Promise.all([startOfflineWorker(site), waitForOtherTab()]);
  if (hasWorker) await cache.open();
  if (hasWorker && cache.state !== 'complete') void updatePageWorker(site).catch(() => undefined); // needs the host
  listen<DownloadNews>(new BroadcastChannel(newsChannelOf(site)), (news) => news !== 'arrived' && showFailedStart());

  const folders: Folders = { vscode: site + folderNameOf('vscode'), drydock: site + folderNameOf('drydock') };
  const preload = lazyLoad(() => cache.preload().catch(() => undefined)); // each file is asked for again when needed
  const workbench = await loadWorkbench(folders, language, (share) => {
    void preload();
    for (const bar of document.querySelectorAll('#notices progress')) bar.value = share * editorShare;
  });
  void show(link.lesson === undefined ? 'starting' : 'opening');
  startWorkbench(workbench, folders, language, createCommands(), resolveLink);
  realClock.schedule(startMsMax, showFailedStart);
}

/** The start goes on behind this notice, and may still end well. */
function showFailedStart(): void {
  if (!hasBegun && !hasEnded && shown !== 'failed') void show('failed').then(() => location.reload());
}

/** Says that this browser can't run the site. Each press of the button exports the work that it has stored. */
async function refuse(missing: string): Promise<never> {
  for (let detail = missing; ; detail = await downloadStoredWork().catch(messageOf)) await show('lacking', detail);
}

async function downloadStoredWork(): Promise<string> {
  const bundle = `${site}${folderNameOf('drydock')}/bundles/stored-export.js`;
  const { exportStoredWork } = (await import(bundle)) as typeof import('../stored-export.ts');
  const { file, note } = await exportStoredWork(language);
  if (file !== undefined) download(file.name, file.bytes);
  return note;
}

/** Resolves when no other tab has the lock. So VS Code starts with all that the other tab has saved. */
async function waitForOtherTab(): Promise<void> {
  const options = { name: storageName, clock: realClock, handOver: async () => {}, onStolen() {} };
  let lock = await acquireTabLock(options);
  if (lock === undefined) {
    await show('elsewhere');
    void show('loading');
    lock = await takeOverTabLock(options, handOverMs);
    announceTakeover();
  }
  lock.dispose(); // the extension takes it, in the thread that stores the files
}

/** Tells the other pages that this tab has the lock. Their extension's thread may hang, and then can't tell them. */
function announceTakeover(): void {
  pages ??= new BroadcastChannel(`${storageName}-takeover`);
  pages.postMessage('taken-over');
}

function createCommands(): PageCommands {
  return {
    begin() {
      if (!hasEnded) {
        announceTakeover();
        pages?.addEventListener('message', () => end('handed-over', ''));
        void show(link.lesson === undefined ? undefined : 'opening');
        realClock.schedule(openingMsMax, endOpening);
      }
      hasBegun = true;
      browser.history.replaceState(null, '', location.pathname);
      const wasClosed = recall('closed') !== undefined;
      remember('closed', undefined);
      return { link, wasClosed, cache: cache.state };
    },
    endOpening,
    end,
    persist: async () => (await navigator.storage?.persist?.()) ?? false,
    rememberLanguage: (chosen) => remember('language', chosen),
    async fillCache() {
      await startPageWorker(site); // it can't be registered without the host
      return cache.fill();
    },
    dropCache: () => cache.drop(),
    isOutdated: () => cache.isOutdated(),
    download: (name, base64) =>
      download(
        name,
        Uint8Array.from(atob(base64), (character) => character.charCodeAt(0)),
      ),
    upload: chooseUpload,
  };
}

function download(name: string, content: Uint8Array<ArrayBuffer>): void {
  const href = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  realClock.schedule(downloadKeptMs, () => URL.revokeObjectURL(href));
}

async function resolveLink(url: string): Promise<string | undefined> {
  const pageUrl = await resolveLabLink(url, site, (address) => interrupt('new-tab', address));
  if (pageUrl === undefined || navigator.serviceWorker !== undefined) return pageUrl;
  await interrupt('no-pages', url);
  return new Promise(() => {}); // VS Code would open a tab after any answer
}

/** Covers the editor until the notice's button is pressed. */
async function interrupt(name: NoticeName, address: string): Promise<void> {
  if (hasEnded) return;
  const focused = document.activeElement;
  await show(name, address);
  void show(undefined);
  focused?.focus();
}

function endOpening(): void {
  if (shown === 'opening') void show(undefined);
}

function end(name: NoticeName, detail: string): void {
  if (shown === 'handed-over') return; // later failures only follow from it
  hasEnded = true;
  void show(name, detail).then(() => location.reload());
}

/** Shows one notice, or the editor. Resolves when the notice's button is pressed. */
function show(name: NoticeName | undefined, detail = ''): Promise<void> {
  shown = name;
  document.documentElement.dataset['notice'] = name ?? 'none';
  for (const line of document.querySelectorAll('#notices .detail')) line.textContent = detail;
  const button = document.querySelector(`#notices [lang=${language}] .${name} button`);
  button?.focus(); // also takes the keys from the editor
  return new Promise((resolve) => {
    if (button !== null) button.onclick = () => resolve();
  });
}
