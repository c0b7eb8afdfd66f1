/**
 * The file that VS Code loads. It must be one CommonJS file, so it only imports the real entry, which is an ES module
 * with lazy chunks. scripts/site/bundles.ts leads `vscode` there to the global that is set here.
 */
import type * as vscode from 'vscode';
import { messageOf } from '../../base/index.ts';
import { pageCommandId } from './page/page-commands.ts';

type Entry = typeof import('./main.ts');

const api: typeof vscode = require('vscode');
let entry: Entry | undefined;

/** VS Code calls this when it first needs one of the tab's files. */
export async function activate(context: vscode.ExtensionContext): Promise<unknown> {
  Object.assign(globalThis, { drydockVsCode: api });
  try {
    const main = api.Uri.joinPath(context.extensionUri, '..', 'bundles', 'main.js');
    entry = (await import(main.toString())) as Entry;
    return await entry.activate(context);
  } catch (error) {
    await api.commands.executeCommand(pageCommandId('end'), 'failed', messageOf(error));
    throw error;
  }
}

/** VS Code calls this when it restarts its extensions. A closing tab does not wait for it. */
export const deactivate = async (): Promise<void> => entry?.deactivate();
