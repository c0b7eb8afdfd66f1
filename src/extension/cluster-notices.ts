import * as vscode from 'vscode';
import type { Disposable } from '../base/index.ts';
import { DisposableStore } from '../base/index.ts';
import type { CustomKind } from '../language/index.ts';
import type { Cluster } from './cluster.ts';
import { followCustomKinds } from './custom-kinds.ts';
import { t } from './l10n.ts';
import { tell } from './tell.ts';

/**
 * Does what is needed when the cluster starts or stops: tells the user, gives the editor its kinds, and ends everything
 * that used the cluster.
 */
export function watchCluster(
  cluster: Cluster,
  stopForwards: () => void,
  setCustomKinds: (kinds: readonly CustomKind[]) => Promise<void>,
): Disposable {
  const disposables = new DisposableStore();
  let kindsListener: Disposable | undefined;
  let wasLost = false;
  disposables.add(
    cluster.onDidChange(({ state, message }) => {
      if (state !== 'running') stopForwards();
      if (state === 'lost') {
        wasLost = true;
        tell(message ?? t('The cluster stopped unexpectedly.'));
      } else if (state === 'running') {
        if (wasLost) tell(t('The cluster is back.'));
        wasLost = false;
        const { session } = cluster;
        kindsListener?.dispose();
        if (session !== undefined) kindsListener = followCustomKinds(session, setCustomKinds);
      } else if (state === 'stopped' && message !== undefined && wasLost)
        void vscode.window.showErrorMessage(t('The cluster does not start again: {0}', message));
    }),
  );
  return {
    dispose() {
      kindsListener?.dispose();
      disposables.dispose();
    },
  };
}
