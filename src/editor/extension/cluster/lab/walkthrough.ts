import * as vscode from 'vscode';
import { isSystemNamespace, resourceRefs } from '../../../../kubernetes/api/index.ts';
import type { Disposable } from '../../../../base/index.ts';
import { type Followed, followSession } from '../connection/follow-session.ts';
import type { ClusterSession } from '../connection/session.ts';

/** The results that complete a step of the walkthrough. It does not matter how the user reached them. */
type Milestone = 'hasCluster' | 'hasGraph' | 'hasApp' | 'hasTerminal' | 'hasLesson';

/** How long VS Code may need to read our walkthrough after its tab has opened. */
const walkthroughMs = 1000;
const reached = new Set<Milestone>();
let isWalkthroughShown = false;

/** Call this when the user has reached a result. */
export function reach(milestone: Milestone): void {
  reached.add(milestone);
  if (isWalkthroughShown) tell();
}

/**
 * Tells VS Code which results were reached. VS Code completes a step only if its context becomes true after the
 * walkthrough was read, which happens when its page first opens. So the contexts are true only while this page may be
 * open.
 */
function tell(): void {
  for (const milestone of reached)
    void vscode.commands.executeCommand('setContext', `drydock.${milestone}`, isWalkthroughShown);
}

/** Watches for the walkthrough's page, and for results that only the cluster knows. */
export function watchMilestones(cluster: Followed): Disposable {
  let timer: NodeJS.Timeout | undefined;
  const look = () => {
    // extensions can't see an input for VS Code's own pages
    const isShown = vscode.window.tabGroups.all.some(({ tabs }) => tabs.some(({ input }) => input === undefined));
    if (isShown === isWalkthroughShown) return;
    clearTimeout(timer);
    timer = setTimeout(
      () => {
        isWalkthroughShown = isShown;
        tell();
      },
      isShown ? walkthroughMs : 0,
    );
  };
  look();
  return vscode.Disposable.from(
    vscode.window.tabGroups.onDidChangeTabs(look),
    followSession(cluster, (session) => session && watchForApp(session)),
    { dispose: () => clearTimeout(timer) },
  );
}

function watchForApp({ objects }: ClusterSession): Disposable {
  reach('hasCluster');
  const { lister } = objects.informer(resourceRefs.Pod);
  const changes = objects.onDidChange(() => {
    if (lister.list().every(({ metadata }) => isSystemNamespace(metadata.namespace))) return;
    reach('hasApp');
    changes.dispose();
  });
  return changes;
}
