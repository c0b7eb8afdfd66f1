// @module-tag mocks-vscode
import { beforeEach, expect, it, vi } from 'vitest';
import { createBytePipe, createDeferred, decodeText, encodeText } from '../../../../../src/base/index.ts';
import { RemoteEdits } from '../../../../../src/editor/extension/views/terminal/remote-edits.ts';
import { encodeRemoteEdit } from '../../../../../src/formats/messages/index.ts';
import { editInWindow } from '../../../../../src/nodes/containers/node-shell/edit-in-window.ts';
import { runWithStreams } from '../../../../../src/nodes/containers/run-command.ts';
import { createSimulatedLab, filesMount } from '../../../../nodes/containers/lab.ts';

const tabs = vi.hoisted((): { text: string; save(text: string): Promise<void>; close(): void }[] => []);
vi.mock('../../../../../src/editor/extension/ui/l10n.ts', () => ({ t: (text: string) => text }));
vi.mock('../../../../../src/editor/extension/views/terminal/remote-files.ts', () => ({
  openRemoteTab(_: string, content: Uint8Array, save: (content: Uint8Array) => Promise<void>) {
    const { promise, resolve } = createDeferred<void>();
    tabs.push({ text: decodeText(content), save: (text) => save(encodeText(text)), close: resolve });
    return { closed: promise, closeIfSaved: resolve };
  },
}));
beforeEach(() => void tabs.splice(0));

/** Runs nano on a terminal whose output arrives one character at a time. */
async function nano(path: string, hasWindow = true) {
  const lab = createSimulatedLab();
  const { id } = await lab.run({
    image: 'busybox',
    command: ['sleep', '1d'],
    mounts: [filesMount('/config', { a: '' })],
  });
  const { system } = lab.containerOf(id);
  system.files.writeFile('/f', encodeText('비밀\n'));
  const input = createBytePipe();
  const screen: string[] = [];
  const type = (text: string) => void input.writer.write(encodeText(text));
  const edits = new RemoteEdits({ type, show: (text) => screen.push(text), rescue() {} }, lab.clock);
  const write = async (chunk: Uint8Array) => {
    for (const character of decodeText(chunk)) hasWindow ? edits.receive(character) : screen.push(character);
  };
  const spec = { args: ['nano', path], environment: new Map(), workingFolder: '/' };
  const code = runWithStreams(system, editInWindow, spec, {
    stdin: input.reader,
    stdout: { write, end() {}, abort() {} },
    tty: true,
  });
  await lab.clock.advance(100);
  const save = (text: string) => Promise.all([tabs[0]?.save(text), lab.clock.advance(100)]);
  return { code, type, save, screen, edits, clock: lab.clock, files: system.files };
}

it('writes each save to the file, and ends with the tab', async () => {
  const { code, save, files } = await nano('/f');
  expect(tabs.map(({ text }) => text)).toEqual(['비밀\n']);
  for (const text of ['값\x03\r\n'.repeat(150_000), '']) {
    await save(text);
    expect(decodeText(files.readFile('/f')) === text).toBe(true);
  }
  tabs[0]?.close();
  expect(await code).toBe(0);
});

it('fails to save what the process may not write', async () => {
  await expect((await nano('/config/a')).save('x')).rejects.toThrow('Read-only file system');
});

it('warns once of a change on the node, and saves nothing after Ctrl-C', async () => {
  const { code, save, type, files } = await nano('/new');
  files.writeFile('/new', encodeText('theirs'));
  await expect(save('mine')).rejects.toThrow('has changed on the node');
  await save('mine');
  type('\x03');
  await code;
  await expect(save('late')).rejects.toThrow('has ended');
  expect(decodeText(files.readFile('/new'))).toBe('mine');
});

it.each([
  ['\x1b[0n', 10],
  ['', 6000],
])('names vi on another terminal, which answers %j', async (answer, waitMs) => {
  const { code, type, screen, clock } = await nano('/f', false);
  type(answer);
  await clock.advance(waitMs);
  expect(await code).toBe(1);
  expect(screen.join('')).toMatch(/^[^\x07]*hello[^\x07]*\x07[^\x07]*Here, use: vi \/f\r\n$/);
});

it('opens one tab for each Enter, whatever is printed', async () => {
  const { edits } = await nano('/f');
  edits.noteInput('\r');
  edits.receive((encodeRemoteEdit('hello') + encodeRemoteEdit('open')).repeat(5));
  expect(tabs).toHaveLength(2);
});
