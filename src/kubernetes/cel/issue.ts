/** A mistake in an expression. offset is its place in the source in UTF-16 units; -1 if it has no place. */
export interface Issue {
  readonly offset: number;
  readonly message: string;
}

const snippetCharactersMax = 16_384;
const issuesMax = 100;
const wideDot = '．';
const wideIndicator = '＾';

/** Formats issues, each with its source line and a mark below. Kubernetes: cel-go common/errors.go, ToDisplayString. */
export function formatIssues(source: string, issues: readonly Issue[]): string {
  const located = issues
    .slice(0, issuesMax)
    .map((issue) => ({ message: issue.message, ...locate(source, issue.offset) }));
  located.sort((left, right) => left.line - right.line || left.column - right.column);
  const texts = located.map(({ message, line, column }) => {
    const first = `ERROR: <input>:${line}:${column + 1}: ${message}`;
    const snippet = column < 0 ? undefined : source.split('\n')[line - 1];
    return snippet === undefined || [...snippet].length > snippetCharactersMax
      ? first
      : first + mark(snippet.replaceAll('\t', ' '), column);
  });
  if (issues.length > issuesMax) texts.push(`${issues.length - issuesMax} more errors were truncated`);
  return texts.join('\n');
}

function mark(snippet: string, column: number): string {
  const characters = [...snippet];
  let line = '';
  for (let index = 0; index < column && index < characters.length; index++)
    line += isWide(characters[index]) ? wideDot : '.';
  return `\n | ${snippet}\n | ${line}${isWide(characters[column]) ? wideIndicator : '^'}`;
}

function isWide(character: string | undefined): boolean {
  return character !== undefined && (character.codePointAt(0) ?? 0) > 0x7f;
}

function locate(source: string, offset: number): { line: number; column: number } {
  if (offset < 0) return { line: -1, column: -1 };
  if (source === '') return { line: 1, column: -1 };
  const before = source.slice(0, offset);
  const lineStart = before.lastIndexOf('\n') + 1;
  return { line: before.split('\n').length, column: [...before.slice(lineStart)].length };
}
