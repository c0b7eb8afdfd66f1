import path from 'node:path';
import * as vscode from 'vscode';
import type { Restore, RestoredObjects } from '../../../../kubernetes/api/index.ts';
import { agrees } from '../../ui/ask.ts';
import { chooseFileToRead } from '../../ui/choose-file.ts';
import { downloadCopy } from '../../ui/download.ts';
import { t } from '../../ui/l10n.ts';
import { withProgress } from '../../ui/short-notices.ts';
import { showInformation } from '../../ui/notifications.ts';
import { offerUndo } from './undo-restore.ts';
import { requireTrust } from '../../ui/require-trust.ts';

/** Runs `drydock …` with this window's rights. Resolves with its output, and rejects with its error. */
export type RunDrydock = (args: readonly string[]) => Promise<string>;

type Status = NonNullable<Restore['status']>;

const snapshotFiles = () => ({ [t('Snapshots of etcd')]: ['db'] });

/** Saves a snapshot of etcd. Without a file, the user chooses one. */
export async function backUp(run: RunDrydock, given: vscode.Uri | undefined, labName: string): Promise<void> {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  const file =
    given ??
    (await vscode.window.showSaveDialog({
      title: `${labName}: ${t('Back up the cluster. The file will hold your Secrets.')}`,
      filters: snapshotFiles(),
      ...(folder === undefined ? {} : { defaultUri: vscode.Uri.joinPath(folder, 'cluster-backup.db') }),
    }));
  if (file === undefined) return;
  await withProgress(t('Backing up the cluster'), () => run(['etcdctl', 'snapshot', 'save', file.fsPath]));
  await downloadCopy(file.fsPath);
  void showInformation(
    t(
      'Saved {0}. It holds all objects and Secrets, so keep it out of Git. It does not hold the files of volumes.',
      path.basename(file.fsPath),
    ),
  );
}

/** Restores the cluster from a snapshot, if the user agrees. Without a file, the user chooses one. */
export async function restoreFile(run: RunDrydock, given: vscode.Uri | undefined, labName: string): Promise<void> {
  requireTrust();
  const options = { title: t('Restore the cluster from a file'), filters: snapshotFiles() };
  const file = given ?? (await chooseFileToRead(options));
  if (file === undefined) return;
  await restoreAfterAsking(run, labName, [file.fsPath], t('Restore the cluster from {0}?', path.basename(file.fsPath)));
}

/** Restores the cluster to a revision, if the user agrees. Resolves with true if it has. */
export function restoreRevision(run: RunDrydock, revision: string, labName: string): Promise<boolean> {
  return restoreAfterAsking(
    run,
    labName,
    ['--revision', revision],
    t('Restore the cluster to revision {0}?', revision),
  );
}

async function restoreAfterAsking(
  run: RunDrydock,
  labName: string,
  source: readonly string[],
  message: string,
): Promise<boolean> {
  const plan = await restore(run, [...source, '--dry-run'], t('Looking at what would change'));
  if (
    !(await agrees({ message, detail: `${detailOf(plan)}\n\n${t('This changes “{0}”.', labName)}`, yes: t('Restore') }))
  )
    return false;
  const { undoRevision = '' } = await restore(run, source, t('Restoring the cluster'));
  void offerUndo(undoRevision);
  return true;
}

async function restore(run: RunDrydock, args: readonly string[], title: string): Promise<Status> {
  return JSON.parse(await withProgress(title, () => run(['restore', '--json', ...args]))).status;
}

function detailOf({ created, changed, deleted, keepsSecrets, fromAnotherLab }: Status): string {
  const names = ({ count, examples }: RestoredObjects) =>
    [...examples.slice(0, 4), ...(count > 4 ? ['…'] : [])].join(', ');
  const parts = [
    created.count > 0 && t('Comes back ({0}): {1}', created.count, names(created)),
    changed.count > 0 && t('Changes ({0}): {1}', changed.count, names(changed)),
    deleted.count > 0 && t('Goes away ({0}): {1}', deleted.count, names(deleted)),
    created.count + changed.count + deleted.count === 0 && t('The objects are the same as now.'),
    t('All pods of the cluster restart. The files in volumes stay as they are now. You can undo the restore.'),
    keepsSecrets && t('Secrets stay as they are now, because older history does not include them.'),
    fromAnotherLab &&
      t('This backup was not made in this cluster. Its programs will run on your computer: do you trust it?'),
  ];
  return parts.filter((part) => part !== false).join('\n\n');
}
