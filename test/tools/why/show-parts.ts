import { inEnglish, type Message, say } from '../../../src/base/index.ts';
import { maskParts, type Secrecy } from '../../../src/tools/why/report/mask-parts.ts';
import type { Content, Part, Report } from '../../../src/tools/why/report/part.ts';

const noSecrecy: Secrecy = { values: [], unshown: [], homeFolders: [], publicWords: [], names: [] };

export const sayInEnglish = (text: Message): string => say(text, inEnglish);

/** A report with these contents. A string is a log. */
export function reportOf(contents: readonly (Content | string)[], secrecy: Partial<Secrecy> = {}): Report {
  const parts = contents.map((content): Part => {
    const base = { section: 'objects', rank: 0, bytesMax: 2000 } as const;
    return typeof content === 'string' ? { ...base, body: content, reading: 'output' } : { ...base, ...content };
  });
  return { head: [], omissions: [], parts: maskParts(parts, { ...noSecrecy, ...secrecy }, sayInEnglish) };
}

/** What a report shows of each of these contents. */
export const showParts = (contents: readonly (Content | string)[], secrecy: Partial<Secrecy> = {}): string[] =>
  reportOf(contents, secrecy).parts.map(({ pieces }) =>
    pieces.map((piece) => (typeof piece === 'string' ? piece : piece.note)).join(''),
  );

/** The same text with bare masks. */
export const withoutNotes = (text: string): string => text.replace(/(?<=\*{3}) \(.*?\)/g, '');
