import * as vscode from 'vscode';
import type { Disposable } from '../../../../base/index.ts';
import { resourceRefs, restoredOnLabel } from '../../../../kubernetes/api/index.ts';
import { type Followed, followSession } from '../connection/follow-session.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';

/** Says that the cluster was restored, with a button that goes back to this revision. */
export async function offerUndo(undoRevision: string): Promise<void> {
  const undo = t('Undo');
  const done = t(
    'The cluster was restored, and its pods are restarting. Before, it was at revision {0}.',
    undoRevision,
  );
  if ((await showInformation(done, undo)) === undo)
    await vscode.commands.executeCommand('drydock.restoreRevision', undoRevision);
}

/** On a node, etcd restores in the background after its files have changed. So no command can print the undo. */
export function offerUndoOfNodeRestores(lab: Followed): Disposable {
  return followSession(lab, (session) => {
    const informer = session?.objects.informer(resourceRefs.Restore);
    return informer?.addEventHandler({
      onAdd({ metadata, status }, isInitial) {
        if (isInitial || metadata.labels?.[restoredOnLabel] === undefined) return;
        if (status?.undoRevision !== undefined) void offerUndo(status.undoRevision);
      },
    });
  });
}
