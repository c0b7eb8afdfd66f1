import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { root } from '../../../../scripts/root.ts';
import { terminalPlaceOf } from '../../../../src/editor/extension/lessons/lesson-workplace.ts';
import { createUserTerminal } from '../../../../src/editor/extension/terminal/user-terminal.ts';

vi.mock('vscode', () => {
  const listen = () => ({ dispose: () => undefined });
  return {
    ThemeIcon: class {},
    env: { shell: '/bin/sh' },
    l10n: { t: (text: string) => text },
    window: {
      createTerminal: () => ({ processId: new Promise(() => undefined), show: () => undefined, dispose: vi.fn() }),
      onDidStartTerminalShellExecution: listen,
      onDidEndTerminalShellExecution: listen,
      tabGroups: { onDidChangeTabs: listen },
    },
    workspace: { getConfiguration: () => new Map() },
  };
});

it('closes the terminal of a lesson with a repository only when another lesson is opened', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'drydock-terminal-'));
  const session = { kubeconfigPath: path.join(root, 'package.json'), credentials: { server: '' } };
  const cluster = { start: async () => session } as never;
  const context = { extensionPath: root, globalStorageUri: { fsPath: folder } };
  const terminals = createUserTerminal(context as never, cluster, {} as never);
  onTestFinished(() => {
    terminals.dispose();
    rmSync(folder, { recursive: true });
  });
  const library = { folderOf: async () => folder } as never;
  const lesson = { id: 'gitops', title: 'GitOps', namespace: 'gitops', repository: true } as never;
  const terminal = await terminals.open(await terminalPlaceOf({ cluster, library }, lesson));
  terminals.closeOtherLessons('gitops');
  expect(terminal.dispose).not.toHaveBeenCalled();
  terminals.closeOtherLessons('pods');
  expect(terminal.dispose).toHaveBeenCalled();
});
