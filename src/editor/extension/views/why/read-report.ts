import * as vscode from 'vscode';
import { withoutControls } from '../../../../base/index.ts';
import { readCurrentContext } from '../../cluster/connection/current-context.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { runtime } from '../../runtime/runtime.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import type { HelpSubject } from './help-subject.ts';
import type { ShownTask } from './shown-task.ts';
import { hiddenNamespacesOf, type HiddenCauseTools } from './why-sources.ts';

/** What a report needs of the window. */
export interface ReportTools extends HiddenCauseTools {
  readonly shownTask: Pick<ShownTask, 'json'>;
  /** Where the window's terminal is, in the lab that the window shows. Starts no lab. */
  findTerminal(): Promise<ReportPlace>;
}

/** The lab of a terminal, with its KUBECONFIG and working folder. */
export interface ReportPlace {
  readonly cliPath: string;
  readonly dataDir: string;
  /** Undefined: the lab's own. */
  readonly kubeconfig: string | undefined;
  readonly workingFolder: string;
}

/**
 * Resolves with what `drydock why --report` would print in the window's terminal. Rejects with its error.
 * The user gets a `Report` as JSON, which has the hidden values. An assistant gets only the Markdown.
 */
export async function readReport(
  tools: ReportTools,
  session: LabSession,
  { subject, namespace, from }: HelpSubject,
  reader: 'user' | 'assistant',
): Promise<string> {
  const { kubeconfig: kubeconfigPath = session.kubeconfigPath, ...place } = await tools.findTerminal();
  const { isTrusted } = vscode.workspace;
  // The terminal can change its kubeconfig, and the tool runs without the terminal's limits.
  const context = await readCurrentContext(kubeconfigPath, session);
  if (context.isOtherCluster && (reader === 'assistant' || !isTrusted))
    throw new Error(
      t(
        'kubectl and helm now use “{0}”, which is not the lab. Go back with `kubectl config use-context drydock`.',
        withoutControls(context.name),
      ),
    );
  if (context.hasLoginProgram && !isTrusted)
    throw new Error(t('The kubeconfig logs in with a program, which runs only if you trust this folder.'));

  const args = [
    ...(namespace === undefined ? [] : [`--namespace=${namespace}`]),
    ...(from === undefined ? [] : [`--from=${from}`]),
    ...(subject === undefined ? [] : [subject]),
  ];
  return runtime().runTool({ ...place, kubeconfigPath }, ['why', '--report', ...args], {
    DRYDOCK_LANGUAGE: currentLanguage().language,
    DRYDOCK_REPORT_FORMAT: reader === 'user' ? 'json' : 'markdown',
    DRYDOCK_HIDDEN_NAMESPACES: hiddenNamespacesOf(tools).join(),
    DRYDOCK_LESSON_TASK: tools.shownTask.json,
    DRYDOCK_TUNNEL_KUBECONFIG: kubeconfigPath,
  });
}
