import { addTo, closestName, isSecretName } from '../../../../base/index.ts';
import { vocabulary } from './vocabulary.ts';

const nameLengthMax = 253;
const mistypedLengthMin = 3;
const mistypedLengthMax = 40;
const alikeMax = 20;

/** A word as people make it up for a name: `maxRetries`, `oauth2`, `k8s`. A generated token has another shape. */
const plainWord =
  /^(?:\d{1,5}|[a-z]{1,24}\d{0,4}|(?:[A-Z]{1,24}|[a-z]{0,24}(?:[A-Z]{1,5}[a-z]{2,24})+[A-Z]{0,5}|[a-z]{2,24}(?:At|By|Id|Ip|Ms|Of|On|To|[A-Z]{2,4}s?))\d{0,2}|[a-zA-Z]{1,5}\d{1,2}[a-zA-Z]|v\d(?:alpha|beta)\d|\p{Lo}+)$/u;
const wordsOf = (text: string): readonly string[] => text.match(/[\p{L}\p{N}]+/gu) ?? [];
/** What Kubernetes adds to the names of ReplicaSets and pods. */
const generatedSuffix = /(?:-[bcdfghj-np-tv-z2-9]{8,10})?-[bcdfghj-np-tv-z2-9]{5}$/;

/** True if a text has the shape of a key or a name that a person has chosen. */
export const isPlainName = (text: string): boolean =>
  text.length <= nameLengthMax && !/[@!#%&;\n]/.test(text) && wordsOf(text).every((word) => plainWord.test(word));

/** The names, hosts and parts of paths that a lab knows. Case does not count. */
export class KnownNames {
  private readonly declared = new Set<string>();
  private typos: TypoIndex | undefined;
  private isClosed = false;

  /** Adds a name and its words, until `close`. */
  declare(name: string): void {
    if (this.isClosed || name.length > nameLengthMax) return;
    const lower = name.toLowerCase();
    for (const each of [lower, ...lower.split(/[/\\:]/), ...wordsOf(lower)]) this.declared.add(each);
  }

  /** Adds a file's path, and its name if that has an extension. A program may have taken any word for a file. */
  declareFile(path: string): void {
    if (!isPlainName(path)) return;
    const lower = path.toLowerCase();
    const name = lower.slice(lower.lastIndexOf('/') + 1);
    this.declared.add(lower);
    if (/\.[a-z]{1,10}$/.test(name)) this.declared.add(name);
  }

  /** Ends the declarations. Only then are mistyped names found. */
  close(): void {
    this.isClosed = true;
  }

  /** True for a declared name, and for a word of the vocabulary. */
  has(name: string): boolean {
    const lower = name.toLowerCase();
    return this.declared.has(lower) || vocabulary().all.has(lower);
  }

  /** True for a known name, a mistyped one, and one that is made of those, such as `db-service.shop.svc`. */
  isAlike(name: string): boolean {
    if (this.has(name)) return true;
    if (name.length > nameLengthMax || !/^[\w.-]+$/.test(name) || isSecretName(name)) return false;
    if (this.isMistyped(name) || this.declared.has(name.replace(generatedSuffix, ''))) return true;
    const words = wordsOf(name);
    const numbers = words.filter((word) => /^\d+$/.test(word));
    const isKnown = (word: string): boolean => numbers.includes(word) || this.has(word) || this.isMistyped(word);
    return numbers.join('').length <= 2 && words.every(isKnown);
  }

  /** True for a mistyped program or subcommand, such as `kubctl`. */
  isMistypedWord(word: string): boolean {
    vocabularyTypos ??= new TypoIndex(vocabulary().all);
    return /^[a-z]+$/.test(word) && vocabularyTypos.has(word);
  }

  private isMistyped(name: string): boolean {
    if (!this.isClosed) return false;
    this.typos ??= new TypoIndex(this.declared);
    const lower = name.toLowerCase();
    return this.declared.has(lower.replace(/(?<=[a-z])\d$/, '')) || this.typos.has(lower);
  }
}

let vocabularyTypos: TypoIndex | undefined;

/** Finds the names that differ from a word by one letter, without comparing the word with each name. */
class TypoIndex {
  private readonly names = new Map<string, string[]>();

  constructor(names: Iterable<string>) {
    for (const name of names) for (const form of shortenedForms(name)) addTo(this.names, form, name);
  }

  has(word: string): boolean {
    const alike = shortenedForms(word).flatMap((form) => this.names.get(form)?.slice(0, alikeMax) ?? []);
    return closestName(word, alike) !== undefined;
  }
}

/** The word, and the word without each of its characters. */
function shortenedForms(word: string): readonly string[] {
  if (word.length < mistypedLengthMin || word.length > mistypedLengthMax) return [];
  return [word, ...Array.from(word, (_, at) => word.slice(0, at) + word.slice(at + 1))];
}
