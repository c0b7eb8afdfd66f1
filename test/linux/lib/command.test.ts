import { describe, expect, it } from 'vitest';
import { defineSubcommand, flag, helpOf, parseCommandLine } from '../../../src/linux/lib/command/index.ts';
import { builtins } from '../../../src/linux/shell/index.ts';
import { problemsOfCommand } from './command-problems.ts';

const copy = defineSubcommand({
  summary: 'Copy files',
  usage: 'FILE...',
  flags: {
    mode: flag.lastOf({ force: flag.boolean('-f --force', 'Overwrite'), keep: flag.boolean('-n', 'Never overwrite') }),
    target: flag.text('-t --target DIR', 'Copy into DIR'),
    color: flag.text('--color [WHEN]', 'Use colours'),
    unbuffered: flag.noEffect('-u', 'nothing is buffered'),
  },
  run: (_process, { mode, target }) => (mode && target ? 0 : 1),
});
const tool = defineSubcommand({ summary: 'A tool', commands: { copy }, run: () => 1 });

function parse(text: string, root = copy) {
  const { command, line } = parseCommandLine(root, text.split(' '), undefined as never);
  return line === 'help'
    ? command.summary
    : { ...flag.readFlags(command.flags ?? {}, line), operands: flag.operands.read(line) };
}

describe('a command', () => {
  it.each([
    ['-fnu x --force', { mode: 'force', operands: ['x'] }],
    ['-fntd --color x', { mode: 'keep', target: 'd', color: '', operands: ['x'] }],
    ['-t --help --color=no - -- --help', { target: '--help', color: 'no', operands: ['-', '--help'] }],
    ['x --help --wrong', 'Copy files'],
  ])('parses %s', (line, expected) => expect(parse(line)).toEqual(expected));

  it.each([
    ['--force=no', "option '--force' doesn't allow an argument"],
    ['-ft', 'option requires an argument: t'],
    ['-fx --help', 'unrecognized option: x'],
  ])('refuses %s', (line, message) => expect(() => parse(line)).toThrow(message));

  it("does not take a flag's value for a subcommand", () => {
    expect(parse('-t copy copy x', tool)).toEqual({ target: 'copy', operands: ['x'] });
    expect([parse('--help', tool), parse('copy --help', tool)]).toEqual(['A tool', 'Copy files']);
  });

  it('has help made of its flags', () => {
    expect(helpOf('copy', copy)).toBe(`Usage: copy [OPTION]... FILE...
Copy files

Options:
  -f, --force       Overwrite
  -n                Never overwrite
  -t, --target DIR  Copy into DIR
  --color[=WHEN]    Use colours
  --help            Show this help

Accepted, with no effect in this lab: -u

This is the lab's own copy. The original may have more options.
`);
  });

  it('is reported if it does not read a flag', async () => {
    expect(await problemsOfCommand('tool', tool)).toEqual(['tool copy does not read color']);
  });
});

it('declares each builtin that has help in bash', async () => {
  const problems = [...builtins].map(([name, { command }]) => (command ? problemsOfCommand(name, command) : [name]));
  expect((await Promise.all(problems)).flat()).toEqual([':', 'true', 'false', 'echo', 'test', '[']);
});
