import { fail } from './errors.ts';
import { control, isCancel, isSpecialKey, keys, pastedText } from './keys.ts';
import { wordStartBefore } from './motions/words.ts';
import type { ViState } from './state.ts';
import { nextColumn, previousColumn } from './text/characters.ts';

const lineLengthMax = 4096;
const historyMax = 50;

/** Reads a line after `:`, `/` or `?`. Throws ViError if the user cancels. */
export async function readPrompt(vi: ViState, sign: string, initial = ''): Promise<string> {
  const history = sign === ':' ? vi.history.commands : vi.history.searches;
  let recalled = history.length;
  let [before, after] = [initial, ''];
  try {
    while (true) {
      vi.prompt = { before: sign + before, after };
      const key = await vi.input.next();
      if (key === keys.enter || key === '\n') break;
      if (isCancel(key) || (key === keys.backspace && before + after === '')) fail();
      if (key === keys.up || key === keys.down) {
        recalled = Math.max(0, Math.min(history.length, recalled + (key === keys.up ? -1 : 1)));
        [before, after] = [history[recalled] ?? '', ''];
      } else [before, after] = await editLine(vi, key, before, after);
      // The rest of a long line is still read, so that it does not run as commands.
      before = before.slice(0, lineLengthMax + 1 - after.length);
    }
  } finally {
    vi.prompt = undefined;
  }
  const line = before + after;
  if (line.length > lineLengthMax) fail("The command is too long for this lab's vi");
  if (line !== '' && history.push(line) > historyMax) history.shift();
  return line;
}

async function editLine(vi: ViState, key: string, before: string, after: string): Promise<[string, string]> {
  const line = before + after;
  const splitAt = (column: number): [string, string] => [line.slice(0, column), line.slice(column)];
  switch (key) {
    case keys.left:
      return splitAt(previousColumn(line, before.length));
    case keys.right:
      return splitAt(nextColumn(line, before.length));
    case keys.home:
      return splitAt(0);
    case keys.end:
      return splitAt(line.length);
    case keys.backspace:
      return [before.slice(0, previousColumn(before, before.length)), after];
    case keys.delete:
      return [before, after.slice(nextColumn(after, 0))];
    case control('w'):
      return [before.slice(0, wordStartBefore(before, before.length)), after];
    case control('u'):
      return ['', after];
    case control('v'):
      return [before + (await vi.input.next()).replaceAll('\n', '\r'), after];
    case control('r'):
      return [before + vi.registers.read(await vi.input.character()).text.replaceAll('\n', '\r'), after];
    default:
      return [
        before + (pastedText(key)?.replace(/\n$/, '').replaceAll('\n', ' ') ?? (isSpecialKey(key) ? '' : key)),
        after,
      ];
  }
}
