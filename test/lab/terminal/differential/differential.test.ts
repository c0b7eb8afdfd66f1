import { expect, it } from 'vitest';
import { find } from '../../../../src/linux/commands/find.ts';
import { commandOf } from '../../../../src/linux/lib/index.ts';
import { compareWithBash, missingOriginals, writingCommands } from './compare.ts';
import { findActions, findOperators, findOptions, findTests } from './file-commands.ts';
import { drawableFlags } from './generator.ts';

it('has values for every flag that takes one', () => {
  const lacking = writingCommands.flatMap(({ name, generator, flags }) =>
    drawableFlags(generator, flags)
      .filter((flag) => flag.value !== 'none' && !generator.values?.[flag.name]?.length)
      .map((flag) => `${name} ${flag.spellings[0]}`),
  );
  expect(lacking).toEqual([]);
});

it('draws every word that the help of find names', async () => {
  const named = (await commandOf(find))?.details?.match(/(?<= )(?:-\w+|!)/g);
  const drawn = [...Object.keys({ ...findOptions, ...findTests, ...findActions }), ...findOperators];
  expect(new Set(named)).toEqual(new Set(drawn));
});

it('leaves the same files and exit code as bash, for 200 random lines', { timeout: 600_000 }, async ({ skip }) => {
  const reason = missingOriginals();
  skip(reason !== undefined, reason);
  const { differences, counts } = await compareWithBash(200);
  expect(differences).toEqual([]);
  // Lines that fail in both shells prove little.
  if (process.env.COMMANDS === undefined)
    expect(counts['same success']).toBeGreaterThan((counts['same failure'] ?? 0) / 2);
});
