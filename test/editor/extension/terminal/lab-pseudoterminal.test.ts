// @module-tag mocks-vscode
import xterm from '@xterm/headless';
import { expect, it, vi } from 'vitest';
import { LabPseudoterminal } from '../../../../src/editor/extension/terminal/lab-pseudoterminal.ts';

vi.mock('vscode', async () => ({
  EventEmitter: (await import('../../../../src/base/index.ts')).Emitter,
  workspace: {},
}));
vi.mock('../../../../src/editor/extension/terminal/shell-process.ts', () => ({
  startShellProcess: () => ({ send: vi.fn(), stop: vi.fn() }),
}));

const placeOf = (id: string) => ({ lesson: { id, folder: id }, workspaceFolders: [], kubeconfig: '' });
const window = {
  settings: () => ({}),
  unsavedFiles: () => [],
  t: () => '',
  onResize: vi.fn(),
  createRemoteEdits: () => ({ end: vi.fn() }),
};

it.each([
  ['enters another lesson', (pty: LabPseudoterminal) => pty.enter(placeOf('second'), true)],
  ['waits for a lab', (pty: LabPseudoterminal) => pty.suspend()],
])('old output goes to the scrollback when a terminal that has just grown %s', async (_, leave) => {
  const screen = new xterm.Terminal({ rows: 19, allowProposedApi: true, scrollOnEraseInDisplay: true });
  const pty = new LabPseudoterminal(window as never, placeOf('first'));
  pty.onDidWrite((text) => screen.write(text));
  pty.open({ columns: 80, rows: 10 }); // VS Code has not told the new size yet
  const output = Array.from({ length: 30 }, (_, at) => `line ${at}`);
  screen.write(output.join('\r\n'));

  leave(pty);
  await new Promise<void>((resolve) => screen.write('', resolve));

  const { active } = screen.buffer;
  const lines = Array.from({ length: active.length }, (_, at) => active.getLine(at)?.translateToString(true));
  expect(lines.slice(active.baseY).filter(Boolean)).toEqual([]);
  expect(lines.filter(Boolean)).toEqual(output);
});
