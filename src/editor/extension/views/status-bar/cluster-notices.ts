import * as vscode from 'vscode';
import type { Disposable, Listen } from '../../../../base/index.ts';
import type { Cluster } from '../../cluster/lab/cluster-lifecycle.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { t } from '../../ui/l10n.ts';
import { tell, tellUntilDisposed } from '../../ui/short-notices.ts';
import { showError, showWarning } from '../../ui/notifications.ts';

/** Tells the user when the lab has crashed, and when it is back. */
export function tellOfLab(cluster: Cluster): Disposable {
  let wasLost = false;
  return cluster.onDidChange(({ state, message }) => {
    if (state === 'lost') {
      wasLost = true;
      tell(message ?? t('The cluster stopped unexpectedly.'));
    } else if (state === 'running') {
      if (wasLost) tell(t('The cluster is back.'));
      wasLost = false;
    } else if (state === 'stopped' && message !== undefined && wasLost)
      void showError(t('The cluster does not start again: {0}', message));
  });
}

/** Warns, once for each choice of another cluster, that a command in a Drydock terminal goes to the lab. */
export function tellOfLabTerminal(chosen: ChosenCluster, onCommand: Listen<string>): Disposable {
  let warnedOf: ChosenCluster['other'];
  return onCommand((command) => {
    const { other } = chosen;
    if (other === undefined || other === warnedOf) return;
    if (!/\b(kubectl|k|helm|drydock)\s/.test(command) || command.includes('--kubeconfig')) return;
    warnedOf = other;
    const { context } = other.choice;
    void showWarning(
      t(
        'This terminal uses the lab, not {0}. For that cluster, use “{1}” in an ordinary terminal.',
        context,
        `kubectl --context ${context}`,
      ),
      t('Back to the Lab'),
    ).then((choice) => choice && vscode.commands.executeCommand('drydock.chooseLab'));
  });
}

/** Tells the user why another cluster can't be used, with the ways out. */
export function tellOfOtherCluster(chosen: ChosenCluster): Disposable {
  let told: Disposable | undefined;
  return chosen.onDidChange(({ state, message }) => {
    told?.dispose();
    if (chosen.other === undefined || message === undefined) return;
    if (state === 'lost') {
      told = tellUntilDisposed(message);
      return;
    }
    const ways = new Map([
      [t('Try Again'), 'drydock.reconnect'],
      [t('Choose Cluster'), 'drydock.chooseCluster'],
    ]);
    void showError(message, ...ways.keys()).then((way) => way && vscode.commands.executeCommand(ways.get(way) ?? ''));
  });
}
