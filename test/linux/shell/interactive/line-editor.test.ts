import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeText } from '../../../../src/base/index.ts';
import { commandLengthMax } from '../../../../src/linux/shell/line-editor.ts';
import { createComputer, keys, openTerminal, pasted } from './terminal-user.ts';

const { up, down, left, right, home, end, backspace, ctrlC, ctrlD } = keys;
const refusal = 'The input is longer than 1048576 characters, so it was thrown away. Put it in a file.';

describe('the keys of the line editor', () => {
  it.each([
    ['Ctrl-A, Ctrl-F and Ctrl-D', `abc${home}\x06${ctrlD}`, 'a‸c'],
    ['Ctrl-B and Delete', 'abc\x02\x02\x1b[3~', 'a‸c'],
    ['Alt-B and Ctrl-Left', 'get pod/web-1\x1bb\x1b[1;5D', 'get pod/‸web-1'],
    ['Alt-F and Ctrl-Right', `안녕 세상 x${home}\x1bf\x1b[1;5C`, '안녕 세상‸ x'],
    ['Ctrl-W', 'get pod/web-1 \x17', 'get ‸'],
    ['Alt-Backspace', 'get pod/web\x1b\x7f', 'get pod/‸'],
    ['Alt-D', `get pods${home}\x1bd`, '‸ pods'],
    ['Ctrl-K and Ctrl-Y', `one two\x1bb\x0b${home}\x19`, 'two‸one'],
    ['two cuts and Ctrl-Y', 'a b c\x17\x17\x19\x19', 'a b cb c‸'],
    ['Ctrl-U', `abc${left}\x15`, '‸c'],
    ['Ctrl-T', 'gte\x14', 'get‸'],
    ['Alt-U', `pod x${home}\x1bu`, 'POD‸ x'],
    ['undo', 'one two\x17\x17\x1f', 'one ‸'],
    ['Ctrl-V', 'a\x16\x1b[Ab', 'a^[[Ab‸'],
    ['keys without a meaning', 'a\x1b[15~\x1b[1;2P\x1a\x1cb', 'ab‸'],
    ['wide letters', `한글${left}${backspace}😀`, '😀‸글'],
    ['a combining mark', `ae\u0301b${left}${left}x${right}${backspace}`, 'ax‸b'],
    ['decomposed Korean', `${'한글'.normalize('NFD')}${backspace}!`, `${'한'.normalize('NFD')}!‸`],
  ])('knows %s, also if each byte comes alone', async (_, typed, shown) => {
    const user = await openTerminal();
    expect(await user.type(typed)).toEqual([`$ ${shown}`]);
    await user.type(ctrlC, '\x0c');
    expect(await user.type(...[...encodeText(typed)].map((byte) => Uint8Array.of(byte)))).toEqual([`$ ${shown}`]);
  });

  it('does not take a key long after Escape as Alt', async () => {
    const user = await openTerminal();
    await user.type('a\x1b');
    await user.wait(600);
    expect(await user.type('b')).toEqual(['$ ab‸']);
  });
});

describe('a draft that wraps', () => {
  it('moves a wide letter at the edge to the next row, and back', async () => {
    const user = await openTerminal({ columns: 10 });
    expect(await user.type('echo ab', '한', '글')).toEqual(['$ echo ab', '한글‸']);
    expect(await user.type(left, left, backspace)).toEqual(['$ echo a‸한', '글']);
    expect(await user.type('\r')).toEqual(['$ echo a한', '글', 'a한글', '$ ‸']);
  });

  it('leaves no empty row after a command that fills its row', async () => {
    const user = await openTerminal({ columns: 10 });
    expect(await user.type('echo abc')).toEqual(['$ echo abc', '‸']);
    expect(await user.type('\r')).toEqual(['$ echo abc', 'abc', '$ ‸']);
  });

  it('looks after any edits as if it were drawn anew', async () => {
    const pieces = ['a', 'bcd ', '한', '글자', 'e\u0301', pasted('\t'), '\x1b\r', left, right, up, down, home, end];
    const edits = fc.array(fc.constantFrom(...pieces, backspace, '\x17', '\x0b', '\x19'), { size: 'medium' });
    const user = await openTerminal({ columns: 11, rows: 60, profile: String.raw`PS1='\[\e[1m\]집\[\e[0m\] '` });
    const property = fc.property(edits, async (typed) => {
      await user.type(`${ctrlC}x\x17\x0c`);
      user.emulator.clear();
      expect(await user.type(...typed)).toEqual(await user.type('\x0c'));
    });
    await fc.assert(property, { numRuns: 15, seed: 1 });
  });

  it('is drawn anew after a resize, and keeps the output above it', async () => {
    const user = await openTerminal({ columns: 20 });
    await user.type('echo out\r', `echo 123456789 123456789 abc${left}`);
    expect(await user.resize(12)).toEqual(['$ echo out', 'out', '$ echo 12345', '6789 1234567', '89 ab‸c']);
    expect(await user.resize(40)).toEqual(['$ echo out', 'out', '$ echo 123456789 123456789 ab‸c']);
    await user.type(end, '\x1b\rnext');
    const rows = ['$ echo 12345', '6789 1234567', '89 abc', 'next‸'];
    expect(await user.resize(12)).toEqual(['$ echo out', 'out', ...rows]);
  });

  it('is drawn anew if VS Code has cut it at a width that it never reports', async () => {
    const user = await openTerminal({ profile: "PS1='[lesson lab] rollout $ '" });
    await user.type('echo out\r', `ls -l${left}`);
    user.emulator.resize(12, 10);
    expect((await user.resize(40)).slice(-2)).toEqual(['out', '[lesson lab] rollout $ ls -‸l']);
  });

  it('keeps the output above it also in a terminal that wraps it anew by itself', async () => {
    const user = await openTerminal({ columns: 12, reflowsCursorLine: true });
    await user.type('echo out\r', 'echo 123456789 123456789 abc');
    expect((await user.resize(40)).slice(0, 2)).toEqual(['$ echo out', 'out']);
    expect(user.screen().at(-1)).toBe('$ echo 123456789 123456789 abc‸');
  });

  it('scrolls if it is taller than the screen, and is shown whole when it runs', async () => {
    const user = await openTerminal({ rows: 4 });
    expect(await user.type(pasted(': 1\n: 2\n: 3\n: 4\n: 5\n: 6'))).toEqual([': 4', ': 5', ': 6‸']);
    expect(await user.type(up, up, up, up, up, '0')).toEqual(['$ : 10‸', ': 2', ': 3']);
    expect(await user.type('\r')).toEqual(['$ : 10', ': 2', ': 3', ': 4', ': 5', ': 6', '$ ‸']);
  });
});

describe('a paste', () => {
  const script = 'cat > f <<E\r\n\t한 $((1+1))\r\nE\r\nalias say=echo\r\nsay a \\\r\n b\r\n';

  it('in brackets waits for Enter, and is one command', async () => {
    const user = await openTerminal();
    expect(user.emulator.modes.bracketedPasteMode).toBe(true);
    const rows = ['$ cat > f <<E', '        한 $((1+1))', 'E', 'alias say=echo', 'say a \\', ' b'];
    expect(await user.type(pasted(script))).toEqual([...rows, '‸']);
    expect(await user.type('\r')).toEqual([...rows, 'a b', '$ ‸']);
    expect([user.read('/tmp/f'), user.events.length]).toEqual(['\t한 2\n', 4]);
  });

  it('without brackets runs line by line, and gives a program its input', async () => {
    const user = await openTerminal({ rows: 20 });
    expect(await user.type(`${script}read x\rword\recho $x\r`)).toEqual([
      ...['$ cat > f <<E', '>       한 $((1+1))', '> E', '$ alias say=echo', '$ say a \\', '>  b', 'a b'],
      ...['$ read x', 'word', '$ echo $x', 'word', '$ ‸'],
    ]);
    expect(user.read('/tmp/f')).toBe('\t한 2\n');
  });

  it('cannot send keys or commands to the terminal', async () => {
    const user = await openTerminal();
    expect(await user.type(pasted('a\x1b[2J\x03\x15b'))).toEqual(['$ a[2Jb‸']);
  });

  it('whose end was lost ends with Ctrl-C', async () => {
    const user = await openTerminal();
    expect(await user.type('\x1b[200~abc', ctrlC, 'x')).toEqual(['$ ^C', '$ x‸']);
  });

  it.each([pasted, String])('of 3,000 lines arrives whole', async (wrap) => {
    const user = await openTerminal();
    const body = '  key: a value of some length\n'.repeat(3000);
    await user.type(`${wrap(`cat > f <<E\n${body}E`)}\r`);
    await user.wait(5000);
    expect(user.read('/tmp/f') === body).toBe(true);
  });

  it.each([pasted, String])('past the limit is refused, and none of it runs', async (wrap) => {
    const user = await openTerminal({ columns: 100 });
    await user.type(wrap(`: ${'x'.repeat(commandLengthMax)}\necho ran\n`));
    await user.wait(1000);
    expect(user.screen().slice(-2)).toEqual([refusal, '$ ‸']);
    expect(user.events.filter((event) => event !== 'prompt')).toEqual([]);
  });
});

describe('the prompt', () => {
  it('has colours, several lines, and substitutions, but does not run the name of a folder', async () => {
    const profile = String.raw`mkdir '$(id)'; cd '$(id)'; PS1='\[\e]0;title\a\e[32m\]\W\[\033[0m\] $(echo ns)\n> '`;
    const user = await openTerminal({ profile });
    expect(await user.type('false\r', `ab${home}x`)).toEqual(['$(id) ns', '> false', '$(id) ns', '> x‸ab']);
    expect(user.emulator.buffer.active.getLine(0)?.getCell(0)?.getFgColor()).toBe(2);
    expect(user.shell.status).toBe(1);
  });

  it('starts a new row after output that lacks a line break', async () => {
    const user = await openTerminal();
    expect(await user.type('printf abc\r', "printf '50%%\\r'\r")).toEqual([
      ...['$ printf abc', 'abc', "$ printf '50%%\\r'", '50%', '$ ‸'],
    ]);
  });

  it('follows such output in a container, and keeps it', async () => {
    const user = await openTerminal({ columns: 14 }, await createComputer('container'));
    expect(await user.type('printf abc\r', '0123456789', home, 'x')).toEqual(['$ printf abc', 'abc$ x‸01234567', '89']);
    expect(user.emulator.modes.bracketedPasteMode).toBe(false);
  });

  it('comes back with the next key after a background job has written over it', async () => {
    const user = await openTerminal();
    await user.type('(sleep 1; echo hello) &\r', 'ab');
    await user.wait(1000);
    expect((await user.type('c')).slice(2)).toEqual(['$ abhello', '$ abc‸']);
  });
});
