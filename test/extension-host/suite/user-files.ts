import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import * as vscode from 'vscode';
import { configMaps } from '../../../src/kubernetes/api/index.ts';
import type { DrydockApi } from '../../../src/editor/extension/main.ts';
import { inCp949, savedForms } from '../../editor/extension/saved-forms.ts';
import { eventually, extension, file, openText, replace } from './support.ts';

const configMap = (name: string, value = '한글'): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  word: ${value}\n`;

describe('the files of a user', () => {
  let api: DrydockApi;
  /** The notifications of a test, each with its buttons in brackets. */
  let notices: string[] = [];
  /** The button that the user clicks, if a notification has it. */
  let clicked: string | undefined;
  const { showWarningMessage, showErrorMessage, showInformationMessage } = vscode.window;
  const run = (command: string, ...args: unknown[]) => vscode.commands.executeCommand(`drydock.${command}`, ...args);
  const store = async () => (await api.whenReady()).client.resource(configMaps);
  const wordOf = async (name: string) =>
    (await (await store()).list({ namespace: 'default' })).items.find(({ metadata }) => metadata.name === name)?.data?.[
      'word'
    ];
  const write = (name: string, content: string | Buffer): vscode.Uri => {
    const uri = path.isAbsolute(name) ? vscode.Uri.file(name) : file(name);
    mkdirSync(path.dirname(uri.fsPath), { recursive: true });
    writeFileSync(uri.fsPath, content);
    return uri;
  };
  const notice = () => eventually('a notification', () => notices.shift());

  before(async () => {
    api = await extension.activate();
    await api.start();
    const record = async (message: string, ...buttons: string[]) => {
      notices.push([message, ...buttons.map((button) => `[${button}]`)].join(' '));
      return buttons.find((button) => button === clicked);
    };
    Object.assign(vscode.window, {
      showWarningMessage: record,
      showErrorMessage: record,
      showInformationMessage: record,
    });
  });
  beforeEach(() => {
    notices = [];
    clicked = undefined;
  });
  after(() => void Object.assign(vscode.window, { showWarningMessage, showErrorMessage, showInformationMessage }));

  it('mean the same however they were saved, closed or open (long)', async () => {
    for (const [form, save] of Object.entries(savedForms)) {
      await run('apply', write(`forms/closed-${form}.yaml`, save(configMap(`closed-${form}`, '|\n    한글\n    b'))));
      const open = write(`forms/open-${form}.yaml`, save(configMap(`open-${form}`, '|\n    한글\n    b')));
      await vscode.workspace.openTextDocument(open);
      await run('apply', open);
      assert.deepEqual(
        [await wordOf(`closed-${form}`), await wordOf(`open-${form}`)],
        ['한글\nb\n', '한글\nb\n'],
        form,
      );
    }
    const joined = write(
      'forms/joined.yaml',
      `\ufeff${configMap('joined-a')}\ufeff---\n\ufeff${configMap('joined-b')}`,
    );
    await vscode.workspace.openTextDocument(joined);
    await run('apply', joined, 1);
    assert.deepEqual([await wordOf('joined-a'), await wordOf('joined-b'), notices], [undefined, '한글', []]);
  });

  it('are not sent in CP949, whether closed, open, edited or saved after that', async () => {
    const uri = write('ansi.yaml', inCp949(configMap('ansi')));
    const refusal = /^ConfigMap\/ansi: Line 6: This is not UTF-8 text\./;
    await run('apply', uri);
    assert.match(await notice(), refusal);
    const document = await vscode.workspace.openTextDocument(uri);
    await run('apply', uri, 0);
    assert.match(await notice(), refusal);
    await replace(document, 'data:', 'data: # edited');
    await run('apply');
    assert.match(await notice(), refusal);
    await document.save();
    await run('apply', uri);
    assert.match(await notice(), refusal);
    assert.equal(await wordOf('ansi'), undefined);
  });

  it('are sent from CP949 if only comments have it, or if the editor shows it right (long)', async () => {
    await run('apply', write('comment.yaml', inCp949(`# 한글\n${configMap('comment', 'a')}`)));
    const reopened = write('reopened.yaml', inCp949(configMap('reopened')));
    await vscode.workspace.openTextDocument(reopened, { encoding: 'euckr' });
    await run('apply', reopened);
    assert.deepEqual([await wordOf('comment'), await wordOf('reopened'), notices], ['a', '한글', []]);
  });

  it('are named with the reason if Apply skips them in a folder (long)', async () => {
    write('mixed/a.yaml', configMap('mixed'));
    write('mixed/b.yaml.txt', configMap('notepad'));
    write('mixed/[c](command:x).yaml', '# nothing yet\n');
    const asked: unknown[] = [];
    api.answerQuestionsWith(({ detail }) => (asked.push(detail) ? 'Apply the Rest' : undefined));
    await run('apply', file('mixed'));
    api.answerQuestionsWith(undefined);
    assert.deepEqual(asked, ['Skipped mixed/b.yaml.txt: Its name has to end with .yaml, .yml or .json.']);
    assert.equal(await notice(), 'Skipped mixed/[c] (command:x).yaml: It has no Kubernetes manifest. [Show]');
    assert.equal(await wordOf('mixed'), '한글');
  });

  it('have their skipped documents named by Apply, Diff and Delete, also if nothing is left', async () => {
    const nothing = write('nothing.yaml', '# a list\n- one\n');
    for (const command of ['apply', 'diff', 'deleteManifests']) {
      await run(command, nothing);
      assert.match(await notice(), /^Skipped the document in nothing\.yaml, line 2: This is not a manifest/, command);
    }
    await run('diff', write('two.yaml', `${configMap('one')}---\n${configMap('two')}`));
    assert.match(await notice(), /^Skipped the document in two\.yaml, line 8: Diff shows one object at a time\./);
  });

  it('get no problems, suggestions and hovers while the setting is off, but their lenses (long)', async () => {
    const { uri } = await openText(configMap('help').replace('data:', 'dtaa:'));
    const ask = <T>(what: string, ...args: unknown[]) =>
      vscode.commands.executeCommand<T>(`vscode.execute${what}Provider`, uri, ...args);
    const help = async () => [
      vscode.languages.getDiagnostics(uri).length > 0,
      (await ask<unknown[]>('Hover', new vscode.Position(1, 8))).length > 0,
      (await ask<vscode.CompletionList>('CompletionItem', new vscode.Position(6, 0))).items.some(
        ({ kind }) => kind !== vscode.CompletionItemKind.Text,
      ),
    ];
    const turn = (value: boolean | undefined) =>
      vscode.workspace.getConfiguration('drydock').update('editorHelp', value, vscode.ConfigurationTarget.Global);
    const commands = async () => (await ask<vscode.CodeLens[]>('CodeLens')).map(({ command }) => command?.command);
    await eventually('all help', async () => (await help()).every(Boolean));
    assert.deepEqual((await commands()).slice(0, 2), ['drydock.apply', 'drydock.fixAll']);
    try {
      await turn(false);
      assert.deepEqual(await help(), [false, false, false]);
      assert.equal((await commands())[0], 'drydock.apply');
      assert.equal((await commands()).includes('drydock.fixAll'), false);
    } finally {
      await turn(undefined);
    }
    assert.deepEqual(await help(), [true, true, true]);
  });

  it('are fixed by the button in a refusal of Apply (long)', async () => {
    const document = await openText(configMap('refusal').replace('data:', 'dtaa:'));
    await eventually('a problem', () => vscode.languages.getDiagnostics(document.uri).length > 0);
    clicked = 'Fix all problems';
    await run('apply', document.uri);
    await eventually('the fix', () => document.getText() === configMap('refusal'));
    await run('apply', document.uri);
    assert.equal(await wordOf('refusal'), '한글');
  });

  describe('and a fix from Why?', () => {
    /** Creates the object as kubectl would, without opening a file, and then fixes it. */
    const fix = async (name: string) => {
      if ((await wordOf(name)) === undefined)
        await (await store()).create({ metadata: { namespace: 'default', name }, data: { word: 'old' } });
      await run('fix', {
        kind: 'change',
        title: { text: 'Change' },
        object: { apiVersion: 'v1', kind: 'ConfigMap', namespace: 'default', name },
        changes: [{ path: ['data', 'word'], value: 'new' }],
      });
      assert.equal(await wordOf(name), 'new');
    };
    const oldIn = (name: string, files: string) =>
      `Only the live ConfigMap ${name} was changed. The old value is still in ${files}, and the next Apply brings it back.`;
    const shown = () => vscode.window.activeTextEditor?.document.uri.fsPath;

    it('changes the only file, also a closed one in UTF-16 (long)', async () => {
      const save = savedForms['utf-16le'] ?? assert.fail();
      const uri = write('why/closed.yaml', save(configMap('why-closed', 'old')));
      await fix('why-closed');
      assert.deepEqual(readFileSync(uri.fsPath), save(configMap('why-closed', 'new')));
      assert.deepEqual(notices, []);
    });

    it('names two files with the same object, opens one, and changes it on request', async () => {
      const [a, b] = ['a', 'b'].map((name) => write(`why/${name}.yaml`, configMap('why-two', 'old')).fsPath);
      clicked = 'Change why/b.yaml';
      await fix('why-two');
      assert.equal(shown(), a);
      assert.deepEqual(notices, [
        `${oldIn('why-two', 'why/a.yaml, why/b.yaml')} [Change why/a.yaml] [Change why/b.yaml]`,
      ]);
      await eventually('the change', () => readFileSync(b ?? '', 'utf8') === configMap('why-two', 'new'));
      assert.equal(readFileSync(a ?? '', 'utf8'), configMap('why-two', 'old'));
    });

    it('changes the applied file, although an untitled draft has the same object', async () => {
      const content = configMap('why-draft', 'old');
      const draft = await vscode.workspace.openTextDocument({ language: 'yaml', content });
      const uri = write('why/drafted.yaml', content);
      await run('apply', uri);
      await fix('why-draft');
      const texts = [readFileSync(uri.fsPath, 'utf8'), draft.getText()];
      await vscode.window.showTextDocument(draft);
      await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
      assert.deepEqual(texts, [configMap('why-draft', 'new'), content]);
    });

    it('leaves a file alone if an untitled draft may have been applied before a reload', async () => {
      const content = configMap('why-unknown', 'old');
      const draft = await vscode.workspace.openTextDocument({ language: 'yaml', content });
      const uri = write('why/unknown.yaml', content);
      await fix('why-unknown');
      const texts = [readFileSync(uri.fsPath, 'utf8'), draft.getText()];
      await vscode.window.showTextDocument(draft);
      await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
      assert.deepEqual(texts, [content, content]);
    });

    it('opens a closed file outside the workspace from which the object was applied (long)', async () => {
      const outside = mkdtempSync(path.join(file('..').fsPath, 'outside-'));
      const uri = write(path.join(outside, 'far.yaml'), configMap('why-far', 'old'));
      await run('apply', uri);
      await fix('why-far');
      assert.deepEqual([shown(), notices], [uri.fsPath, [`${oldIn('why-far', 'far.yaml')} [Change far.yaml]`]]);
    });

    it('opens, but does not touch, what it can’t change safely (long)', async () => {
      const object = (name: string) =>
        JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { word: 'old' } });
      const files = [
        ['why-ansi', 'ansi.yaml', inCp949(`# 한글\n${configMap('why-ansi', 'old')}`)],
        ['why-json', 'object.json', Buffer.from(object('why-json'))],
        ['why-list', 'list.yaml', Buffer.from(`apiVersion: v1\nkind: List\nitems:\n- ${object('why-list')}\n`)],
      ] as const;
      for (const [name, fileName, bytes] of files) {
        const { fsPath } = write(`why/${fileName}`, bytes);
        await fix(name);
        assert.deepEqual(
          [shown(), await notice(), readFileSync(fsPath)],
          [fsPath, oldIn(name, `why/${fileName}`), bytes],
        );
      }
    });

    it('says so if it finds no file (long)', async () => {
      await fix('why-none');
      assert.deepEqual(notices, [
        'Only the live ConfigMap why-none was changed. If it came from a file, that file still has the old value.',
      ]);
    });
  });
});
