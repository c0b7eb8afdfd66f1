import type { ClusterHostMessage } from '../../formats/messages/index.ts';

/** Tells the VS Code window that has started this program. Resolves when the message is sent. Never rejects. */
export function tellWindow(message: ClusterHostMessage): Promise<void> {
  return new Promise((resolve) => {
    if (process.send === undefined) resolve();
    else process.send(message, undefined, undefined, () => resolve()); // an error means that the window is closed
  });
}
