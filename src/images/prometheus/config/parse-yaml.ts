import { Composer, type Document, Lexer, LineCounter, Parser } from 'yaml';
import type { Work } from '../storage/index.ts';

/** The last step of reading YAML can't be paused. */
export const yamlLengthMax = 128 * 1024;

/** Parses a file of configuration or of rules. Returns the problem as a text if it is not YAML. */
export function* parseYaml(text: string, schema?: 'failsafe'): Work<[Document, LineCounter] | string> {
  if (text.length > yamlLengthMax)
    return `the lab's Prometheus reads files of at most ${yamlLengthMax / 1024} KiB: split this one`;
  const lines = new LineCounter();
  lines.addNewLine(0);
  const parser = new Parser(lines.addNewLine);
  const tokens = [];
  let count = 0;
  for (const lexeme of new Lexer().lex(text)) {
    if (++count % 200 === 0) yield;
    tokens.push(...parser.next(lexeme));
    if (parser.stack.length > 50) return 'yaml: exceeded max depth of 50';
  }
  const [document] = new Composer({ uniqueKeys: false, ...(schema && { schema }) }).compose(
    [...tokens, ...parser.end()],
    true,
  );
  const [error] = (document as Document).errors;
  return error === undefined
    ? [document as Document, lines]
    : `yaml: line ${lines.linePos(error.pos[0]).line}: ${error.message}`;
}
