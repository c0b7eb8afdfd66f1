import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { looksLikeManifest } from '../documents/looks-like-manifest.ts';
import { readSettings } from '../../settings.ts';
import { afterPause } from '../../ui/after-pause.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';

/** Extensions that also check manifests, by id. */
const others: ReadonlyMap<string, string> = new Map([
  ['redhat.vscode-yaml', 'YAML (Red Hat)'],
  ['ms-kubernetes-tools.vscode-kubernetes-tools', 'Kubernetes (Microsoft)'],
]);
/** In the global state: the offer was shown. */
const offeredKey = 'editorHelpOffered';
const pauseMs = 1000;

/**
 * Offers to turn `drydock.editorHelp` off when a manifest is in sight and another extension checks it too. It does so once
 * on each machine, whatever the answer is.
 */
export function offerLessHelp(state: vscode.Memento): Disposable {
  const disposables = new DisposableStore();
  const look = async (): Promise<void> => {
    if (state.get(offeredKey) === true) return disposables.dispose();
    const installed = [...others].filter(([id]) => vscode.extensions.getExtension(id) !== undefined);
    if (installed.length === 0 || !readSettings().editorHelp || !vscode.window.visibleTextEditors.some(showsManifest))
      return;
    const [, name] = installed.find(([id]) => vscode.extensions.getExtension(id)?.isActive) ?? [];
    if (name === undefined) return soon(); // no event tells when an extension has become active
    await state.update(offeredKey, true);
    await offer(name);
  };
  const { soon } = disposables.add(afterPause(pauseMs, look));
  disposables.add(vscode.window.onDidChangeVisibleTextEditors(soon));
  disposables.add(vscode.workspace.onDidChangeTextDocument(({ document }) => document.languageId === 'yaml' && soon()));
  disposables.add(vscode.extensions.onDidChange(soon));
  soon();
  return disposables;
}

const showsManifest = ({ document }: vscode.TextEditor): boolean =>
  document.languageId === 'yaml' && looksLikeManifest(document.getText());

async function offer(name: string): Promise<void> {
  const turnOff = t('Turn off Drydock’s checks');
  const choice = await showInformation(
    t(
      'The extension {0} also checks manifests, so you may see a mistake twice. Turn off Drydock’s problems, suggestions and hovers? Apply keeps working. The setting is drydock.editorHelp.',
      name,
    ),
    turnOff,
    t('Keep both'),
  );
  if (choice === turnOff)
    await vscode.workspace.getConfiguration('drydock').update('editorHelp', false, vscode.ConfigurationTarget.Global);
}
