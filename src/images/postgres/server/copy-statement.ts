/** Space or a line comment, the start of a block comment, a quoted name, a word, or any other character. */
const tokenPattern = /(\s+|--[^\r\n]*)|\/\*|"[^"]*"|[\w$\u0080-\uffff]+|[\s\S]/y;

/**
 * True if the first statement of a query is COPY FROM STDIN, which waits for the client's data.
 * Only names come before its direction, so this reads no strings. PostgreSQL: CopyStmt in gram.y.
 */
export function copiesFromClient(sql: string): boolean {
  const tokens = sqlTokens(sql);
  let token = tokens.next().value;
  while (token === ';') token = tokens.next().value;
  if (token !== 'copy') return false;

  let previous = '';
  for (const each of tokens) {
    const startsQuery = each === '(' && previous === '';
    if (startsQuery || each === ';') return false;
    // After a dot, a keyword is a name. The grammar takes STDOUT for STDIN.
    const isDirection = previous !== '.' && (each === 'from' || each === 'to');
    if (isDirection) return each === 'from' && ['stdin', 'stdout'].includes(tokens.next().value ?? '');
    previous = each;
  }
  return false;
}

/** The tokens in lower case, without space and comments. */
function* sqlTokens(sql: string): Generator<string, undefined> {
  const tokens = new RegExp(tokenPattern);
  for (let match = tokens.exec(sql); match !== null; match = tokens.exec(sql)) {
    if (match[0] === '/*') tokens.lastIndex = endOfComment(sql, tokens.lastIndex);
    else if (match[1] === undefined) yield match[0].toLowerCase();
  }
}

/** Block comments nest. */
function endOfComment(sql: string, start: number): number {
  const marks = /\/\*|\*\//g;
  marks.lastIndex = start;
  for (let depth = 1; depth > 0;) {
    const mark = marks.exec(sql);
    if (mark === null) return sql.length;
    depth += mark[0] === '/*' ? 1 : -1;
  }
  return marks.lastIndex;
}
