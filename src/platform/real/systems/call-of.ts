/** The first two arguments of spawn. */
export interface Call {
  readonly command: string;
  readonly args: readonly string[];
  readonly shell: boolean;
}

/**
 * Returns the arguments for spawn that start a program, or a script, with exactly these arguments. Windows needs a
 * shell to start .cmd files such as npm and code, and the shell splits arguments again. A command name gets quotes only
 * if it needs them: a .cmd file that was called by a quoted name looks for its own files in the working folder.
 * Throws if cmd would cut an argument off.
 */
export function callOf(command: string, args: readonly string[], platform: NodeJS.Platform = process.platform): Call {
  if (platform !== 'win32' || /\.exe$/i.test(command)) return { command, args, shell: false };
  if (args.some((arg) => /[\r\n]/.test(arg))) throw new Error('on Windows, an argument of a script has only one line');
  return { command: [command, ...args].map(quotedForCmd).join(' '), args: [], shell: true };
}

/**
 * cmd reads a word first, and then the program that the script starts. Quotes stay in pairs, so that cmd never takes
 * `&` or `^` for its own. After each `%` comes an empty part of a variable, so that cmd finds no name to replace.
 */
function quotedForCmd(word: string): string {
  if (/^[\w.:\\/=-]+$/.test(word)) return word;
  const escaped = word.replace(/\\+|["%]/g, (found, at: number) => {
    if (found === '%') return '%%cd:~,%';
    const isBeforeQuote = (word[at + found.length] ?? '"') === '"';
    return found === '"' || isBeforeQuote ? found + found : found;
  });
  return `"${escaped}"`;
}
