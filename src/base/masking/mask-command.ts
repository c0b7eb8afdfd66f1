import { shortText } from '../text.ts';
import { createMasker } from './masker.ts';
import { secretMask } from './spans.ts';

const lengthMax = 160;
/** More than is shown, so that a password at the cut is still recognised. */
const searchedLengthMax = 512;

const maskLine = (line: string): string => createMasker()(line);
/** Between two words of an exec form: `["redis-server", "--requirepass", "x"]`. */
const listSeparator = /"\s*,\s*"/;

/** A command's words as one short line, without the passwords that it names in the usual ways. */
export function maskCommand(words: readonly string[]): string {
  const quoted = words.map((word, index) => (/\s/.test(word) ? quote(word, words[index - 1]) : word));
  return shortText(maskLine(toLine(quoted.join(' '))), lengthMax);
}

/** The same for an instruction of a Dockerfile. An exec form with a password loses its brackets. */
export function maskInstruction(instruction: string): string {
  const line = toLine(instruction);
  const [, keyword, list] = /^([^["]*)\[\s*"(.*?)(?:"\s*\])?$/.exec(line) ?? [];
  const asCommand = list === undefined ? '' : keyword + maskCommand(list.split(listSeparator));
  return asCommand.includes(secretMask) ? asCommand : shortText(maskLine(line), lengthMax);
}

/** Quotes only the value of `PASSWORD=two words`, so that all of it is masked. A shell's script is quoted whole. */
const quote = (word: string, before = ''): string =>
  /^-\w*c$/.test(before) ? `'${word}'` : word.replace(/^([\w.-]+=)?(.*)$/s, "$1'$2'");

const toLine = (text: string): string => text.slice(0, searchedLengthMax).replace(/\s+/g, ' ').trim();
