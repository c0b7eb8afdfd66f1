import { withoutControls } from '../base/index.ts';

/** The languages of the shells that a Drydock terminal may run on. fish reads what is quoted for `posix`. */
export type ShellSyntax = 'posix' | 'powershell' | 'cmd';

/** Finds the language of a shell by its path. */
export function syntaxOf(shellPath: string): ShellSyntax {
  if (/\b(pwsh|powershell)(\.exe)?$/i.test(shellPath)) return 'powershell';
  return /\bcmd\.exe$/i.test(shellPath) ? 'cmd' : 'posix';
}

/**
 * Writes words as a command line that can be typed at a prompt. Undefined if a word can't be typed: a control character
 * would act as a key, and cmd has no quoting for `"`, `%` and `!` that every program reads alike.
 */
export function quoteCommand(words: readonly string[], syntax: ShellSyntax): string | undefined {
  if (words.some((word) => /\p{Cc}/u.test(word) || (syntax === 'cmd' && /["%!]/.test(word)))) return undefined;
  const line = words.map((word) => (plainWord[syntax].test(word) ? word : quote[syntax](word))).join(' ');
  return syntax === 'powershell' && line.startsWith("'") ? `& ${line}` : line;
}

/** A command to show, as one types it in the usual shell of a platform: PowerShell on Windows, or else sh. */
export function commandText(words: readonly string[], platform: string): string {
  const syntax = platform === 'win32' ? 'powershell' : 'posix';
  const isPlain = (word: string): boolean => readableWord.test(word) || plainWord[syntax].test(word);
  return words
    .map(withoutControls)
    .map((word) => (isPlain(word) ? word : quote[syntax](word)))
    .join(' ');
}

/** An argument that both take as it is. */
const readableWord = /^(?:(?:[\p{L}\p{N}_./]|--\w)[\p{L}\p{N}_./:=-]*|-[\w=-]*)$/u;

/** PowerShell splits a flag such as `-a.b` in two. */
const plainWord: Readonly<Record<ShellSyntax, RegExp>> = {
  posix: /^[\w./:@-]+$/,
  powershell: /^(?:[a-z_./][\w./:-]*|-[\w-]*)$/i,
  cmd: /^[\w./:\\-]+$/,
};

const quote: Readonly<Record<ShellSyntax, (word: string) => string>> = {
  // fish reads a backslash within single quotes as an escape.
  posix: (word) => `'${word.replaceAll(/['\\]/g, "'\\$&'")}'`,
  powershell: (word) => `'${word.replaceAll(/['‘’‚‛]/g, '$&$&')}'`,
  cmd: (word) => `"${word.replace(/\\+$/, '$&$&')}"`,
};
