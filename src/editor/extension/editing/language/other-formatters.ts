import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';

/** With two formatters and no default one, VS Code silently stops formatting on save. So ours gives way to any other. */
export interface OtherFormatters extends Disposable {
  /** True if ours must not be registered for this file. */
  conflict(uri: vscode.Uri): boolean;
  /** True while the others are asked to format this document. Ours must then return no edits. */
  areAsked(document: vscode.TextDocument): boolean;
}

/**
 * VS Code does not list formatters. Red Hat's is known in advance. Any other is found at the first save that it has
 * edits for, and that save gets them. `onChange` is called when `conflict` may have changed.
 */
export function watchOtherFormatters(hasOurs: (uri: vscode.Uri) => boolean, onChange: () => void): OtherFormatters {
  const disposables = new DisposableStore();
  const asked = new Set<vscode.TextDocument>();
  let isFound = false;
  const askOthers = async (document: vscode.TextDocument): Promise<readonly vscode.TextEdit[]> => {
    asked.add(document);
    const edits = await formattingEdits(document).finally(() => asked.delete(document));
    isFound ||= edits.length > 0;
    onChange();
    // In the other modes, the user may want only the modified lines formatted.
    return yamlSetting('editor.formatOnSaveMode', document.uri) === 'file' ? edits : [];
  };
  const forget = (): void => {
    isFound = false;
    onChange();
  };
  disposables.add(
    vscode.workspace.onWillSaveTextDocument((event) => {
      const { uri } = event.document;
      if (hasOurs(uri) && !hasDefault(uri) && isFormatted(event)) event.waitUntil(askOthers(event.document));
    }),
  );
  disposables.add(vscode.extensions.onDidChange(forget));
  disposables.add(vscode.workspace.onDidChangeConfiguration(forget));
  return {
    conflict: (uri) => !hasDefault(uri) && (isFound || hasRedHatFormatter(uri)),
    areAsked: (document) => asked.has(document),
    dispose: () => disposables.dispose(),
  };
}

const yamlSetting = (name: string, uri: vscode.Uri): unknown =>
  vscode.workspace.getConfiguration(undefined, { uri, languageId: 'yaml' }).get(name);

const hasDefault = (uri: vscode.Uri): boolean => Boolean(yamlSetting('editor.defaultFormatter', uri));

const hasRedHatFormatter = (uri: vscode.Uri): boolean =>
  vscode.extensions.getExtension('redhat.vscode-yaml') !== undefined &&
  yamlSetting('yaml.format.enable', uri) !== false;

const isFormatted = ({ document: { uri }, reason }: vscode.TextDocumentWillSaveEvent): boolean =>
  reason !== vscode.TextDocumentSaveReason.AfterDelay && yamlSetting('editor.formatOnSave', uri) === true;

/** The edits of the first formatter that has any. */
async function formattingEdits(document: vscode.TextDocument): Promise<readonly vscode.TextEdit[]> {
  const editor = vscode.window.visibleTextEditors.find((each) => each.document === document);
  const tabSize = editor?.options.indentSize ?? yamlSetting('editor.tabSize', document.uri);
  const edits = await vscode.commands.executeCommand<vscode.TextEdit[] | undefined>(
    'vscode.executeFormatDocumentProvider',
    document.uri,
    { tabSize, insertSpaces: true },
  );
  return edits ?? [];
}
