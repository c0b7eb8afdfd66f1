import { createHash } from 'node:crypto';
import path from 'node:path';
import * as vscode from 'vscode';
import { resourceRefs } from '../../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore, Emitter, type Listen } from '../../../../base/index.ts';
import type { Client } from '../../../../kubernetes/client/index.ts';
import { untrustedFoldersOf } from '../../../../kubernetes/health/index.ts';
import type { TrustNotice } from '../../../protocol/index.ts';
import { type Followed, followResources } from '../connection/follow-session.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import { fileUri } from '../../ui/local-files.ts';
import { isAvailable } from '../../runtime/runtime.ts';
import { sayDesktopOnly } from '../../ui/desktop-only.ts';

/**
 * This window's folder, as the lab knows it. A workspace with several folders counts as one, as in VS Code's own trust.
 */
function windowFolder(): { readonly name: string; readonly path: string } {
  const { workspaceFile, workspaceFolders = [] } = vscode.workspace;
  const places = workspaceFile === undefined ? workspaceFolders.map(({ uri }) => uri) : [workspaceFile];
  const identity = createHash('sha256').update(places.map(String).join('\n')).digest('hex').slice(0, 16);
  const word = path.posix
    .basename(places[0]?.path ?? 'window')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-');
  return {
    name: `${word.slice(0, 40)}-${identity}`.replace(/^-+/, ''),
    path: places[0]?.fsPath ?? '',
  };
}

/** The folder that programs are waiting for. It may belong to another window. */
export interface MissingTrust extends Disposable {
  /** Undefined: no program is waiting. */
  readonly notice: TrustNotice | undefined;
  /** True if it is this window's folder. */
  readonly isHere: boolean;
  readonly onDidChange: Listen<void>;
}

/** Checks the pods of all windows. If programs wait for several folders, this window's folder comes first. */
export function watchMissingTrust(cluster: Followed): MissingTrust {
  const disposables = new DisposableStore();
  const changes = disposables.add(new Emitter<void>());

  let missing: string | undefined;
  const isHere = (names: string | undefined) => {
    const { name, path: place } = windowFolder();
    return `, ${names}, `.includes(`, ${place || name}, `);
  };
  const look = () => {
    const waiting = [...(cluster.session?.objects.informer(resourceRefs.Pod).lister.list() ?? [])]
      .map(untrustedFoldersOf)
      .filter((names) => names !== undefined);
    const next = waiting.find(isHere) ?? waiting[0];
    if (next === missing) return;
    missing = next;
    changes.fire();
  };
  disposables.add(followResources(cluster, [resourceRefs.Pod], look));
  return {
    get notice() {
      if (missing === undefined) return undefined;
      return isHere(missing)
        ? { text: t('Your own programs run once you trust this folder'), button: t('Trust this folder') }
        : { text: t('Programs from {0} run once you trust that folder', missing), button: t('Open that folder') };
    },
    get isHere() {
      return isHere(missing);
    },
    onDidChange: changes.event,
    dispose: () => disposables.dispose(),
  };
}

/**
 * Helps the user to trust the folder that programs are waiting for: opens VS Code's own page, in that folder's window.
 */
export async function askForTrust(missing: MissingTrust, client: Client | undefined): Promise<void> {
  if (!vscode.workspace.isTrusted && (missing.isHere || missing.notice === undefined)) {
    const granted = vscode.workspace.onDidGrantWorkspaceTrust(() => {
      granted.dispose();
      // Returns to the pods. If VS Code shows this page as a tab, it does not know the command.
      void vscode.commands.executeCommand('workbench.action.closeModalEditor').then(undefined, () => undefined);
    });
    return void (await vscode.commands.executeCommand('workbench.trust.manage'));
  }
  const own = windowFolder().name;
  const waiting = ((await client?.resource(resourceRefs.Folder).list())?.items ?? []).filter(
    ({ metadata, spec }) => spec.trusted !== true && metadata.name !== own,
  );
  if (waiting.length === 0 && vscode.workspace.isTrusted)
    return void showInformation(t('This folder is already trusted.'));
  if (!isAvailable('folders')) return void showInformation(sayDesktopOnly());
  const picked =
    waiting.length < 2
      ? waiting[0]?.spec.path
      : await vscode.window.showQuickPick(waiting.map(({ spec }) => spec.path ?? ''));
  if (picked !== undefined && picked !== '')
    await vscode.commands.executeCommand('vscode.openFolder', fileUri(picked), { forceNewWindow: true });
}

/** Offers once to trust this window's folder, when programs wait for it. */
export function offerMissingTrust(trust: MissingTrust): Disposable {
  let hasAsked = false;
  return trust.onDidChange(() => {
    const { notice } = trust;
    if (notice === undefined || !trust.isHere || hasAsked) return;
    hasAsked = true;
    void showInformation(notice.text, notice.button).then((choice) => {
      if (choice !== undefined) void vscode.commands.executeCommand('drydock.trustFolder');
    });
  });
}
