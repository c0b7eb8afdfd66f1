import { CommandError } from '../errors.ts';
import type { Command } from './command.ts';

/** The error for an unknown command. It suggests commands with similar names. Kubernetes: cobra's findSuggestions. */
export function unknownCommand(word: string, commands: readonly Command[]): CommandError {
  const near = commands
    .filter(
      ({ name, hidden, meantBy }) =>
        hidden !== true &&
        (distance(word, name) <= 2 || name.startsWith(word.toLowerCase()) || meantBy?.includes(word.toLowerCase())),
    )
    .map(({ name }) => `\t${name}\n`);
  const hint = near.length === 0 ? '' : `\n\nDid you mean this?\n${near.join('')}`;
  return new CommandError(`unknown command ${JSON.stringify(word)} for "kubectl"${hint}`);
}

/** How many letters must be added, removed or changed to turn a into b. Upper and lower case count as equal. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const isSame = a[i - 1]?.toLowerCase() === b[j - 1]?.toLowerCase();
      next.push(Math.min((row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1, (row[j - 1] ?? 0) + (isSame ? 0 : 1)));
    }
    row = next;
  }
  return row[b.length] ?? 0;
}
