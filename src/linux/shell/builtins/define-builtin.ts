import { type Command, flag, type Flags, helpOf, parseCommandLine, UsageError } from '../../lib/command/index.ts';
import { warnOfFlag } from '../../lib/error-messages.ts';
import { printText } from '../../lib/output.ts';
import { ShellError } from '../errors.ts';
import type { Builtin, Shell } from '../shell.ts';

/** In dash and ash, a wrong option of these ends the shell. POSIX: 2.8.1 Consequences of Shell Errors. */
const specialBuiltins = /^(?:export|readonly|set|trap|unset)$/;

/** Makes a builtin of a command. As in bash, `--help` and a wrong command line end it with status 2. */
export function defineBuiltin<F extends Flags>(typed: Command<F, Shell>): Builtin {
  const command = { flagsFirst: true, ...typed } as Command<Flags, Shell>;
  const builtin: Builtin = async (shell, [name = '', ...args]) => {
    try {
      let { line } = parseCommandLine(command, args, shell);
      // In ash and dash, `exec --help` looks for a program of that name.
      if (line === 'help' && command.syntax === 'operands' && shell.flavor !== 'bash')
        line = args.map((value) => ({ option: undefined, spelling: '', value }));
      if (line === 'help') return await printText(shell.process, helpOf(name, command)).then(() => 2);
      const given = command.syntax === 'operands' ? leadingLetters(args) : line.map(({ spelling }) => spelling);
      const lacking = given.find((spelling) => shell.lacks(`${name} ${spelling}`));
      if (lacking !== undefined && specialBuiltins.test(name))
        throw new ShellError(`${name}: illegal option ${lacking}`);
      if (lacking !== undefined) throw new UsageError(`illegal option ${lacking}`);
      for (const spelling of flag.notSimulatedIn(line)) warnOfFlag(shell.process, `${name} ${spelling}`);
      return (await command.run(shell, flag.readFlags(command.flags ?? {}, line), flag.operands.read(line))) as number;
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      return shell.complain(
        `${name}: ${error.message.replace(/^unrecognized option: (.)$/, '-$1: invalid option')}`,
        2,
      );
    }
  };
  return Object.assign(builtin, { command });
}

/** The options in the first word, for a builtin that reads its own command line. */
function leadingLetters([first = '']: readonly string[]): readonly string[] {
  return /^-[a-zA-Z]+$/.test(first) ? [...first.slice(1)].map((letter) => `-${letter}`) : [];
}
