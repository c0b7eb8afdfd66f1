import { findCommandPasswords } from './command-passwords.ts';
import { findCredentials } from './credentials.ts';
import { decodePercents, decodePrintableBase64 } from './encoded-forms.ts';
import { KnownValues, valueLengthMin } from './known-values.ts';
import { findListedVariables } from './listed-variables.ts';
import { findManifestSecrets } from './manifest-secrets.ts';
import { findNamedValues } from './named-values.ts';
import { findOddVariables, PasswordParts } from './password-parts.ts';
import { createHomeMasker } from './personal-names.ts';
import { isCommonWord } from './secret-names.ts';
import { findSecretData } from './secret-objects.ts';
import { secretValuesOf } from './secret-values.ts';
import { maskSpans, type Span, secretMask } from './spans.ts';

/** What a masker knows beforehand. */
export interface MaskerOptions {
  /** Hidden wherever they occur: plain, escaped or in base64. */
  readonly values?: readonly string[];
  /** Their parts are hidden too, because an error may quote what follows a `$`, `;` or `&`. */
  readonly passwords?: readonly string[];
  /** Makes the mask for a value, or for a part of it. Default: `***`. */
  readonly describe?: (value: string | Uint8Array, isPart: boolean) => string;
  /** Shown as `~`. */
  readonly homeFolders?: readonly string[];
  /** Names of images, containers and users. A value that equals one is hidden only where its place says "secret". */
  readonly publicWords?: readonly string[];
}

const finders = [
  findNamedValues,
  findListedVariables,
  findCommandPasswords,
  findCredentials,
  findSecretData,
  findOddVariables,
];
const findByPatterns = (text: string): readonly Span[] => finders.flatMap((find) => find(text));

/**
 * Makes a function that replaces secrets with `***`: the known values, and what names and shapes give away. In a
 * manifest that a user has written, it also hides what may be a value of a Secret.
 */
export function createMasker(options: MaskerOptions = {}): (text: string, kind?: { isManifest: boolean }) => string {
  const { values = [], passwords = [], homeFolders = [], describe = () => secretMask } = options;
  const publicWords = new Set(options.publicWords);
  const parts = new PasswordParts(passwords);
  const isPublic = (word: string): boolean => publicWords.has(word) || isCommonWord(word);
  const known = new KnownValues([...values, ...parts.distinctive()], isPublic);
  const wholeValues = new Set(values);
  const maskHome = createHomeMasker(homeFolders);

  const maskOf = (found: string, { value }: Span): string => {
    if (value !== undefined || wholeValues.has(found)) return describe(value ?? found, false);
    // An encoded or cut value would seem to differ from the value itself.
    const password = parts.passwordOf(found);
    return password === undefined ? secretMask : describe(password, true);
  };
  return (text, { isManifest } = { isManifest: false }) => {
    const ofSecrets = isManifest ? findManifestSecrets(text).filter(({ start, end }) => end > start) : [];
    const starts = new Set(ofSecrets.map(({ start }) => start));
    const named = findByPatterns(text).filter(({ start }) => !starts.has(start));
    const spans = [...ofSecrets, ...named, ...known.find(text), ...parts.findQuoted(text)];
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

/** The values of the Secrets in a manifest that a user has written, also if it does not parse. */
export function findSecretsOfManifest(text: string): readonly string[] {
  return findManifestSecrets(text).flatMap(({ secrets = [] }) => secrets.flatMap(secretValuesOf));
}

/** What a value in base64 spells, if that is text. Basic authentication spells `user:password`. */
function decodedOf(secret: string): readonly string[] {
  const decoded = decodePrintableBase64(secret);
  return decoded === undefined ? [] : [decoded, decoded.slice(decoded.indexOf(':') + 1)];
}
