/** As much of `vscode` as the library of lessons needs. */
import { workspace as base } from '../../support/fake-vscode.ts';

export { l10n, Uri } from '../../support/fake-vscode.ts';

const listen = () => ({ dispose: () => undefined });

export const Disposable = { from: listen };
export const env = { language: 'en' };
export const workspace = {
  ...base,
  workspaceFolders: [] as { uri: { fsPath: string } }[],
  createFileSystemWatcher: () => ({ onDidChange: listen, onDidCreate: listen, onDidDelete: listen }),
  onDidSaveTextDocument: listen,
  onDidGrantWorkspaceTrust: listen,
  onDidChangeWorkspaceFolders: listen,
};
