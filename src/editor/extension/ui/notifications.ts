import * as vscode from 'vscode';
import { withoutLinks } from '../../../base/index.ts';

/*
 * All notifications go through this file. VS Code makes links of Markdown in them, also to commands, and a message may
 * quote a server or a file. So no message has links: offer a button instead.
 */

/** Resolves with the button that the user has clicked, or with undefined. */
type Notify = (message: string, ...buttons: string[]) => Thenable<string | undefined>;

export const showError: Notify = (message, ...buttons) =>
  vscode.window.showErrorMessage(withoutLinks(message), ...buttons);

export const showWarning: Notify = (message, ...buttons) =>
  vscode.window.showWarningMessage(withoutLinks(message), ...buttons);

export const showInformation: Notify = (message, ...buttons) =>
  vscode.window.showInformationMessage(withoutLinks(message), ...buttons);
