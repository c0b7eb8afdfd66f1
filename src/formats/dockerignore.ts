/** Decides which paths of a folder are sent. Paths are relative and have slashes. */
export interface PathFilter {
  isIgnored(path: string): boolean;
  /** True if an exception may bring back something inside this ignored folder. */
  mayKeepInside(folder: string): boolean;
}

/** The engine passes slower regular expressions, with which no pattern can freeze the lab. */
type Compile = (source: string) => { test(path: string): boolean };

/**
 * Reads a .dockerignore. Unlike in .gitignore, every pattern starts at the top folder. The last pattern that matches a
 * path, or a folder above it, decides. Docker: moby/patternmatcher.
 */
export function readDockerignore(text: string, compile: Compile = (source) => new RegExp(source)): PathFilter {
  const rules = text
    .split('\n')
    .filter((line) => !line.startsWith('#') && line.trim() !== '')
    .map((line) => {
      const isException = line.trim().startsWith('!');
      const parts = line.trim().replace(/^!/, '').trim().split('/');
      const pattern = parts.filter((part) => part !== '' && part !== '.').join('/');
      return { isException, pattern, expression: expressionOf(pattern, compile) };
    });
  return {
    isIgnored: (path) => rules.findLast(({ expression }) => expression.test(path))?.isException === false,
    mayKeepInside: (folder) =>
      rules.some(({ isException, pattern }) => isException && pattern.startsWith(`${folder}/`)),
  };
}

function expressionOf(pattern: string, compile: Compile) {
  const source = pattern.replace(/\\.|\[[^\]]+\]|(?:\*{2,}\/?)+|[*?.+(){}|^$]/g, (token, at: number) => {
    if (token.startsWith('**'))
      return token.endsWith('/') || (at > 0 && at + token.length < pattern.length) ? '(?:.*/)?' : '.*';
    if (token === '*' || token === '?') return token === '*' ? '[^/]*' : '[^/]';
    return token.length > 1 ? token.replace(/^\\(?=\w)/, '') : `\\${token}`;
  });
  try {
    return compile(`^${source}(?:/|$)`);
  } catch {
    throw new Error('checking context: syntax error in pattern');
  }
}
