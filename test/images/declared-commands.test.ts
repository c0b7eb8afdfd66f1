import { expect, it } from 'vitest';
import { programs } from '../../src/images/index.ts';
import { commandOf } from '../../src/linux/lib/index.ts';
import { problemsOfCommand } from '../linux/lib/command-problems.ts';

it('has no command that accepts a flag and ignores it without a reason', async () => {
  const problems = [];
  for (const [name, program] of programs) {
    const command = await commandOf(program);
    if (command !== undefined) problems.push(...(await problemsOfCommand(name, command)));
  }
  expect(problems).toEqual([]);
});
