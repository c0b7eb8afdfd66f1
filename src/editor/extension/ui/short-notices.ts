import * as vscode from 'vscode';
import { type Disposable, withoutLinks } from '../../../base/index.ts';

const toldMs = 10_000;

/** Tells the user something that needs no answer. It stands in the status bar for a while. */
export function tell(text: string): void {
  tellUntilDisposed(text);
}

/** Like `tell`, for something that may stop being true. */
export const tellUntilDisposed = (text: string): Disposable => vscode.window.setStatusBarMessage(text, toldMs);

/** Shows in the status bar what is going on, until `work` has ended. */
export async function withProgress<T>(title: string, work: () => Promise<T>): Promise<T> {
  // A click on it shows the title as a notification.
  return vscode.window.withProgress({ location: vscode.ProgressLocation.Window, title: withoutLinks(title) }, work);
}

/** Like `withProgress`, in a notification with a button to cancel. `work` can add its state to the title. */
export async function withCancellableProgress<T>(
  title: string,
  work: (showState: (text: string) => void, token: vscode.CancellationToken) => Promise<T>,
): Promise<T> {
  const options = { location: vscode.ProgressLocation.Notification, title: withoutLinks(title), cancellable: true };
  return vscode.window.withProgress(options, (progress, token) =>
    work((text) => progress.report({ message: withoutLinks(text) }), token),
  );
}
