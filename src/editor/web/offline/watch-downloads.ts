import * as vscode from 'vscode';
import { type Disposable, DisposableStore, toDisposable } from '../../../base/index.ts';
import { realClock } from '../../../platform/real/clock.ts';
import { t } from '../../extension/ui/l10n.ts';
import { showWarning } from '../../extension/ui/notifications.ts';
import { callPage } from '../call-page.ts';
import { listen } from '../lab-pages/exchange.ts';
import { noteDownloadNews, onDownloadNews } from './downloads.ts';
import { type DownloadNews, newsChannelOf, reportMsMax, waitMsMax } from './protocol.ts';
import { findBuildFolder } from './site-cache.ts';

/** Says once that a download waits for the connection, and asks for a reload if a download has failed for good. */
export function watchDownloads(site: string): Disposable {
  const disposables = new DisposableStore();
  const channel = new BroadcastChannel(newsChannelOf(site));
  listen<DownloadNews>(channel, noteDownloadNews);
  disposables.add(toDisposable(() => channel.close()));

  let waiting: { readonly sinceMs: number; lastMs: number } | undefined;
  let hasAskedForReload = false;
  const askForReload = async () => {
    if (hasAskedForReload) return;
    hasAskedForReload = true;
    const isOutdated = await callPage('isOutdated').catch(() => false); // no network is no new build
    const text = isOutdated
      ? t('The site has a new version of Drydock. Reload the page to go on. Your work is kept.')
      : t('A part of Drydock could not be downloaded. Reload the page when the connection works. Your work is kept.');
    if ((await showWarning(text, t('Reload the page'))) !== undefined)
      await vscode.commands.executeCommand('workbench.action.reloadWindow');
  };
  const noteWaiting = (nowMs: number) => {
    if (waiting === undefined || nowMs - waiting.lastMs > reportMsMax) {
      waiting = { sinceMs: nowMs, lastMs: nowMs };
      void showWarning(describeWait(), t('Close'));
    }
    waiting.lastMs = nowMs;
    if (nowMs - waiting.sinceMs > waitMsMax) void askForReload();
  };
  disposables.add(
    onDownloadNews((news) => {
      if (news === 'waiting') noteWaiting(realClock.elapsedMs());
      else if (news === 'missing') void askForReload();
      else waiting = undefined;
    }),
  );

  // Without a service worker, only this shows a file that the host lacks.
  const observer = new PerformanceObserver((list) => {
    const failed = list.getEntries().filter((entry) => Number(Reflect.get(entry, 'responseStatus')) >= 400);
    if (failed.some(({ name }) => findBuildFolder(name, site) !== undefined)) void askForReload();
  });
  observer.observe({ type: 'resource' });
  disposables.add(toDisposable(() => observer.disconnect()));
  return disposables;
}

const describeWait = (): string =>
  t(
    'There is no connection to the site, and Drydock is not fully downloaded yet. New pods and panels wait, and go on by themselves when the connection is back. Your work is kept.',
  );
