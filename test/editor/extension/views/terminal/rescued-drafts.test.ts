// @module-tag mocks-vscode
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { createBytePipe, decodeText, encodeText } from '../../../../../src/base/index.ts';
import { RemoteEdits } from '../../../../../src/editor/extension/views/terminal/remote-edits.ts';
import {
  announceUnseenDrafts,
  rescueDraft,
} from '../../../../../src/editor/extension/views/terminal/rescued-drafts.ts';
import { draftBytesMax, encodeDraft, encodeRemoteEdit } from '../../../../../src/formats/messages/index.ts';
import { vi as viCommand } from '../../../../../src/linux/commands/vi/vi.ts';
import { runWithStreams } from '../../../../../src/nodes/containers/run-command.ts';
import { createSimulatedLab } from '../../../../nodes/containers/lab.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const warnings = vi.hoisted((): string[] => []);
vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));
vi.mock('../../../../../src/editor/extension/ui/notifications.ts', () => ({
  showWarning: async (text: string) => void warnings.push(text),
}));
beforeEach(() => void warnings.splice(0));

/** Types into vi in a container, whose terminal is a window's. */
async function typeIntoVi(text: string, ...batches: string[]) {
  const lab = createSimulatedLab();
  const { system } = lab.containerOf((await lab.run({ image: 'busybox', command: ['sleep', '1d'] })).id);
  system.files.writeFile('/a.yaml', encodeText(text));
  const input = createBytePipe();
  const traffic = { shown: '', bytes: 0 };
  const rescued: string[] = [];
  const edits = new RemoteEdits(
    {
      type() {},
      show: (shown) => (traffic.shown += shown),
      rescue: ({ content }) => rescued.push(decodeText(content)),
    },
    lab.clock,
  );
  const write = async (chunk: Uint8Array): Promise<void> => {
    traffic.bytes += chunk.length;
    edits.receive(decodeText(chunk));
  };
  const spec = { args: ['vi', 'a.yaml'], environment: new Map(), workingFolder: '/' };
  void runWithStreams(system, viCommand, spec, {
    stdin: input.reader,
    stdout: { write, end() {}, abort() {} },
    tty: true,
  });
  await lab.clock.advance(50);
  for (const keys of batches) {
    void input.writer.write(encodeText(keys));
    await lab.clock.advance(50);
  }
  const take = async (): Promise<string | undefined> => {
    await lab.clock.advance(5000);
    const draft = edits.takeDraft();
    return draft && `${draft.name}: ${decodeText(draft.content)}`;
  };
  return { take, input, traffic, edits, rescued };
}

describe('the window has vi’s text', () => {
  it.each([
    ['while it is typed', 'a\n', ['A', '한글'], 'a.yaml: a한글\n'],
    ['with the file’s line ends', 'a\r\n', ['ob'], 'a.yaml: a\r\nb\r\n'],
    ['if it was changed after a save', 'a\n', ['Ab\x1b', ':w\r', 'Ac'], 'a.yaml: abc\n'],
    ['not before a change', 'a\n', ['j'], undefined],
    ['not after an undo', 'a\n', ['Ab\x1b', 'u'], undefined],
    ['not after a save', 'a\n', ['Ab\x1b', ':w\r'], undefined],
    ['not after :wq', 'a\n', ['Ab\x1b', ':wq\r'], undefined],
    ['not after :q!', 'a\n', ['Ab\x1b', ':q!\r'], undefined],
    ['not after :e!', 'a\n', ['Ab\x1b', ':e!\r'], undefined],
  ])('%s', async (_, text, keys, wanted) => {
    const { take, traffic } = await typeIntoVi(text, ...keys);
    expect([await take(), await take()]).toEqual([wanted, undefined]);
    expect(traffic.shown).not.toContain('7717');
  });

  it('after its input has ended', async () => {
    const { take, input } = await typeIntoVi('a\n', 'Ab');
    input.writer.end();
    expect(await take()).toBe('a.yaml: ab\n');
  });

  it('up to the last key, without getting a long text for each key', async () => {
    const text = 'a long line\n'.repeat(10_000);
    const { take, traffic } = await typeIntoVi(text, ...'i0123456789');
    expect(await take()).toBe(`a.yaml: 0123456789${text}`);
    expect(traffic.bytes).toBeLessThan(4 * text.length);
  });
});

const nextVi = (text: string) => encodeRemoteEdit('begin') + encodeDraft('a.yaml', encodeText(text));

it('rescues a draft when the next vi of the same command begins, once for each Enter', async () => {
  const { edits, rescued, take } = await typeIntoVi('a\n', 'Ab');
  edits.receive(nextVi('second'));
  edits.noteInput('vi a.yaml\r');
  edits.receive(nextVi('third') + nextVi('flood') + nextVi('last'));
  expect([rescued, await take()]).toEqual([['ab\n', 'second'], 'a.yaml: last']);
});

it('takes no draft again that a container’s log repeats', async () => {
  const { edits, take } = await typeIntoVi('a\n', 'Ab');
  expect(await take()).toBe('a.yaml: ab\n');
  edits.receive(nextVi('ab\n'));
  expect(await take()).toBeUndefined();
});

it('holds a limited draft of a program that only pretends to be vi', async () => {
  const { edits } = await typeIntoVi('');
  edits.receive(encodeDraft('a', new Uint8Array(draftBytesMax + 1000)));
  expect(edits.takeDraft()?.content.length).toBeLessThanOrEqual(draftBytesMax);
});

it('saves each draft in a new file of its folder, and says where, also in the next window', async () => {
  const folder = path.join(temporaryFolder(), 'unsaved');
  const names = ['web.yaml', '/etc/web.yaml', '..\\..\\nul.', '', '설정 a\x1b.yml'];
  const files = ['1-web.yaml', '2-web.yaml', '1-.._.._nul', '1-unnamed', '1-설정_a_.yml'];
  const lines = names.map((name, index) => rescueDraft(folder, { name, content: encodeText(String(index)) }));
  expect(files.map((file) => readFileSync(path.join(folder, file), 'utf8'))).toEqual(['0', '1', '2', '3', '4']);
  expect(lines).toEqual(files.map((file) => `vi has ended with unsaved text. A copy is in ${path.join(folder, file)}`));
  expect(warnings.splice(0)).toEqual(lines);

  await announceUnseenDrafts(folder);
  expect(warnings.toSorted()).toEqual(lines.toSorted());
  expect(readdirSync(path.dirname(folder))).toEqual(['unsaved']);
});
