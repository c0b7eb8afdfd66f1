import type * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { isSystemNamespace, type Pod, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { type Followed, followSession } from '../../cluster/connection/follow-session.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import { tellUntilDisposed } from '../../ui/short-notices.ts';

const explainedKey = 'restartsExplained';
/** A container that was found dead this close to the start of a session ended with the previous cluster. */
const startMs = 20_000;

/** Explains why pods count a restart after a reload: once in a notification, from then on in the status bar. */
export function explainRestarts(lab: Followed, state: vscode.Memento): Disposable {
  return followSession(lab, (session) => {
    if (session === undefined) return undefined;
    const { objects, transport } = session;
    const startedMs = transport.nowMs();
    const disposables = new DisposableStore();
    let isExplained = false;
    const check = (pod: Pod) => {
      if (isExplained || transport.nowMs() > startedMs + startMs || !wasRecovered(pod, startedMs - startMs)) return;
      isExplained = true;
      if (state.get(explainedKey) === true) disposables.add(tellUntilDisposed(t('Cluster restarted: RESTARTS +1')));
      else explainInFull(state);
    };
    disposables.add(
      objects.informer(resourceRefs.Pod).addEventHandler({ onAdd: check, onUpdate: (_, pod) => check(pod) }),
    );
    return disposables;
  });
}

function explainInFull(state: vscode.Memento): void {
  void state.update(explainedKey, true);
  void showInformation(
    t(
      'The cluster has restarted, as it does with each window reload. Its containers did too, so RESTARTS went up by 1.',
    ),
  );
}

/** A kubelet gives the reason Unknown to containers that ended with their host. */
function wasRecovered({ metadata, status }: Pod, sinceMs: number): boolean {
  if (isSystemNamespace(metadata.namespace ?? '')) return false;
  return (status?.containerStatuses ?? []).some(({ lastState }) => {
    const ended = lastState?.terminated;
    return ended?.reason === 'Unknown' && Date.parse(ended.finishedAt ?? '') >= sinceMs;
  });
}
