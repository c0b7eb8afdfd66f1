import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type LineDialect, scanLine } from '../../src/formats/shell/index.ts';

const textsOf = (line: string, dialect: LineDialect) => scanLine(line, dialect).map(({ text }) => text);

it.each([
  ['bash', ['a', '$(b; c)', '`d`', 'e\\ f', '2', '>', '(', 'g', ')', '# h']],
  ['flat', ['a', '$(', 'b', ';', 'c', ')', '`', 'd', '`', 'e\\ f', '2', '>', '(', 'g', ')', '# h']],
  ['portable', ['a', '$(b', ';', 'c)', '`d`', 'e\\', 'f', '2', '>', '(g)', '# h']],
] as const)('splits a line as %s', (dialect, texts) =>
  expect(textsOf('a $(b; c) `d` e\\ f 2> (g) # h', dialect)).toEqual(texts),
);

it('gives the commands of a substitution that is still open, also in quotes', () => {
  const inner = [{ text: 'b' }, { text: "'c d", start: 7, value: 'c d', openQuote: "'" }];
  expect(scanLine(`a "$(b 'c d`, 'bash')[1]).toMatchObject({ substitutions: [{ isClosed: false, tokens: inner }] });
});

it('ends a flat word at a no-break space, and at the stray sign of a password', () =>
  expect(textsOf('a\xa0p${w; b $(HOST) "c`"', 'flat')).toEqual(['a', 'p${w', ';', 'b', '$(HOST)', '"c`"']));

it('never fails, and each token stands in the line at its offset', async () => {
  const signs = ['a', '1', ' ', '\n', '\r', '\\', '"', "'", '`', '$', '$(', '${', '<<', ...'(){}[]<>&|;#:-'];
  const lines = fc.array(fc.constantFrom(...signs), { maxLength: 30 }).map((parts) => parts.join(''));
  const dialects = fc.constantFrom<LineDialect>('bash', 'flat', 'portable');
  await fc.assert(
    fc.property(lines, dialects, (line, dialect) =>
      scanLine(line, dialect).every(({ text, start }) => line.startsWith(text, start)),
    ),
    { numRuns: 3000 },
  );
});

it.each(['$(', '"${a:-', '<(', 'a""'])('reads %s more often than the shell allows', (sign) =>
  expect(textsOf(sign.repeat(11_000), 'bash')).toEqual([sign.repeat(11_000)]),
);
