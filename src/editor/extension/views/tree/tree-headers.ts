import * as vscode from 'vscode';
import { type Disposable, withoutLinks } from '../../../../base/index.ts';
import type { MissingTrust } from '../../cluster/lab/folder-trust.ts';
import { labNameOf } from '../../cluster/lab/lab-name.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { onSettingChange } from '../../settings.ts';
import { t } from '../../ui/l10n.ts';
import { sayProblems } from '../../ui/translate-health.ts';
import type { Reasons } from '../why/reasons.ts';

type Header = Pick<vscode.TreeView<unknown>, 'title' | 'description' | 'badge' | 'message'>;

interface HeaderTools {
  readonly registered: { readonly clusterView: Header; readonly lessonView: Header };
  readonly chosen: Pick<ChosenCluster, 'other' | 'labId' | 'onDidChange'>;
  readonly reasons: Pick<Reasons, 'problems' | 'onDidChange'>;
  readonly trust: Pick<MissingTrust, 'notice' | 'onDidChange'>;
}

/**
 * Shows the texts above the side bar's trees, in Drydock's language: their titles, the lab's name, the number of
 * problems, and the folder that programs wait for.
 */
export function showTreeHeaders({ registered, chosen, reasons, trust }: HeaderTools): Disposable {
  const { clusterView, lessonView } = registered;
  const showNames = (): void => {
    clusterView.title = t('Cluster');
    clusterView.description = chosen.other === undefined ? labNameOf(chosen.labId) : '';
    lessonView.title = t('Lessons');
  };
  const showProblems = (): void => {
    const { length } = reasons.problems;
    clusterView.badge = length === 0 ? undefined : { value: length, tooltip: sayProblems(length, t) };
  };
  const showTrust = (): void => {
    clusterView.message = withoutLinks(trust.notice?.text ?? '');
  };

  showNames(); // VS Code's own language may be another one
  return vscode.Disposable.from(
    chosen.onDidChange(showNames),
    reasons.onDidChange(showProblems),
    trust.onDidChange(showTrust),
    ...[showNames, showProblems, showTrust].map((show) => onSettingChange('language', show)),
  );
}
