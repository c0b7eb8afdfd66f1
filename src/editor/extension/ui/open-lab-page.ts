import * as vscode from 'vscode';

/**
 * Opens a page that the lab serves on localhost in the user's browser. Resolves with false if the user declines.
 * In a remote window and on the site, VS Code itself maps the address to one that the browser reaches.
 */
export async function openLabPage(localUrl: string): Promise<boolean> {
  return vscode.env.openExternal(vscode.Uri.parse(localUrl));
}
