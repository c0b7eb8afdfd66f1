// @module-tag mocks-vscode
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import type * as vscode from 'vscode';
import { encodeText } from '../../../../../src/base/index.ts';
import { openExec } from '../../../../../src/editor/extension/cluster/connection/exec-channel.ts';
import { openShell } from '../../../../../src/editor/extension/views/objects/pod-shell.ts';
import { createTerminal } from '../../../../../src/editor/extension/views/terminal/terminal-dock.ts';
import { encodeDraft } from '../../../../../src/formats/messages/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));
vi.mock('../../../../../src/editor/extension/cluster/connection/exec-channel.ts', () => ({ openExec: vi.fn() }));
vi.mock('../../../../../src/editor/extension/views/terminal/terminal-dock.ts', () => ({
  createTerminal: vi.fn(() => ({ show: () => undefined })),
}));

it.each([
  [137, /The pod or its container has ended/, []],
  [143, /The pod or its container has ended/, []],
  [undefined, /the cause/, []],
  [127, /^$/, [undefined]],
  [130, /^$/, [undefined]],
])('a shell that ends with %s gives VS Code no exit code to report', async (exitCode, text, expected) => {
  await openShell(
    {} as never,
    { pod: { metadata: { name: 'web', namespace: 'default' } }, container: 'web' } as never,
    '',
  );
  const options = vi.mocked(createTerminal).mock.lastCall?.[0];
  const { pty } = options as vscode.ExtensionTerminalOptions;
  await pty.open(undefined);
  const sink = vi.mocked(openExec).mock.lastCall?.[2];
  pty.handleInput?.('ls\r');
  const written: string[] = [];
  const closes: unknown[] = [];
  pty.onDidWrite((part) => written.push(part));
  pty.onDidClose?.((code) => closes.push(code));
  sink?.onClose('the cause', exitCode);
  expect(written.join('')).toMatch(text);
  expect(closes).toEqual(expected);
});

it('keeps the text that vi had not saved when its pod ends', async () => {
  const folder = temporaryFolder();
  await openShell({} as never, { pod: { metadata: { name: 'web' } }, container: 'web' } as never, folder);
  const options = vi.mocked(createTerminal).mock.lastCall?.[0];
  await (options as vscode.ExtensionTerminalOptions).pty.open(undefined);
  const sink = vi.mocked(openExec).mock.lastCall?.[2];
  sink?.onOutput(encodeText(encodeDraft('a.conf', encodeText('unsaved'))));
  sink?.onClose(undefined, 137);
  expect(readFileSync(path.join(folder, '1-a.conf'), 'utf8')).toBe('unsaved');
});
