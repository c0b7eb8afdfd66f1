import { createServerTranslator, isServerKey, serverKeySuffix } from '../../../src/base/index.ts';
import { korean } from '../../../src/base/korean.ts';
import { messageKeys } from '../../../test/support/message-keys.ts';
import { readSourceFiles } from '../../../test/support/source-files.ts';

const translateServerTexts = createServerTranslator(korean);
let translateToolMessage: ((line: string) => string) | undefined;

/**
 * One of Drydock's own lines in Korean. A second play in Korean would have other names, and no test would repeat it.
 * So this looks the line up among the messages that the tools, the terminal and the server declare.
 */
export function translateHint(line: string): string {
  translateToolMessage ??= createToolTranslator();
  return translateToolMessage(translateServerTexts(line, 'workflow'));
}

/** A message has to fill its line, because some are single words such as "port". */
function createToolTranslator(): (line: string) => string {
  const declared = new Set(readSourceFiles('src/tools', 'src/lab/terminal').flatMap(messageKeys));
  const messages = Object.entries(korean)
    .filter(([key]) => declared.has(key) && !isServerKey(key))
    .map(([english, translation]) => [anchor(english) + serverKeySuffix, anchor(translation)]);
  const translate = createServerTranslator(Object.fromEntries(messages));
  return (line) => translate(anchor(line), 'server').replaceAll('\0', '');
}

/** Marks both ends of each line, after its indentation and the label of an error. */
const anchor = (text: string): string => text.replace(/^( *(?:error: )?)(.+)/gim, '$1\0$2\0');
