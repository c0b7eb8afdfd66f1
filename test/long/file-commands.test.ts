// SEEDS sets the number of lines, FIRST_SEED the first one, and COMMANDS=tar,sed their commands.
import { expect, it } from 'vitest';
import { compareWithBash, missingOriginals } from '../lab/terminal/differential/compare.ts';
import { firstSeedOf, shareOf } from './sample.ts';

it("the lab's terminal leaves the same files and exit code as bash, for many random lines", async ({ skip }) => {
  const reason = missingOriginals();
  skip(reason !== undefined, reason);
  const { differences, counts } = await compareWithBash(shareOf(20_000), firstSeedOf(20_000));
  console.log(counts);
  expect(differences).toEqual([]);
});
