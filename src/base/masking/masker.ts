import { findCommandPasswords } from './command-passwords.ts';
import { findCredentials } from './credentials.ts';
import { decodePercents, decodePrintableBase64 } from './encoded-forms.ts';
import { KnownValues, valueLengthMin } from './known-values.ts';
import { findNamedValues } from './named-values.ts';
import { findOddVariables, PasswordParts } from './password-parts.ts';
import { createHomeMasker } from './personal-names.ts';
import { isCommonWord } from './secret-names.ts';
import { findSecretData } from './secret-objects.ts';
import { maskSpans, type Span, secretMask } from './spans.ts';

/** What a masker knows beforehand. */
export interface MaskerOptions {
  /** Hidden wherever they occur: plain, escaped or in base64. */
  readonly values?: readonly string[];
  /** The lines and words of long values. They are too many to search in other encodings. */
  readonly fragments?: readonly string[];
  /** Their parts are hidden too, because an error may quote what follows a `$`, `;` or `&`. */
  readonly passwords?: readonly string[];
  /** Makes the mask for a value, or for a part of it. `found` is the text that it replaces. Default: `***`. */
  readonly describe?: (value: string | Uint8Array, isPart: boolean, found: string) => string;
  /** Shown as `~`. */
  readonly homeFolders?: readonly string[];
  /** Names of images, containers and users. A value that equals one is hidden only where its place says "secret". */
  readonly publicWords?: readonly string[];
}

const finders = [findNamedValues, findCommandPasswords, findCredentials, findSecretData, findOddVariables];
const findByPatterns = (text: string): readonly Span[] => finders.flatMap((find) => find(text));

/**
 * Makes a function that replaces secrets with `***`: the known values, and what names and shapes give away. It
 * also hides the spans that its caller gives.
 */
export function createMasker(options: MaskerOptions = {}): (text: string, given?: readonly Span[]) => string {
  const { values = [], fragments = [], passwords = [], homeFolders = [], describe = () => secretMask } = options;
  const publicWords = new Set(options.publicWords);
  const parts = new PasswordParts(passwords);
  const isPublic = (word: string): boolean => publicWords.has(word) || isCommonWord(word);
  const known = new KnownValues([...values, ...parts.distinctive()], isPublic, fragments);
  const wholeValues = new Set([...values, ...fragments]);
  const maskHome = createHomeMasker(homeFolders);

  const maskOf = (found: string, { value }: Span): string => {
    if (value !== undefined || wholeValues.has(found)) return describe(value ?? found, false, found);
    // An encoded or cut value would seem to differ from the value itself.
    const password = parts.passwordOf(found);
    return password === undefined ? secretMask : describe(password, true, found);
  };
  return (text, given = []) => {
    // A pattern takes a value's comment along. The caller keeps the `#`, which shows that a password was cut.
    const givenValues = new Map(given.map(({ start, value }) => [start, value]));
    const found = findByPatterns(text).filter(({ start, value }) => !value || givenValues.get(start) !== value);
    const spans = [...given, ...found, ...known.find(text), ...parts.findQuoted(text)];
    return maskHome(maskSpans(text, spans, (span) => maskOf(text.slice(span.start, span.end), span)));
  };
}

/**
 * Makes a function that hides only known values, for text that rules still have to read. Common words are hidden too.
 * An excerpt is a part of one line, which may begin or end inside a value.
 */
export function createValueMasker(
  values: readonly string[],
): (text: string, options?: { isExcerpt: boolean }) => string {
  const known = new KnownValues(values, () => false);
  return (text, { isExcerpt } = { isExcerpt: false }) => {
    const isInsideValue = isExcerpt && text.length >= valueLengthMin && values.some((value) => value.includes(text));
    return isInsideValue ? secretMask : maskSpans(text, known.find(text, isExcerpt));
  };
}

/** The secrets that names and shapes give away in a text. As a masker's `values`, they are hidden in other texts too. */
export function findSecrets(text: string): string[] {
  const values = findByPatterns(text)
    .flatMap(({ secrets = [] }) => secrets)
    .flatMap((secret) => [secret, ...decodedOf(secret)])
    .flatMap((secret) => secret.split('\n').map((line) => line.trim()))
    .flatMap((secret) => [secret, decodePercents(secret)]);
  // A short number is more often a port or a limit.
  return [...new Set(values)].filter((value) => value.length >= valueLengthMin && !/^\d{1,5}$/.test(value));
}

/** What a value in base64 spells, if that is text. Basic authentication spells `user:password`. */
function decodedOf(secret: string): readonly string[] {
  const decoded = decodePrintableBase64(secret);
  return decoded === undefined ? [] : [decoded, decoded.slice(decoded.indexOf(':') + 1)];
}
