import { expect, it } from 'vitest';
import { readTypedLine } from '../../src/formats/index.ts';

it.each([
  ['a&&b || c|d; e &\r\nf', [['a'], ['b'], ['c'], ['d'], ['e'], ['f']]],
  [`a "b; c" --d='e "f"' ""`, [['a', 'b; c', '--d=e "f"', '']]],
  ["a b#c # it's; d\ne", [['a', 'b#c'], ['e']]],
  ['a \\\n  b 2>&1 c &>log', [['a', 'b', 'c']]],
  ['& kubectl apply -f .\\a.yaml -f "C:\\내 앱\\"', [['kubectl', 'apply', '-f', '.\\a.yaml', '-f', 'C:\\내 앱\\']]],
  [
    'Kubectl.EXE logs curl.exe | tar.exe x',
    [
      ['kubectl', 'logs', 'curl.exe'],
      ['tar.exe', 'x'],
    ],
  ],
  ['a "b', [['a', 'b']]],
  ['a <<EOF\nb', [['a']]],
  [' ; ', []],
])('reads the words of %j', (line, commands) =>
  expect(readTypedLine(line).map(({ words }) => words)).toEqual(commands),
);

it('keeps here-documents and redirections apart from the words', () =>
  expect(readTypedLine("cat <<'EOF' | tee>a\nit's; b\nEOF\nls")).toEqual([
    { words: ['cat'], redirections: [], input: ["it's; b"], text: "cat << 'EOF'", operator: '|' },
    { words: ['tee'], redirections: ['a'], input: [], text: 'tee > a', operator: '\n' },
    { words: ['ls'], redirections: [], input: [], text: 'ls', operator: '' },
  ]));
