import * as vscode from 'vscode';
import type { WindowAction } from '../../../../formats/messages/index.ts';
import { resetAfterAsking } from '../../cluster/lab/reset-lab.ts';
import type { WindowLabs } from '../../cluster/lab/window-labs.ts';
import { saveFile } from './unsaved-documents.ts';
import { openLabPage } from '../../ui/open-lab-page.ts';

/** Does what a command in the lab's terminal has asked for. Resolves with false if the user declines. */
export async function performAction(cluster: WindowLabs, action: WindowAction): Promise<boolean> {
  switch (action.name) {
    case 'start':
    case 'stop':
      await cluster[action.name]();
      return true;
    case 'reset':
      return resetAfterAsking(cluster);
    case 'save':
      return saveFile(action.file);
    case 'graph':
      await vscode.commands.executeCommand('drydock.openGraph');
      return true;
    case 'browser':
      return openLabPage(`${action.scheme}://127.0.0.1:${action.port}`);
  }
}
