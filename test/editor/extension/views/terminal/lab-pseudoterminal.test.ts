// @module-tag mocks-vscode
import xterm from '@xterm/headless';
import { expect, it, type Mock, vi } from 'vitest';
import type { ShellProcessOptions } from '../../../../../src/editor/extension/runtime/shell-process.ts';
import { LabPseudoterminal } from '../../../../../src/editor/extension/views/terminal/lab-pseudoterminal.ts';

const shells: (ShellProcessOptions & { send: Mock })[] = [];
vi.mock('vscode', async () => ({
  EventEmitter: (await import('../../../../../src/base/index.ts')).Emitter,
  workspace: {},
}));

const placeOf = (id: string) => ({ lesson: { id, folder: id }, workspaceFolders: [], kubeconfig: '' });
const window = {
  startShell(options: ShellProcessOptions) {
    const shell = { ...options, send: vi.fn(), stop: vi.fn() };
    shells.push(shell);
    return shell;
  },
  settings: () => ({}),
  unsavedFiles: () => [],
  t: () => '',
  onResize: vi.fn(),
  createRemoteEdits: () => ({ end: vi.fn(), takeDraft: vi.fn(), receive: vi.fn() }),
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

const command = 'ssh node-1';

it.each<[string, (pty: LabPseudoterminal, shell: ShellProcessOptions) => void]>([
  ['waits for a new lab', (pty) => pty.suspend()],
  ['enters another lesson', (pty) => pty.enter(placeOf('second'), true)],
  ['loses its node', (_, shell) => shell.onEvent({ type: 'ended', command, exitCode: 255 })],
  ['crashes', (_, shell) => shell.onEnd({ exitCode: undefined, reason: 'SIGKILL', errors: '' })],
  ['is closed', (pty) => pty.close()],
])('a terminal that %s rescues the text in vi', (how, end) => {
  const draft = { name: 'a', content: new Uint8Array(1) };
  const rescueDraft = vi.fn(() => 'A copy is in 1-a');
  const edits = { end() {}, takeDraft: vi.fn().mockReturnValueOnce(draft) };
  const parts = { rescueDraft, createRemoteEdits: () => edits, onCommand() {}, log: { error() {} } };
  const pty = new LabPseudoterminal({ ...window, ...parts } as never, placeOf('first'));
  let written = '';
  pty.onDidWrite((text) => (written += text));
  pty.open(undefined);
  const shell = shells.at(-1) ?? expect.fail();
  shell.onEvent({ type: 'started', command });

  end(pty, shell);
  pty.revive();

  expect(rescueDraft.mock.calls).toEqual([[draft]]);
  expect(written.split('\x1b[2J').at(-1)?.includes('A copy is in 1-a')).toBe(how !== 'is closed');
});

it('says again how to get back when it has cleared the screen for another lesson', () => {
  const pty = new LabPseudoterminal(
    { ...window, settings: () => ({ wayBack: 'Close it.' }) } as never,
    placeOf('first'),
  );
  pty.open(undefined);
  shells.at(-1)?.onEvent({ type: 'output', text: 'Close it.' });
  pty.enter(placeOf('second'), true);
  expect(shells.at(-1)?.send.mock.calls.slice(-2).flat()).toEqual([
    { type: 'offer', text: 'Close it.' },
    { type: 'enter', place: placeOf('second') },
  ]);
});

it('leaves the way back to the greeting of a shell that has not printed yet', () => {
  const pty = new LabPseudoterminal(
    { ...window, settings: () => ({ wayBack: 'Close it.' }) } as never,
    placeOf('first'),
  );
  pty.open(undefined);
  shells.at(-1)?.onEvent({ type: 'output', text: 'Close it.' });
  pty.suspend();
  pty.revive();
  pty.enter(placeOf('second'), true);
  expect(shells.at(-1)?.send.mock.calls.map(([{ type }]) => type)).toEqual(['start', 'unsaved', 'enter']);
});

it('uses the shell that was started ahead in the next lab, and says when it is back in the user’s lab', () => {
  const settings = vi.fn().mockReturnValue({ labFolder: 'first', wayBack: 'Close it.' });
  const pty = new LabPseudoterminal({ ...window, settings, t: String } as never, placeOf('first'));
  let written = '';
  pty.onDidWrite((text) => (written += text));
  pty.open(undefined);
  pty.setSpareWanted(true);
  const spare = shells.at(-1);

  settings.mockReturnValue({ labFolder: 'second', wayBack: 'Close it.' });
  pty.enter(placeOf('second'), true);
  expect(spare?.send.mock.calls.slice(0, 2).flat()).toMatchObject([{ type: 'warmUp' }, { type: 'start' }]);
  expect(written).not.toContain('You are back');

  settings.mockReturnValue({ labFolder: 'own' });
  pty.enter({ workspaceFolders: [], kubeconfig: '' }, true);
  expect(written).toContain('You are back in your own lab');
});

it('a shell gets a lesson’s task once, and the sign of another window’s exam before its next command', () => {
  let hidden: readonly string[] = [];
  const offers = { hiddenNamespaces: () => hidden, lessonTask: () => '{}' };
  const createRemoteEdits = () => ({ noteInput: vi.fn() });
  const pty = new LabPseudoterminal({ ...window, offers, createRemoteEdits } as never, placeOf('first'));
  pty.open(undefined);
  hidden = ['*', '*exam'];
  pty.handleInput('\r');

  const { send } = shells.at(-1) as unknown as { readonly send: ReturnType<typeof vi.fn> };
  expect(send.mock.calls.flat().slice(2)).toEqual([
    { type: 'lessonTask', json: '{}' },
    { type: 'hidden', namespaces: hidden },
    { type: 'keys', text: '\r' },
  ]);
});

it('reports how far a long output begins above the screen, until the user types', () => {
  const onOverflow = vi.fn();
  const parts = { onOverflow, createRemoteEdits: () => ({ noteInput() {} }) };
  const pty = new LabPseudoterminal({ ...window, ...parts } as never, placeOf('first'));
  pty.open({ columns: 80, rows: 10 });

  shells.at(-1)?.onEvent({ type: 'printed', rows: 16 });
  pty.handleInput('');
  pty.setDimensions({ columns: 80, rows: 12 });
  pty.handleInput('k');
  pty.setDimensions({ columns: 80, rows: 10 });

  expect(onOverflow.mock.calls.map(([, rows]) => rows)).toEqual([6, 4, 0]);
});
