import { createServerTranslator, serverKeySuffix, type Strings } from '../../../base/index.ts';

/** A shorter text of the bundle may also be a line of another program. */
const sentence = /^(?=.*[a-z]+ [a-z]+ [a-z]+)(?:[^{].{17}|.{30})/is;
/** Marks both ends of each line. */
const anchor = (text: string): string => text.replace(/.+/g, '\0$&\0');

/**
 * Translates Drydock's own lines in the output of a replay. Its shell runs in English, which the scripts wait for. Only
 * whole lines match, because the bundle's phrases also occur in logs and files.
 */
export function createOutputTranslator(strings: Strings): (output: string) => string {
  const lines = Object.entries(strings)
    .filter(([english]) => sentence.test(english))
    .map(([english, translation]) => [anchor(english) + serverKeySuffix, anchor(translation)]);
  const translate = createServerTranslator(Object.fromEntries(lines));
  return (output) => translate(anchor(output), 'server').replaceAll('\0', '');
}
