import * as vscode from 'vscode';

/** The document of a file, if VS Code has it open. */
export const openDocumentOf = (uri: vscode.Uri): vscode.TextDocument | undefined =>
  vscode.workspace.textDocuments.find((document) => document.uri.toString() === uri.toString());
