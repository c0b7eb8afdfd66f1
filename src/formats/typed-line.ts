import { plainToolName } from './tool-name.ts';

/** One command of a typed line. */
export interface TypedCommand {
  /** The program and its arguments, without quotes. */
  readonly words: string[];
  /** The word after each `<` or `>`, which is usually a file. */
  readonly redirections: string[];
  /** The lines of its here-documents. */
  readonly input: string[];
  /** Its words and redirections as they were typed, with one space between them. */
  text: string;
  /** What ends it, such as `&&`, `|` or a newline. Empty at the end of the line. */
  readonly operator: string;
}

/** A comment, a redirection such as `2>&`, an operator, or a word. A quote without its partner is left out. */
const tokenPattern =
  /#.*|(\d?(?:<<[<-]?|[<>]&|>>|[<>])|&>>?)|(&&|\|[|&]?|[;&\n])|((?:[^\s"'|;&<>]+|"[^"]*"|'[^']*')+)/g;

/**
 * Splits a line for sh, PowerShell or cmd into its commands. It never fails, and expands nothing. Unlike in the lab's
 * shell, parentheses are ordinary characters, and a backslash only continues a line, so that `.\a.yaml` stays a path.
 * A program such as `kubectl.exe` gets its plain name.
 */
export function readTypedLine(line: string): readonly Readonly<TypedCommand>[] {
  const source = line.replaceAll('\r\n', '\n').replaceAll('\\\n', ' ');
  const tokens = new RegExp(tokenPattern);
  const hereDocuments: { readonly input: string[]; readonly delimiter: string }[] = [];
  const commands: TypedCommand[] = [];
  let command = emptyCommand();
  let lastRedirection: string | undefined;

  for (let match = tokens.exec(source); match !== null; match = tokens.exec(source)) {
    const [, redirection, operator, typedWord] = match;
    const word = typedWord !== undefined && command.text === '' ? plainToolName(typedWord) : typedWord;
    const token = word ?? redirection;
    if (token !== undefined) command.text += command.text === '' ? token : ` ${token}`;
    if (word !== undefined) {
      const value = word.replaceAll(/"([^"]*)"|'([^']*)'/g, '$1$2');
      if (lastRedirection === undefined) command.words.push(value);
      else if (/^<<-?$/.test(lastRedirection)) hereDocuments.push({ input: command.input, delimiter: value });
      else command.redirections.push(value);
    } else if (operator !== undefined) {
      commands.push({ ...command, operator });
      command = emptyCommand();
    }
    for (const { input, delimiter } of operator === '\n' ? hereDocuments.splice(0) : [])
      tokens.lastIndex = readHereDocument(source, tokens.lastIndex, delimiter, input);
    lastRedirection = redirection;
  }
  return [...commands, command].filter(({ text }) => text !== '');
}

const emptyCommand = (): TypedCommand => ({ words: [], redirections: [], input: [], text: '', operator: '' });

/** Adds the lines before the delimiter to `input`. Returns the offset after the delimiter. */
function readHereDocument(source: string, start: number, delimiter: string, input: string[]): number {
  for (const { 0: line, index } of source.slice(start).matchAll(/^.*$/gm)) {
    if (line.trim() === delimiter) return start + index + line.length;
    input.push(line);
  }
  return source.length;
}
