import { expect, it } from 'vitest';
import { ShellCommands } from '../../../../../src/editor/extension/views/terminal/shell-commands.ts';

it('ends each command of a system shell once, with the line of its start', () => {
  const ends: string[] = [];
  const commands = new ShellCommands(
    (event) => event.type === 'ended' && ends.push(`${event.command}: ${event.exitCode}`),
  );
  const terminal = {};
  commands.start(terminal, 'bash');
  commands.start(terminal, 'k get pods');
  commands.end(terminal, 1, 'kubectl get pods');
  commands.end(terminal, undefined);
  expect(ends).toEqual(['bash: undefined', 'k get pods: 1']);
});
