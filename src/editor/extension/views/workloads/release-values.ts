import * as vscode from 'vscode';
import { secretMask } from '../../../../base/index.ts';
import type { ReleaseName } from '../../../../project/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { commandLine } from '../../cluster/other-cluster/command-line.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { withProgress } from '../../ui/short-notices.ts';
import type { HistoryTools } from './history.ts';

/** Opens the values that a release was given, and below them those with the chart's own. */
export async function showValues(
  { runJob, texts }: HistoryTools,
  session: ClusterSession,
  { name, namespace }: ReleaseName,
): Promise<void> {
  const place = { transport: session.transport, namespace, command: 'helm get values' };
  const { supplied, computed } = await withProgress(t('Reading…'), () => runJob(place, 'readValues', name));
  const command = (...flags: readonly string[]): string =>
    commandLine(session, namespace, 'helm', 'get', 'values', name, ...flags);
  const text = [
    `# ${t('Supplied values. {0} hides what looks like a secret.', secretMask)}\n# ${command()}\n${supplied}`,
    `# ${t("With the chart's own values.")}\n# ${command('--all')}\n${computed}`,
  ].join('---\n');
  const uri = texts.show(`${name} (${t('Values')}).yaml`, text, session);
  await vscode.commands.executeCommand('vscode.open', uri, { preview: true, viewColumn: editorColumn() });
}
