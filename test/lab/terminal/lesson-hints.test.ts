import { expect, it } from 'vitest';
import { decodeText, encodeText, inEnglish } from '../../../src/base/index.ts';
import { LessonHints } from '../../../src/lab/terminal/lesson-hints.ts';
import { Terminal } from '../../../src/linux/kernel/process/terminal.ts';
import { createSimulatedClock } from '../../../src/platform/simulated/clock.ts';

function startCommand() {
  const clock = createSimulatedClock(0);
  const shown: string[] = [];
  const write = async (chunk: Uint8Array) => {
    const [, dim] = decodeText(chunk).split('\x1b[2m');
    if (dim !== undefined) shown.push(dim.replace('\x1b[0m\r\n', ''));
  };
  const terminal = new Terminal({ clock, signalGroup: () => false } as never, { write });
  terminal.resize({ columns: 50, rows: 12 });
  const hints = new LessonHints(terminal, inEnglish, clock);
  hints.startCommand();
  const type = (keys: string) => {
    hints.noteKeys(keys);
    terminal.type(encodeText(keys));
  };
  return { clock, terminal, hints, shown, type };
}

it.each([
  ['output that just fits', 'a\n'.repeat(11), []],
  ['one line more', 'a\n'.repeat(12), [2]],
  ['a long line of wide characters', '한'.repeat(500), [10]],
  ['a progress bar', 'a\n\x1b[1A'.repeat(30), []],
  ['a full-screen program', `\x1b[?1049h${'a\n'.repeat(30)}\x1b[?1049l`, []],
  ['a cleared screen', `${'a\n'.repeat(30)}\x1b[H\x1b[2J`, []],
])('counts the lines above the top for %s', async (_, output, counts) => {
  const { terminal, hints, shown } = startCommand();
  await terminal.write(encodeText(output));
  hints.endCommand();
  expect(shown).toEqual(
    counts.map((count) => `↑ ${count} more ${count === 1 ? 'line' : 'lines'}: scroll up with the wheel`),
  );
});

it('mentions Ctrl-C once if nobody reads a line, and keeps the line', async () => {
  const { clock, terminal, shown, type } = startCommand();
  for (const line of ['ls\r', 'pwd\r']) {
    type(line);
    await clock.advance(5000);
  }
  expect(shown).toEqual(['A command still runs. To end it, press Ctrl-C. Then type your line again.']);
  expect(await terminal.read().chunk).toEqual(encodeText('ls\n'));
});

it.each(['reads', 'ends'])('says nothing about a typed line if the command %s', async (what) => {
  const { clock, terminal, hints, shown, type } = startCommand();
  type('one\rtw');
  if (what === 'ends') hints.endCommand();
  else void terminal.read().chunk.then(() => terminal.read());
  await clock.advance(5000);
  expect(shown).toEqual([]);
});
