import type * as vscode from 'vscode';
import type { RunRequest } from '../../../../formats/messages/index.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import type { WindowLabs } from '../../cluster/lab/window-labs.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import type { LanguageService } from '../../editing/language/language-service.ts';
import type { ManifestActions } from '../../editing/manifests/manifest-actions.ts';
import type { Texts } from '../../ui/read-only-texts.ts';
import type { Reporter } from '../../ui/report-errors.ts';
import type { GraphPanel } from '../graph/graph-panel.ts';
import type { Forwards } from '../objects/port-forward-menu.ts';

/** The parts of the extension that Run on a Real Cluster uses. */
export interface RealClusterTools extends Pick<Reporter, 'report'> {
  readonly cluster: WindowLabs;
  readonly chosen: ChosenCluster;
  readonly language: LanguageService;
  readonly manifests: ManifestActions;
  readonly forwards: Forwards;
  readonly graph: GraphPanel;
  readonly texts: Texts;
  /** Starts Run at a file or folder. */
  run(start: vscode.Uri, more: Pick<RunRequest, 'context' | 'targets'>): Promise<void>;
  /** Starts the lab if it is not running. */
  ready(): Promise<LabSession>;
}
