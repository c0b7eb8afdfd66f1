import type * as vscode from 'vscode';
import type { Middleware } from 'vscode-languageclient/node';
import type { Disposable } from '../../../base/index.ts';
import { onSettingChange, readSettings } from '../settings.ts';

/** The part of the language client that follows the setting `drydock.editorHelp`. */
export interface EditorHelp extends Disposable {
  readonly middleware: Required<Pick<Middleware, 'handleDiagnostics' | 'provideCompletionItem' | 'provideHover'>>;
}

/**
 * Holds back diagnostics, completion and hover while the setting is off. The server goes on running, because Apply needs
 * it. isShown: a further filter for diagnostics.
 */
export function createEditorHelp(isShown: (uri: vscode.Uri, diagnostic: vscode.Diagnostic) => boolean): EditorHelp {
  const isOn = (): boolean => readSettings().editorHelp;
  /** For each file with diagnostics, a function that shows the last ones again. */
  const publishers = new Map<string, () => void>();
  const listener = onSettingChange('editorHelp', () => {
    for (const publish of publishers.values()) publish();
  });
  return {
    middleware: {
      handleDiagnostics(uri, all, show) {
        const publish = (): void => show(uri, isOn() ? all.filter((diagnostic) => isShown(uri, diagnostic)) : []);
        if (all.length === 0) publishers.delete(uri.toString());
        else publishers.set(uri.toString(), publish);
        publish();
      },
      provideCompletionItem: (document, position, context, token, next) =>
        isOn() ? next(document, position, context, token) : undefined,
      provideHover: (document, position, token, next) => (isOn() ? next(document, position, token) : undefined),
    },
    dispose: () => listener.dispose(),
  };
}
