import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { mayBeOfChart } from '../../../language/index.ts';
import { getsTypingHelp, yamlLanguages } from './helped-files.ts';
import { onSettingChange, readSettings } from '../../settings.ts';
import { bindEnter } from './enter-binding.ts';
import { enterRules } from './enter-rules.ts';
import { addMissedIndents } from './missed-indent.ts';
import { outdentSeparator } from './separator.ts';
import { resetEnter } from './suggestions.ts';

/**
 * Makes Enter indent and end lines while the active editor holds a manifest, a kustomization or a Compose file. VS Code
 * has one configuration for all YAML, so ours is taken back for other files. The key bindings of package.json read
 * the context key.
 */
export function followTypedManifest(): Disposable {
  const disposables = new DisposableStore();
  const { isBound } = disposables.add(bindEnter());
  let configuration: vscode.Disposable | undefined;
  let wasManifest = false;
  let wasTemplate = false;
  const update = (): void => {
    const document = vscode.window.activeTextEditor?.document;
    const isManifest = document !== undefined && getsTypingHelp(document);
    if (isManifest !== wasManifest) void vscode.commands.executeCommand('setContext', 'drydock.inManifest', isManifest);
    wasManifest = isManifest;
    const isHelped = isManifest && readSettings().editorHelp;
    if (isHelped) resetEnter();
    const isTemplate = isHelped && mayBeOfChart(document.uri.toString());
    if (isHelped === (configuration !== undefined) && isTemplate === wasTemplate) return;
    wasTemplate = isTemplate;
    configuration?.dispose();
    configuration = isHelped
      ? vscode.Disposable.from(...yamlLanguages.map((id) => configureYaml(id, isTemplate)), addMissedIndents(isBound))
      : undefined;
  };
  const updateIfActive = (document: vscode.TextDocument): void => {
    if (document === vscode.window.activeTextEditor?.document) update();
  };
  disposables.add(vscode.window.onDidChangeActiveTextEditor(update));
  disposables.add(vscode.workspace.onDidChangeTextDocument(({ document }) => updateIfActive(document)));
  disposables.add(vscode.workspace.onDidChangeTextDocument((event) => configuration && outdentSeparator(event)));
  disposables.add(vscode.workspace.onDidOpenTextDocument(updateIfActive)); // also when its language changes
  disposables.add(onSettingChange('editorHelp', update));
  disposables.add({ dispose: () => configuration?.dispose() });
  update();
  return disposables;
}

function configureYaml(languageId: string, isTemplate: boolean): vscode.Disposable {
  return vscode.languages.setLanguageConfiguration(languageId, {
    onEnterRules: enterRules.map(({ beforeText, spaces, opens }) => ({
      beforeText,
      action: { indentAction: vscode.IndentAction[opens ? 'Indent' : 'None'], appendText: ' '.repeat(spaces) },
    })),
    // Suggestions open at the end of a word. For Red Hat's YAML even `---` is one, and Enter would accept a field there.
    wordPattern: /-?\d*\.\d\w*|[\p{L}\p{M}\p{N}_]+/u,
    // A bracket that VS Code has closed is doubled when the learner closes it on a later line, as in nginx.conf.
    // A chart's template keeps them, because its preview needs each {{ closed.
    ...(isTemplate ? {} : { autoClosingPairs: [] }),
  });
}
