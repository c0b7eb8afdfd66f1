// A shell, Compose or a URL's parser cuts a password at its own signs, and then quotes a part of it in an error.
import { valueLengthMin } from './known-values.ts';
import { isCommonWord, isSecretName, isUsualVariable } from './secret-names.ts';
import type { Span } from './spans.ts';

const sign = /[$;&|<>(){}`'"\\#!*?@/:,]/;
/** Of `${NAME:-default}`, the name is public. */
const variableStart = /^\$\{\w+:?[-?+]?/;
/** A word that an error quotes: `The "x" variable`, or `bash: x: command not found`. */
const quotedWord = /(?<=["'`])[^\s"'`\\]{1,64}(?=\\?["'`](?!:))|(?<=: )[^\s:]{1,64}(?=: )/g;
/** Example: The "Tail7" variable is not set */
const composeWarning = /(?<=The \\?")\w{1,256}(?=\\?" variable is not set)/g;

/** The parts of passwords, each with its password. */
export class PasswordParts {
  private readonly passwords = new Map<string, string>();

  constructor(passwords: readonly string[]) {
    for (const password of passwords)
      for (const part of partsOf(password)) if (!this.passwords.has(part)) this.passwords.set(part, password);
  }

  /** The parts that don't occur by chance, so that they can be hidden everywhere. */
  distinctive(): readonly string[] {
    const isRare = (part: string): boolean => !/^\d{1,5}$/.test(part) && !isCommonWord(part);
    return [...this.passwords.keys()].filter((part) => part.length >= valueLengthMin && isRare(part));
  }

  passwordOf(part: string): string | undefined {
    return this.passwords.get(part);
  }

  /** The places where an error quotes any part, also a short one. */
  findQuoted(text: string): readonly Span[] {
    return this.passwords.size === 0 ? [] : findWords(text, quotedWord, (word) => this.passwords.has(word));
  }
}

/** Finds an unusual name in Compose's warning. It is probably a part of a password, whose file may be unknown. */
export const findOddVariables = (text: string): readonly Span[] =>
  findWords(text, composeWarning, (name) => !isUsualVariable(name));

function findWords(text: string, pattern: RegExp, isHidden: (word: string) => boolean): readonly Span[] {
  return Array.from(text.matchAll(pattern))
    .filter(([word]) => isHidden(word))
    .map(({ 0: word, index }) => ({ start: index, end: index + word.length }));
}

function partsOf(password: string): readonly string[] {
  const parts = password
    .split(/\s/)
    .filter((word) => sign.test(word))
    .flatMap((word) => word.replace(variableStart, '').split(sign))
    // The name of a variable ends at any other character, and a host's name is printed in lower case.
    .flatMap((part) => [part, /^\w*/.exec(part)?.[0] ?? '', part.length < valueLengthMin ? '' : part.toLowerCase()]);
  const isVariable = (part: string): boolean => part.includes('_') && isUsualVariable(part) && isSecretName(part);
  return parts.filter((part) => part !== '' && !isVariable(part));
}
