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
 */
export function callOf(command: string, args: readonly string[], platform: NodeJS.Platform = process.platform): Call {
  if (platform !== 'win32' || /\.exe$/i.test(command)) return { command, args, shell: false };
  const quoted = (word: string) => (/^[\w.:\\/=-]+$/.test(word) ? word : `"${word.replaceAll('"', '""')}"`);
  return { command: [command, ...args].map(quoted).join(' '), args: [], shell: true };
}
