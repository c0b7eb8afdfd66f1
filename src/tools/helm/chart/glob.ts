import { compileRegex, patternProblem } from '../../../base/index.ts';

const literal = (text: string) =>
  text.replace(/[^\w\x80-\uffff]/g, (sign) => `\\x{${sign.charCodeAt(0).toString(16)}}`);

/**
 * The test for a pattern of paths, or undefined if the pattern is broken. `path` is Go's path.Match. `files` is that of
 * `.Files.Glob`: it also knows `**` and `{a,b}`, and negates a class with `!`.
 */
export function compileGlob(pattern: string, dialect: 'path' | 'files'): ((path: string) => boolean) | undefined {
  const isFiles = dialect === 'files';
  let source = '';
  let depth = 0;
  for (const [token] of pattern.matchAll(/\\.|\*+|\[(?:\\.|[^\]\\])+\]|./gsu)) {
    if (token === '[' || token === '\\') return undefined;
    if (token[0] === '*') source += isFiles && token.length > 1 ? '.*' : '[^/]*';
    else if (token === '?') source += '[^/]';
    else if (token[0] === '[') source += classOf(token.slice(1, -1), isFiles ? '!' : '^');
    else if (isFiles && (token === '{' || (depth > 0 && /^[,}]$/.test(token)))) {
      source += { '{': '(?:', ',': '|', '}': ')' }[token];
      depth += { '{': 1, '}': -1 }[token] ?? 0;
    } else source += literal(token.replace(/^\\/, ''));
  }
  const whole = `(?s)^${source}$`;
  return patternProblem(whole) === undefined ? compileRegex(whole).test : undefined;
}

function classOf(inside: string, not: string): string {
  const isNegated = inside.startsWith(not);
  const members = inside.slice(isNegated ? 1 : 0).replace(/\\(.)|[^-]/gsu, (all, escaped) => literal(escaped ?? all));
  return `[${isNegated ? '^' : ''}${members}]`;
}
