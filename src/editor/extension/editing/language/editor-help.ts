import type * as vscode from 'vscode';
import type { Middleware } from 'vscode-languageclient/node';
import { type Disposable, Emitter, type Listen } from '../../../../base/index.ts';
import type { ProblemCode } from '../../../language/index.ts';
import { isClosedLessonFile, onDidChangeLessonTab } from '../documents/closed-lesson-files.ts';
import { onSettingChange, readSettings } from '../../settings.ts';
import { openDocumentOf } from '../../ui/documents.ts';
import { isLabText } from '../../ui/read-only-texts.ts';
import { problemsWhileTyping } from '../typing/held-problems.ts';
import { suggestForTyping } from '../typing/suggestions.ts';
import { trackTyping } from '../typing/typed-line.ts';
import { isServedByOther, onDidChangeOtherServers } from '../tool-files/other-servers.ts';

/** The part of the language client that follows the setting `drydock.editorHelp`. */
export interface EditorHelp extends Disposable {
  readonly middleware: Required<
    Pick<Middleware, 'handleDiagnostics' | 'provideCompletionItem' | 'provideHover' | 'provideCodeActions'>
  >;
  /** The server has checked a file. Unlike VS Code's event, it also fires if the file still has no problems. */
  readonly onDidCheck: Listen<vscode.Uri>;
}

/** In a kustomization, these are about its rendered objects, which no other extension checks. */
const renderedCodes: ReadonlySet<unknown> = new Set([
  'input-note',
  'bad-value',
  'rule',
  'not-there',
  'will-fail',
  'rejected',
] satisfies ProblemCode[]);

/**
 * Holds back diagnostics, completion and hover while the setting is off. The server goes on running, because Apply needs
 * it. isShown: a further filter for diagnostics.
 */
export function createEditorHelp(isShown: (uri: vscode.Uri, diagnostic: vscode.Diagnostic) => boolean): EditorHelp {
  const isOn = (): boolean => readSettings().editorHelp;
  /** For each file with diagnostics, those on the screen, and a function that chooses them again. */
  const files = new Map<
    string,
    { readonly shown: readonly vscode.Diagnostic[]; readonly stamp: string; publish(): void }
  >();
  const publishAll = (): void => {
    for (const { publish } of files.values()) publish();
  };
  const listener = onSettingChange('editorHelp', publishAll);
  const others = onDidChangeOtherServers(publishAll);
  const publishAgain = (uri: vscode.Uri): void => files.get(uri.toString())?.publish();
  const typing = trackTyping(publishAgain);
  const tabs = onDidChangeLessonTab(publishAgain);
  const checked = new Emitter<vscode.Uri>();
  return {
    onDidCheck: checked.event,
    middleware: {
      handleDiagnostics(uri, all, show) {
        const publish = (): void => {
          // Nobody can edit a side of a diff, and its objects are soon out of date.
          const isHelped = isOn() && !isLabText(uri) && !isClosedLessonFile(uri);
          const own = isServedByOther(uri) ? all.filter(({ code }) => renderedCodes.has(code)) : all;
          const found = isHelped ? own.filter((diagnostic) => isShown(uri, diagnostic)) : [];
          const typed = typing.lineOf(uri);
          const { shown: before = [], stamp: lastStamp } = files.get(uri.toString()) ?? {};
          const shown = typed ? problemsWhileTyping(found, before, typed) : found;
          const stamp = JSON.stringify([openDocumentOf(uri)?.version, shown]);
          if (all.length === 0) files.delete(uri.toString());
          else files.set(uri.toString(), { shown, stamp, publish });
          // Each `show` is a message to the window, which then drops a request for quick fixes.
          if (shown.length + before.length > 0 && stamp !== lastStamp) show(uri, [...shown]);
        };
        publish();
        checked.fire(uri);
      },
      async provideCompletionItem(document, position, context, token, next) {
        if (!isOn()) return undefined;
        // This also decides whether Enter accepts the suggestions of another extension.
        const suggestions = await suggestForTyping(document, position, () => next(document, position, context, token));
        return isServedByOther(document.uri) ? undefined : suggestions;
      },
      // Otherwise Fix all on save would change a file for problems that are not shown.
      provideCodeActions: (document, range, context, token, next) =>
        (isOn() && !isServedByOther(document.uri)) || !context.only?.value.startsWith('source')
          ? next(document, range, context, token)
          : undefined,
      provideHover: (document, position, token, next) => (isOn() ? next(document, position, token) : undefined),
    },
    dispose() {
      listener.dispose();
      others.dispose();
      typing.dispose();
      tabs.dispose();
      checked.dispose();
    },
  };
}
