import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** A small extension in place of one that learners have. */
export interface StandIn {
  readonly publisher: string;
  readonly name: string;
  readonly activationEvents: readonly string[];
  readonly contributes: Readonly<Record<string, unknown>>;
  /** The body of `activate`. */
  readonly code: string;
  readonly jsonFiles: Readonly<Record<string, unknown>>;
}

/** F4 toggles a word in the status bar, so that a walk can wait for the extension host. */
const pingKey = { key: 'f4', command: 'standIn.ping' };
const ping = `let shown;
vscode.commands.registerCommand('standIn.ping', () => {
  shown = shown ? void shown.dispose() : vscode.window.setStatusBarMessage('answered');
});`;

/** It changes quotes, which Drydock's formatter never does, and ends the line of a last key. */
const formatter = `vscode.languages.registerDocumentFormattingEditProvider('yaml', {
  provideDocumentFormattingEdits: (document) =>
    [new vscode.TextEdit(new vscode.Range(0, 0, document.lineCount, 0), document.getText().replaceAll("'", '"').replace(/:$/, ':\\n'))],
});`;

/** What version 1.25 contributes to typing: editor defaults, closing pairs, words with punctuation, and a formatter. */
export const redHatYaml: StandIn = {
  publisher: 'redhat',
  name: 'vscode-yaml',
  activationEvents: ['onLanguage:yaml'],
  contributes: {
    keybindings: [pingKey],
    languages: [{ id: 'yaml', configuration: 'language.json' }],
    configurationDefaults: {
      '[yaml]': {
        'editor.autoIndent': 'keep',
        'editor.insertSpaces': true,
        'editor.quickSuggestions': { comments: false, other: true, strings: true },
        'editor.tabSize': 2,
      },
    },
  },
  code: formatter,
  jsonFiles: {
    'language.json': {
      autoClosingPairs: ['()', '[]', '{}', "''", '""', '``'].map((pair) => [...pair]),
      wordPattern: String.raw`^\s?\S+|[^\s=[{][-\w"$%&'*./:]+`,
    },
  },
};

/** A formatter that Drydock has never heard of, a snippet with a choice, and inline suggestions on an indented blank line. */
export const helpers: StandIn = {
  publisher: 'sample',
  name: 'helpers',
  activationEvents: ['*'],
  contributes: {
    keybindings: [
      pingKey,
      { key: 'f7', command: 'editor.action.insertSnippet', args: { snippet: 'stage: ${1|dev,prod|}' } },
    ],
  },
  code: `${formatter}
vscode.languages.registerInlineCompletionItemProvider('yaml', {
  provideInlineCompletionItems: (document) => (document.getText().endsWith('status:\\n  ') ? [{ insertText: 'ghost' }] : []),
});`,
  jsonFiles: {},
};

/** Handles typed keys as Vim does: between two `~`, it types nothing. It has Red Hat's defaults too. */
export const modalKeys: StandIn = {
  ...redHatYaml,
  publisher: 'sample',
  name: 'modal',
  activationEvents: ['*'],
  code: `let inserts = true;
vscode.commands.registerCommand('type', (key) => {
  if (key.text === '~') inserts = !inserts;
  else if (inserts) return vscode.commands.executeCommand('default:type', key);
});`,
};

/** Makes it the only extension beside Drydock in a walk's scratch folder. An open window needs a reload. */
export function installStandIn(scratch: string, { code, jsonFiles, ...fields }: StandIn): void {
  const [id, version] = [`${fields.publisher}.${fields.name}`, '0.0.1'];
  const folder = path.join(scratch, 'extensions', `${id}-${version}`);
  const manifest = { ...fields, version, engines: { vscode: '^1.100.0' }, main: 'main.js' };
  mkdirSync(folder);
  for (const [name, value] of Object.entries({ ...jsonFiles, 'package.json': manifest }))
    writeFileSync(path.join(folder, name), JSON.stringify(value));
  writeFileSync(
    path.join(folder, 'main.js'),
    `const vscode = require('vscode');\nexports.activate = () => {${ping}${code}};`,
  );
  const list = path.join(scratch, 'extensions', 'extensions.json');
  const location = { $mid: 1, scheme: 'file', path: folder };
  const entry = { identifier: { id }, version, location, relativeLocation: path.basename(folder) };
  const installed = JSON.parse(readFileSync(list, 'utf8')) as readonly (typeof entry)[];
  writeFileSync(
    list,
    JSON.stringify([...installed.filter(({ identifier }) => identifier.id === 'drydock.drydock'), entry]),
  );
}
