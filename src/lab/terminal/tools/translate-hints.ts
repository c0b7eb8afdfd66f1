import { isUtf8 } from 'node:buffer';
import { decodeText, fillPlaceholders, withParticles } from '../../../base/index.ts';
import type { Machine, Output } from '../../../tools/shared/index.ts';
import { koreanHints, koreanRemedies, type Translation } from './korean-hints.ts';

type Streams = Pick<Machine, 'output' | 'errors'>;

/** A longer write is data, and no message. */
const writeLengthMax = 16 * 1024;

const inJson = (text: string): string => text.replaceAll('"', '\\"');
/** A jsonpath may print the remedies as JSON strings. */
const remedies: readonly Translation[] = koreanRemedies.flatMap((row): Translation[] =>
  row[0].includes('"') ? [row, [inJson(row[0]), inJson(row[1])]] : [row],
);

/**
 * A tool's streams, which show the lab's own hints in Korean. Many come from the API server, which does not know the
 * reader's language, so they are translated on their way to the screen. Pipes and files get the English.
 */
export function withKoreanHints({ output, errors }: Streams, [tool, ...args]: readonly string[]): Streams {
  const has = (pattern: RegExp): boolean => args.some((arg) => pattern.test(arg));
  const showsRemedies = tool === 'kubectl' && has(/^schedulingdecision/i) && !has(/(^|=|^-o)(json|yaml)$/);
  // A node's terminal has one stream for both.
  const ofOutput = tool === 'ssh' || tool === 'repair-nodes' ? koreanHints : showsRemedies ? remedies : undefined;
  return { output: ofOutput ? translating(output, ofOutput) : output, errors: translating(errors, koreanHints) };
}

function translating(stream: Output, translations: readonly Translation[]): Output {
  if (!stream.isTerminal) return stream;
  const write: Output['write'] = (data) => {
    if (data.length > writeLengthMax || (typeof data !== 'string' && !isUtf8(data))) return stream.write(data);
    const text = typeof data === 'string' ? data : decodeText(data);
    const translated = translations.reduce(translateSentence, text);
    return stream.write(translated === text ? data : translated.replace(/^hint: (?=.*[가-힣])/gim, '힌트: '));
  };
  return Object.create(stream, { write: { value: write } });
}

function translateSentence(text: string, [english, korean]: Translation): string {
  const pieces = english.split(/\{\d\}/);
  if (!pieces.every((piece) => text.includes(piece))) return text;
  const [first, ...rest] = pieces.map((piece) => piece.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  // A value never reaches into the next sentence, or past the words that follow it.
  const values = rest.map((piece, index) =>
    first === '' && index === 0 ? `([\\w./=-]{1,200})${piece}` : `((?:(?!\\. |${piece}).){1,200})${piece}`,
  );
  return text.replace(new RegExp(first + values.join(''), 'g'), (_, ...found: string[]) =>
    withParticles(fillPlaceholders(korean, found)),
  );
}
