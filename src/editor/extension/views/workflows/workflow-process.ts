import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { Readable } from 'node:stream';
import type * as vscode from 'vscode';
import type { WorkflowEvent } from '../../../../formats/messages/index.ts';
import { childEnvironment } from '../../runtime/cluster-process.ts';

/** Runs `drydock workflow run` to its end. Rejects with its words if it ends without a result. */
export async function runWorkflowProgram(
  { extensionPath, kubeconfigPath, file }: Readonly<Record<'extensionPath' | 'kubeconfigPath' | 'file', string>>,
  onEvent: (event: WorkflowEvent) => void,
  token: vscode.CancellationToken,
): Promise<void> {
  const args = [path.join(extensionPath, 'dist', 'cli.js'), 'workflow', 'run', '--json', file];
  const child = spawn(process.execPath, args, {
    cwd: path.dirname(file),
    env: { ...childEnvironment(), DRYDOCK_KUBECONFIG: kubeconfigPath },
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    windowsHide: true,
  });
  // It cancels the run when the channel closes. This also works on Windows, and if this process crashes.
  const cancelling = token.onCancellationRequested(() => child.connected && child.disconnect());
  const lines = createInterface(child.stdout as Readable).on('line', (line) => onEvent(JSON.parse(line)));
  const [errors] = await Promise.all([
    text(child.stderr as Readable),
    once(lines, 'close'),
    once(child, 'exit'),
  ]).finally(() => cancelling.dispose());
  if (errors !== '' && child.exitCode !== 0) throw new Error(errors.trim());
}
