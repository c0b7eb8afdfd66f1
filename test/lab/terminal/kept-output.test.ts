import { expect, it } from 'vitest';
import { encodeText } from '../../../src/base/index.ts';
import { RecentCommands } from '../../../src/lab/cluster/recent-commands.ts';
import { KeptOutput } from '../../../src/lab/terminal/recent-commands/kept-output.ts';

function keep(text: string, chunkBytes = 7): string {
  const output = new KeptOutput();
  const bytes = encodeText(text);
  for (let at = 0; at < bytes.length; at += chunkBytes) output.add(bytes.subarray(at, at + chunkBytes));
  return output.text();
}

it.each([
  ['colours', '\x1b[1;31m오류\x1b[0m\tx\r\n', '오류\tx'],
  ['a redrawn line', '10%\r50%\r\x1b[Kdone\n', 'done'],
  ['redrawn rows', 'a 1\nb 1\n\x1b[2A\x1b[0Ga 2\nb 2\n', 'a 2\nb 2'],
  ['a file on its way to an editor', 'a\x1b]7777;c2VjcmV0\x07b\x1b]0;title\x1b\\c', 'abc'],
  ['the screen of vi', '$ vi\n\x1b[?1049hsecret\x1b[?1049l$ exit', '$ vi\n$ exit'],
])('turns %s into plain text', (_name, output, plain) => {
  expect(keep(output)).toBe(plain);
});

it.each([100, 5000, 1_000_000])('keeps whole lines of the start and the end, from chunks of %i bytes', (chunkBytes) => {
  const lines = Array.from({ length: 20_000 }, (_, index) => `line ${index}`);
  const [start = '', end = ''] = keep(lines.join('\n'), chunkBytes).split('\n[…]\n');
  expect(start).toBe(lines.slice(0, 178).join('\n'));
  expect(end).toBe(lines.slice(-227).join('\n'));
});

it('keeps no rest of a key whose first line was cut', () => {
  const key = `-----BEGIN KEY-----\n${`${'A'.repeat(64)}\n`.repeat(50)}AB==\n-----END KEY-----`;
  expect(keep(`${'text\n'.repeat(400)}${key}`).split('[…]\n')[1]).toBe('-----END KEY-----');
});

it('keeps 30 commands, and a running one until its terminal falls silent', () => {
  let nowMs = 0;
  const commands = new RecentCommands({ elapsedMs: () => nowMs });
  for (let index = 0; index < 40; index++) {
    const recent = { command: `${index}`, exitCode: index === 0 ? undefined : 0, output: '', endedAtMs: index };
    commands.update({ id: `${index}`, recent });
  }
  expect(commands.list().map(({ command }) => Number(command))).toEqual([
    0,
    ...Array.from({ length: 29 }, (_, index) => index + 11),
  ]);
  expect(commands.list()[0]?.exitCode).toBeUndefined();
  nowMs = 31_000;
  expect(commands.list()[0]?.exitCode).toBe(129);
});
