import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import * as vscode from 'vscode';
import { platform } from '../../../platform/real/systems/index.ts';

/**
 * Opens a file in the system's program for its type. VS Code passes it on as a percent-encoded URL, in which Windows
 * does not decode UTF-8, such as a Korean user name. Explorer opens such a file by its path.
 */
export async function openSavedFile(uri: vscode.Uri, system: NodeJS.Platform = platform): Promise<void> {
  const needsExplorer = system === 'win32' && uri.scheme === 'file' && /\P{ASCII}/u.test(uri.fsPath);
  if (!needsExplorer) {
    await vscode.env.openExternal(uri);
    return;
  }
  const explorer = path.win32.join(process.env['SystemRoot'] ?? 'C:\\Windows', 'explorer.exe');
  // Explorer splits at commas outside quotes, and Node.js would quote only for a space. No path contains a quote.
  const child = spawn(explorer, [`"${uri.fsPath}"`], { windowsVerbatimArguments: true, stdio: 'ignore' });
  await once(child, 'spawn'); // its exit code does not tell whether the file has opened
}
