import type * as vscode from 'vscode';
import type { Listen } from '../../../../base/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { WindowLabs } from '../../cluster/lab/window-labs.ts';
import { labNameOf } from '../../cluster/lab/lab-name.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { t } from '../../ui/l10n.ts';
import type { Reporter } from '../../ui/report-errors.ts';
import type { GraphPanel } from '../graph/graph-panel.ts';
import type { ObjectActions } from '../objects/object-actions.ts';
import type { Forwards } from '../objects/port-forward-menu.ts';

/** Says whether a lesson, an exercise or an exam is open. They teach the commands that a run would type. */
export interface LessonMode {
  readonly isOn: boolean;
  readonly onDidChange: Listen<void>;
}

/** The parts of the extension that Run uses. */
export interface LabRunTools extends Reporter {
  readonly context: Pick<vscode.ExtensionContext, 'extensionPath' | 'workspaceState'>;
  readonly cluster: Pick<WindowLabs, 'own' | 'exerciseId' | 'folderOf'>;
  readonly chosen: Pick<ChosenCluster, 'other' | 'start' | 'choose'>;
  readonly lessonMode: LessonMode;
  readonly objects: Pick<ObjectActions, 'logs' | 'openInBrowser'>;
  readonly forwards: Pick<Forwards, 'openInBrowser'>;
  readonly graph: Pick<GraphPanel, 'show' | 'showNamespaces' | 'explain' | 'closeAnswer'>;
}

/** A sentence if the window shows another cluster than that of a run. Without a context, that is the user's own lab. */
export function sayOtherCluster({ chosen, cluster }: LabRunTools, context: string | undefined): string | undefined {
  const name = chosen.other?.choice.context ?? (cluster.exerciseId && labNameOf(cluster.exerciseId));
  if (context !== undefined)
    return name === context ? undefined : t('It runs on {0}, which this window does not show.', context);
  return name && t('Run uses only your own lab. This window shows “{0}”, where nothing changes.', name);
}

/** Connects to the cluster of a run. The window then shows it, if it is not the lab. */
export function connectTo({ chosen, cluster }: LabRunTools, context: string | undefined): Promise<ClusterSession> {
  if (context === undefined) return cluster.own.start();
  return chosen.other?.choice.context === context ? chosen.start() : chosen.choose({ context });
}
