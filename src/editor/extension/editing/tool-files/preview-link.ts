import type * as vscode from 'vscode';
import { t } from '../../ui/l10n.ts';

/** The link that opens the output of a template or kustomization. */
export const previewLink = (uri: vscode.Uri): vscode.Command => ({
  title: `$(open-preview)\u00a0${t('Show Rendered Manifest')}`,
  command: 'drydock.showRendered',
  arguments: [uri],
});
