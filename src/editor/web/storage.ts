import * as vscode from 'vscode';
import { type Disposable, DisposableStore, lazyLoad, messageOf } from '../../base/index.ts';
import { flush, isTakenOver, onStorageState, openTabStorage } from '../../platform/browser/storage/tab-storage.ts';
import type { CommandId } from '../extension/command-ids.ts';
import { t } from '../extension/ui/l10n.ts';
import { showError, showInformation, showWarning } from '../extension/ui/notifications.ts';
import { callPage } from './call-page.ts';
import { dropCache } from './offline/fill-cache.ts';
import { storageName } from './page/page-commands.ts';

/** A key of the global state: the user was told that the browser may delete the work. */
const toldKey = 'drydock.toldOfEviction';
const explainCommand = 'drydock.explainStorage';

/** Stores what the user has just done. */
export interface WorkStorage extends Disposable {
  /** Resolves when all changes so far are durable. Rejects with a sentence for the user. */
  saveWork(): Promise<void>;
}

/** Loads the stored files. Resolves with false if it can't. The page then says why, as it does after a takeover. */
export async function openStorage(beforeHandOver: () => Promise<void>): Promise<boolean> {
  onStorageState((state) => state === 'stopped' && callPage('end', isTakenOver() ? 'handed-over' : 'data-deleted', ''));
  try {
    const options = { roots: ['/home'], name: storageName, beforeHandOver, makeRoom: dropCache };
    let result = await openTabStorage(options);
    // The page has seen the lock free. So this thread was too busy to get it in time, or a tab has started meanwhile.
    if (result === 'open-elsewhere') result = await openTabStorage({ ...options, takeOver: true });
    if (result === 'opened') return true;
    await callPage('end', result === 'open-elsewhere' ? 'handed-over' : result, '');
  } catch (error) {
    await callPage('end', 'no-storage', messageOf(error));
  }
  return false;
}

/** Tells the user when storing fails or works again. At the first work, it asks the browser to keep the site's data. */
export function watchStorage(globalState: vscode.Memento): WorkStorage {
  let isFull = false;
  const describeFailure = () =>
    isFull
      ? t(
          'The browser has no room left for Drydock, so your latest changes are only in this tab. Keep it open, and delete files or finished labs, or free space on the disk.',
        )
      : t('The browser could not store your latest changes, so they are only in this tab. Drydock tries again.');
  const disposables = new DisposableStore();
  const listener = onStorageState((state) => {
    isFull = state === 'full';
    if (state === 'storing') void showInformation(t('All your changes are stored again.'));
    else if (state !== 'stopped')
      void showWithButton(showError, describeFailure(), t('Course Map'), 'drydock.openCourse', 'record');
  });
  disposables.add(listener);

  const askToPersist = lazyLoad(async () => {
    if ((await callPage('persist')) || globalState.get(toldKey) === true) return;
    disposables.add(showEvictionNotice(() => void globalState.update(toldKey, true)));
  });
  return {
    async saveWork() {
      askToPersist().catch(() => undefined); // the next work asks again
      await flush().catch((cause: unknown) => Promise.reject(new Error(describeFailure(), { cause })));
    },
    dispose: () => disposables.dispose(),
  };
}

/** Warns in the status bar, because a notification would cover the first command. It stays until the user opens it. */
function showEvictionNotice(onOpened: () => void): Disposable {
  const text = t(
    'Your work is stored only in this browser. A private window deletes it when you close it, and so may a shared computer when you sign out. Any browser may when the disk is full, or after a week without a visit. Export it before you leave.',
  );
  const item = vscode.window.createStatusBarItem('drydock.storage', vscode.StatusBarAlignment.Right);
  item.name = t('Your work is only in this browser');
  item.text = `$(warning) ${item.name}`;
  item.tooltip = text;
  item.accessibilityInformation = { label: text, role: 'button' };
  item.backgroundColor = new vscode.ThemeColor('statusBarItem.warningBackground');
  item.command = explainCommand;
  item.show();

  const command = vscode.commands.registerCommand(explainCommand, () => {
    onOpened();
    item.hide();
    return showWithButton(showWarning, text, t('Export…'), 'drydock.exportProgress');
  });
  return vscode.Disposable.from(item, command);
}

/** Tells the user where the damaged file of the global state is now. */
export function reportDamagedState(file: string): void {
  void showWithButton(
    showError,
    t(
      'Drydock could not read your progress, and starts without it. The damaged file is kept as {0}. If you have an export, choose “Import…” on the course map.',
      file,
    ),
    t('Import…'),
    'drydock.importProgress',
  );
}

/** The button runs the command. With a button, VS Code also shows all of a long text. */
export async function showWithButton(
  show: typeof showError,
  text: string,
  button: string,
  command: CommandId,
  ...args: readonly string[]
): Promise<void> {
  if ((await show(text, button)) !== undefined) await vscode.commands.executeCommand(command, ...args);
}
