import * as vscode from 'vscode';

/** Opens a page that the lab serves on localhost in the user's browser. Resolves with false if the user declines. */
export async function openLabPage(localUrl: string): Promise<boolean> {
  return vscode.env.openExternal(await vscode.env.asExternalUri(vscode.Uri.parse(localUrl)));
}
