// The one place where a report is masked. Values are masked before YAML escapes them, and before anything is cut.
import {
  createMasker,
  decodeText,
  encodeText,
  findSecrets,
  findSecretsOfManifest,
  isSecretName,
  type MaskerOptions,
  type Message,
  message,
  secretValuesOf,
  utf8Length,
  withoutColours,
} from '../../../base/index.ts';
import { toYaml } from '../../../formats/index.ts';
import type { Say } from '../findings.ts';
import { HiddenValue, type Part } from './part.ts';

/** What the masker must know beside the parts. */
export interface Secrecy {
  /** Decoded values of Secrets, and credentials. */
  readonly values: readonly string[];
  /** Objects that are not shown, but may name a password that a log repeats. */
  readonly unshown: readonly unknown[];
  /** Applied files, also those that are not shown. An error may quote the values of their Secrets. */
  readonly manifests: readonly string[];
  readonly homeFolders: readonly string[];
  readonly publicWords: readonly string[];
}

/** A part whose name and text may be shown. */
export interface MaskedPart extends Omit<Part, 'body'> {
  readonly text: string;
  readonly isYaml: boolean;
}

/** Fields such as secretName or topologyKey, which only point to something. */
const referenceField = /^(?:key|secret|topologyKey)$|[a-z](?:Name|Ref|Path|Seconds)$/;
const depthMax = 40;

/** Masks all parts with one masker, which first learns the passwords that any of them names. */
export function maskParts(parts: readonly Part[], secrecy: Secrecy, say: Say): readonly MaskedPart[] {
  const numbers = new Map<string, number>();
  const describe = (value: string | Uint8Array, isPart = false): string => {
    const text = typeof value === 'string' ? value : decodeText(value);
    const number = numbers.get(text.trim()) ?? numbers.size + 1;
    numbers.set(text.trim(), number);
    const bytes = typeof value === 'string' ? utf8Length(value) : value.length;
    const facts = isPart
      ? [message('a part of value {0}', number)]
      : [message('value {0}, {1} bytes', number, bytes), ...oddities(text)];
    return `*** (${facts.map(say).join(', ')})`;
  };
  const masker = createMasker({ ...secrecy, ...learnSecrets(parts, secrecy), describe });
  const mask = (text: string, isManifest = false): string => masker(withoutColours(text), { isManifest });
  return parts.map(({ body, name, ...rest }) => ({
    ...rest,
    ...(name === undefined ? {} : { name: mask(name) }),
    isYaml: typeof body !== 'string',
    text:
      typeof body === 'string'
        ? mask(body, rest.isManifest)
        : toYaml(mapTexts(body, { text: mask, hidden: describe }), 2, { keepsOrder: true, folds: false }),
  }));
}

/** All values that the parts and the unshown things give away, and those of them that are passwords. */
function learnSecrets(parts: readonly Part[], secrecy: Secrecy): Pick<MaskerOptions, 'values' | 'passwords'> {
  const manifests = [...secrecy.manifests, ...parts.flatMap(({ body, isManifest }) => (isManifest ? `${body}` : []))];
  const values = new Set([
    ...secrecy.values.flatMap((value) => secretValuesOf(value)),
    ...[...new Set(manifests)].flatMap((text) => findSecretsOfManifest(withoutColours(text))),
  ]);
  const passwords = new Set<string>();
  const seen = new Set<string>();
  const learn = (text: string): string => {
    if (!seen.has(text)) for (const value of findSecrets(withoutColours(text))) passwords.add(value);
    seen.add(text);
    return text;
  };
  const learnHidden = (bytes: Uint8Array): string => {
    for (const value of secretValuesOf(decodeText(bytes))) values.add(value);
    return '';
  };
  for (const each of [...parts.map(({ body }) => body), ...secrecy.unshown, ...secrecy.manifests])
    mapTexts(each, { text: learn, hidden: learnHidden, words: learn });
  return {
    values: [...values, ...passwords],
    passwords: [...passwords, ...[...values].filter(looksLikeCutPassword)],
  };
}

/** A Secret also holds addresses and whole files, whose words must stay readable. */
const looksLikeCutPassword = (value: string): boolean => /[$;&]/.test(value) && !/\s|:\/\//.test(value);

interface Visitor {
  text(text: string): string;
  hidden(bytes: Uint8Array): string;
  /** Gets as one line what only together names a secret: `--password` and its value, or a header and its value. */
  words?(line: string): void;
}

function mapTexts(value: unknown, visitor: Visitor, depth = 0): unknown {
  if (typeof value === 'string') return visitor.text(value);
  if (value instanceof HiddenValue) return visitor.hidden(value.bytes);
  if (typeof value !== 'object' || value === null) return value;
  if (depth > depthMax) return '…';
  if (Array.isArray(value)) {
    if (value.length > 1 && value.every((item) => typeof item === 'string')) visitor.words?.(value.join(' '));
    return value.map((item) => mapTexts(item, visitor, depth + 1));
  }
  const { name } = value as { readonly name?: unknown };
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => {
      const meaning = key === 'value' && typeof name === 'string' ? name : key;
      const isScalar = (typeof item === 'string' && item !== '') || typeof item === 'number';
      const isSecret = isScalar && isSecretName(meaning) && !referenceField.test(meaning);
      if (meaning !== key && isScalar) visitor.words?.(`${meaning}: ${item}`);
      const shown = isSecret ? visitor.hidden(encodeText(String(item))) : mapTexts(item, visitor, depth + 1);
      return [visitor.text(key), shown];
    }),
  );
}

/** What makes a value differ from the one that its author meant. */
function oddities(text: string): readonly Message[] {
  return [
    text.endsWith('\n') && message('ends with a newline'),
    text.includes('\r') && message('has a carriage return'),
    /^[ \t]|[ \t]$/.test(text) && message('begins or ends with a space'),
    /^(["']).*\1$/s.test(text.trim()) && message('is in quotes'),
    text.includes('$') && !text.includes('\ufffd') && message('has a $'),
    text.includes('\ufffd') && message('is not text'),
  ].filter((each) => each !== false);
}
