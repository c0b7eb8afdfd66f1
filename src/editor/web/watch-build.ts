import * as vscode from 'vscode';
import { type Disposable, DisposableStore, toDisposable } from '../../base/index.ts';
import { t } from '../extension/ui/l10n.ts';
import { showWarning } from '../extension/ui/notifications.ts';

const periodMs = 5 * 60_000;
const notFound = 404;

/**
 * Asks for a reload when the host no longer has this build, whose lazy chunks are then gone. It looks when a request
 * has failed and when the window gets the focus. Safari does not report failed requests, so it also looks now and then.
 */
export function watchBuild(): Disposable {
  const disposables = new DisposableStore();
  const look = async () => {
    const options = { method: 'HEAD', cache: 'no-store' } as const;
    const answer = await fetch(import.meta.url, options).catch(() => undefined); // no network is no new build
    if (answer?.status !== notFound || disposables.isDisposed) return;
    disposables.dispose();
    const text = t('The site has a new version of Drydock. Reload the page to go on. Your work is kept.');
    if ((await showWarning(text, t('Reload the page'))) !== undefined)
      await vscode.commands.executeCommand('workbench.action.reloadWindow');
  };

  const observer = new PerformanceObserver((list) => {
    if (list.getEntries().some((entry) => Reflect.get(entry, 'responseStatus') === notFound)) void look();
  });
  observer.observe({ type: 'resource' });
  const timer = setInterval(look, periodMs);
  disposables.add(toDisposable(() => observer.disconnect()));
  disposables.add(toDisposable(() => clearInterval(timer)));
  disposables.add(vscode.window.onDidChangeWindowState(({ focused }) => focused && look()));
  return disposables;
}
