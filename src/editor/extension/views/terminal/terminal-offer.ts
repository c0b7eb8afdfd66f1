import * as vscode from 'vscode';
import { t } from '../../ui/l10n.ts';
import { offeredKey } from './failed-kubectl.ts';
import { showInformation } from '../../ui/notifications.ts';

/** Offers the Drydock terminal, and remembers that it did: users of real clusters see kubectl fail often. */
export async function offerTerminal(memory: vscode.Memento): Promise<void> {
  await memory.update(offeredKey, true);
  const choice = await showInformation(
    t('kubectl failed in this terminal, which does not use the Drydock cluster. The Drydock terminal does.'),
    t('Open Drydock Terminal'),
  );
  if (choice !== undefined) await vscode.commands.executeCommand('drydock.openTerminal');
}
