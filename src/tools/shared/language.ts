import {
  createServerTranslator,
  createTranslate,
  decodeExactText,
  type Language,
  languageOf,
  loadStrings,
  type TextSource,
} from '../../base/index.ts';
import type { Machine, Output } from './machine.ts';

type Streams = Pick<Machine, 'output' | 'errors' | 'environment' | 'isContainer'>;

/** The same machine, whose terminal shows our hints in the user's language. Pipes and files get English. */
export async function withLanguage<M extends Streams>(machine: M): Promise<M> {
  const { output, errors } = machine;
  const language = hintLanguage(machine);
  if (language === 'en' || !(output.isTerminal || errors.isTerminal)) return machine;

  const strings = await loadStrings(language);
  const translators = { t: createTranslate(strings), translateServerTexts: createServerTranslator(strings) };
  const translating = (stream: Output) => (stream.isTerminal ? overriding(stream, translators) : stream);
  // Any error or warning may quote the server.
  return { ...machine, output: translating(output), errors: relaying(translating(errors), 'server') };
}

/** The same stream, for text of one source, such as events or a log. It translates the hints of that source. */
export function relaying<Stream extends Pick<Output, 'write' | 'translateServerTexts' | 'verbatim'>>(
  stream: Stream,
  source: TextSource,
): Stream {
  const { translateServerTexts, verbatim = stream } = stream;
  if (translateServerTexts === undefined) return stream;
  return overriding(stream, {
    verbatim,
    write(data) {
      const text = typeof data === 'string' ? data : decodeExactText(data);
      const translated = text && translateServerTexts(text, source);
      return verbatim.write(translated === undefined || translated === text ? data : translated);
    },
  });
}

/** An image's LANG says nothing about who reads the container's log. */
function hintLanguage({ environment, isContainer }: Streams): Language {
  return languageOf(isContainer ? { DRYDOCK_LANGUAGE: environment['DRYDOCK_LANGUAGE'] } : environment);
}

/** A copy would freeze the terminal's size, which getters give. */
function overriding<Stream extends object>(stream: Stream, changes: Partial<Output>): Stream {
  return Object.assign(Object.create(stream), changes);
}
