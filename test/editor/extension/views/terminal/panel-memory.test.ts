// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import { createPanelMemory } from '../../../../../src/editor/extension/views/terminal/panel-memory.ts';

const { window, listeners } = vi.hoisted(() => {
  const listeners = new Map<string, (terminal?: object) => void>();
  const listen = (name: string) => (listener: () => void) => {
    listeners.set(name, listener);
    return { dispose: () => listeners.delete(name) };
  };
  const window = {
    terminals: [] as object[],
    onDidOpenTerminal: listen('open'),
    onDidCloseTerminal: listen('close'),
    onDidChangeActiveTerminal: listen('active'),
    tabGroups: { onDidChangeTabs: listen('tabs') },
  };
  return { window, listeners };
});
vi.mock('vscode', () => ({ window, workspace: { isTrusted: true }, TerminalExitReason: { Shutdown: 'reload' } }));

it.each([
  [['ours'], 'reload', ['shell'], ['open lab', 'show ours', 'close shell']],
  [['ours'], 'reload', [], ['open lab']],
  [['ours'], 'reload', ['task'], ['open lab', 'show ours']],
  [['ours'], 'reload', ['used'], ['open lab', 'show ours']],
  [['ours', 'shell'], 'reload', ['shell'], ['open lab']],
  [['ours'], 'user', ['shell'], []],
])('%j, closed by the %s, then %j: %j', async (before, reason, after, expected) => {
  const done: string[] = [];
  const terminal = (name: string) => ({
    name,
    state: { isInteractedWith: name === 'used' },
    creationOptions: name === 'task' ? { name } : {},
    show: () => done.push(`show ${name}`),
    dispose: () => done.push(`close ${name}`),
  });
  const stored = new Map<string, unknown>();
  const memory = { get: stored.get.bind(stored), update: stored.set.bind(stored) };
  const start = () => createPanelMemory(memory as never, ({ name }) => (name === 'ours' ? 'lab' : undefined));
  start();
  window.terminals = before.map(terminal);
  listeners.get('open')?.();
  window.terminals = [];
  listeners.get('close')?.({ exitStatus: { reason } });
  listeners.get('active')?.();
  window.terminals = after.map(terminal);
  await start().restore(async (kind) => {
    done.push(`open ${kind}`);
    return terminal('ours') as never;
  });
  expect(done).toEqual(expected);
});
