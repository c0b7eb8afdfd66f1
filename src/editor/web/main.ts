/** The extension's entry in a browser tab. It prepares the files and the `Runtime`, and then activates the extension. */
import * as vscode from 'vscode';
import { lazyLoad } from '../../base/index.ts';
import { registerBundle } from '../../platform/browser/bundles.ts';
import { activate as activateExtension, deactivate } from '../extension/extension.ts';
import * as extensionMain from '../extension/main.ts';
import { type HostingSite, setRuntime } from '../extension/runtime/runtime.ts';
import { initialiseLanguage } from '../extension/ui/l10n.ts';
import { fileUri } from '../extension/ui/local-files.ts';
import * as pseudoterminal from '../extension/views/terminal/lab-pseudoterminal.ts';
import { readSettings } from '../extension/settings.ts';
import { addLocalScheme } from '../language/documents/local-files.ts';
import { callPage } from './call-page.ts';
import { registerFileProvider } from './files/file-provider.ts';
import { registerFileSearch } from './files/file-search.ts';
import { openFileState, putDamagedStateAside } from './files/file-state.ts';
import { createWorkFolder, extensionPath, unpackOwnFiles } from './files/own-files.ts';
import { stateFile, storageFolder } from './files/stored-paths.ts';
import { followLanguage, followLink } from './follow-link.ts';
import { guardAgainstCrashes } from './lab/crash-guard.ts';
import { loadLab, stopTabLabs } from './lab/tab-labs.ts';
import { linkBareAddresses, servePages } from './lab-pages/serve-pages.ts';
import { fillCacheWhenIdle } from './offline/fill-cache.ts';
import { watchDownloads } from './offline/watch-downloads.ts';
import { tabScheme } from './page/page-commands.ts';
import { fetchPublishedFiles, loadPublishedLessons } from './published-lessons.ts';
import { openStorage, reportDamagedState, watchStorage } from './storage.ts';
import { createTabRuntime } from './tab-runtime.ts';

export { deactivate };

/** Each bundle is in `drydock-HASH/bundles/` below it. */
const siteUrl = new URL('../..', import.meta.url).href;

/** Resolves with the extension's API, or with undefined if the tab can't store its files. The page then says why. */
export async function activate(given: vscode.ExtensionContext): Promise<extensionMain.DrydockApi | undefined> {
  loadLab().catch(() => undefined); // it loads meanwhile, and its start reports a failure
  const [isOpen] = await Promise.all([openStorage(handOver), unpackOwnFiles()]);
  if (!isOpen) return undefined;
  await createWorkFolder();

  const damagedState = putDamagedStateAside(stateFile);
  const globalState = openFileState(stateFile);
  const storage = watchStorage(globalState);
  const hosting: HostingSite = {
    url: siteUrl,
    publishedLessons: lazyLoad(() => loadPublishedLessons(siteUrl)),
    fetchPublishedFiles: () => fetchPublishedFiles(siteUrl),
  };
  setRuntime(createTabRuntime(storage.saveWork, hosting));
  addLocalScheme(tabScheme);
  registerBundle('extension-main.js', extensionMain);
  registerBundle('extension-terminal.js', pseudoterminal);
  given.subscriptions.push(storage, registerFileProvider(storage.saveWork), registerFileSearch());

  // VS Code's own places depend on the build's address, and it stores its state only now and then.
  const context: vscode.ExtensionContext = Object.create(given, {
    extensionPath: { value: extensionPath },
    globalStorageUri: { value: fileUri(storageFolder) },
    globalState: { value: globalState },
  });
  const { link, wasClosed, cache } = await callPage('begin');
  initialiseLanguage(extensionPath, link.language ?? readSettings().language);
  given.subscriptions.push(followLanguage(), servePages(), linkBareAddresses());
  given.subscriptions.push(watchDownloads(siteUrl), fillCacheWhenIdle(cache));
  if (damagedState !== undefined) reportDamagedState(damagedState);
  guardAgainstCrashes(globalState, wasClosed);
  void hosting.publishedLessons(); // its messages need the language
  const api = activateExtension(context);
  followLink(link, globalState, hosting);
  return api;
}

/** Another tab takes over. The labs get no stop mark, so they start there on their next use, as in a new window. */
async function handOver(): Promise<void> {
  await vscode.workspace.saveAll();
  await deactivate();
  await stopTabLabs();
}
