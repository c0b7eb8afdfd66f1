import * as vscode from 'vscode';
import { withoutLinks } from '../../../base/index.ts';

/*
 * All notifications go through this file. VS Code makes links of Markdown in them, also to commands, and a message may
 * quote a server or a file. So no message has links: offer a button instead.
 */

/** Resolves with the button that the user has clicked, or with undefined. */
type Notify = (message: string, ...buttons: string[]) => Thenable<string | undefined>;

/** The errors that the user has not closed, and that were not hidden. */
const errorToasts = new Set<unknown>();

export const showError: Notify = (message, ...buttons) => {
  const closed = Promise.resolve(vscode.window.showErrorMessage(withoutLinks(message), ...buttons));
  errorToasts.add(closed);
  return closed.finally(() => errorToasts.delete(closed));
};

/**
 * Call this when the user has moved on from our errors, which cover the terminal. VS Code can only hide all toasts at
 * once. They stay in its list of notifications.
 */
export function hideErrorToasts(): void {
  if (errorToasts.size > 0) void vscode.commands.executeCommand('notifications.hideToasts');
  errorToasts.clear();
}

export const showWarning: Notify = (message, ...buttons) =>
  vscode.window.showWarningMessage(withoutLinks(message), ...buttons);

export const showInformation: Notify = (message, ...buttons) =>
  vscode.window.showInformationMessage(withoutLinks(message), ...buttons);
