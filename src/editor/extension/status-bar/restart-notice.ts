import type * as vscode from 'vscode';
import type { Disposable } from '../../../base/index.ts';
import { isSystemNamespace, type Pod, resourceRefs } from '../../../kubernetes/api/index.ts';
import { type Followed, followSession } from '../connection/follow-session.ts';
import { t } from '../ui/l10n.ts';
import { showInformation } from '../ui/notifications.ts';
import { tell } from '../ui/short-notices.ts';

const explainedKey = 'restartsExplained';
/** A container that was found dead this close to the start of a session ended with the previous cluster. */
const startMs = 20_000;

/** Explains why pods count a restart after a reload: once in a notification, from then on in the status bar. */
export function explainRestarts(lab: Followed, state: vscode.Memento): Disposable {
  return followSession(lab, (session) => {
    if (session === undefined) return undefined;
    const { objects, transport } = session;
    const startedMs = transport.nowMs();
    const { lister } = objects.informer(resourceRefs.Pod);
    const listener = objects.onDidChangeOf([resourceRefs.Pod], () => {
      if (transport.nowMs() > startedMs + startMs) return listener.dispose();
      if (![...lister.list()].some((pod) => wasRecovered(pod, startedMs - startMs))) return;
      listener.dispose();
      const text = t(
        'The cluster has restarted, as it does with each window reload. Its containers did too, so RESTARTS went up by 1.',
      );
      if (state.get(explainedKey) === true) return tell(text);
      void state.update(explainedKey, true);
      void showInformation(text);
    });
    return listener;
  });
}

/** A kubelet gives the reason Unknown to containers that ended with their host. */
function wasRecovered({ metadata, status }: Pod, sinceMs: number): boolean {
  if (isSystemNamespace(metadata.namespace ?? '')) return false;
  return (status?.containerStatuses ?? []).some(({ lastState }) => {
    const ended = lastState?.terminated;
    return ended?.reason === 'Unknown' && Date.parse(ended.finishedAt ?? '') >= sinceMs;
  });
}
