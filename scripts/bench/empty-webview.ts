import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

/** The text of the status bar item that opens the webview, and of the webview's tab. */
export const emptyWebviewTitle = 'Empty webview';

const manifest = {
  publisher: 'bench',
  name: 'empty',
  version: '1.0.0',
  engines: { vscode: '^1.100.0' },
  main: 'main.js',
  activationEvents: ['onStartupFinished'],
};
const main = `const { commands, window } = require('vscode');
exports.activate = () => {
  commands.registerCommand('bench.empty', () => {
    const panel = window.createWebviewPanel('bench.empty', '${emptyWebviewTitle}', 1, { enableScripts: true });
    panel.webview.html = '<h1 id="empty">Empty</h1>';
  });
  Object.assign(window.createStatusBarItem(), { text: '${emptyWebviewTitle}', command: 'bench.empty' }).show();
};`;

/** Adds an extension whose webview has one word and no script. Call it before a window opens. */
export function installEmptyWebview(extensionsFolder: string): void {
  const id = `${manifest.publisher}.${manifest.name}`;
  const folder = path.join(extensionsFolder, id);
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'package.json'), JSON.stringify(manifest));
  writeFileSync(path.join(folder, manifest.main), main);
  const list = path.join(extensionsFolder, 'extensions.json');
  const location = { scheme: 'file', path: pathToFileURL(folder).pathname };
  const entry = { identifier: { id }, version: manifest.version, location, relativeLocation: id };
  writeFileSync(list, JSON.stringify([...(JSON.parse(readFileSync(list, 'utf8')) as unknown[]), entry]));
}
