import { defineBuiltin } from './define-builtin.ts';

export const getopts = defineBuiltin({
  summary: "Read a script's next option into NAME, and its value into OPTARG",
  usage: 'LETTERS NAME [ARGUMENT]...',
  syntax: 'operands',
  async run(shell, _flags, [spec = '', name = '', ...given]) {
    const words = given.length > 0 ? given : shell.positional;
    const index = Number(shell.get('OPTIND') ?? '1');
    const offset = Number(shell.get('_OPTOFFSET') ?? '1');
    const word = words[index - 1];
    if (word === undefined || !word.startsWith('-') || word === '-' || word === '--') {
      if (word === '--') shell.set('OPTIND', String(index + 1));
      shell.set(name, '?');
      return 1;
    }
    const letter = word[offset] as string;
    const isLast = offset + 1 >= word.length;
    const takesValue = letter !== ':' && spec.includes(`${letter}:`);
    shell.unset('OPTARG');
    shell.set('OPTIND', String(index + Number(isLast) + Number(takesValue)));
    shell.set('_OPTOFFSET', String(isLast || takesValue ? 1 : offset + 1));
    /** If `spec` begins with a colon, getopts prints nothing: the script reports the error itself. */
    const refuse = async (silentMark: string, message: string) => {
      shell.set(name, spec.startsWith(':') ? silentMark : '?');
      if (spec.startsWith(':')) shell.set('OPTARG', letter);
      else await shell.process.complain(message);
      return 0;
    };
    if (letter === ':' || !spec.includes(letter)) return refuse('?', `Illegal option -${letter}`);
    const value = isLast ? words[index] : word.slice(offset + 1);
    if (takesValue && value === undefined) return refuse(':', `No arg for -${letter} option`);
    shell.set(name, letter);
    if (takesValue) shell.set('OPTARG', value ?? '');
    return 0;
  },
});
