const charactersMax = 200;

/**
 * Makes an error's message fit for a public bug report. It keeps the first line, up to the first path or URL: a path may
 * have spaces, so its end can't be found. `names` are replaced wherever they still occur.
 */
export function redact(message: string, names: readonly string[]): string {
  const [line = ''] = message.trim().split(/\r?\n/);
  const words = line.slice(0, charactersMax * 10).split(' ');
  const pathAt = words.findIndex((word) => /[\\/]/.test(word));
  let kept = (pathAt === -1 ? words : [...words.slice(0, pathAt), '<path>']).join(' ');
  for (const name of names.filter((each) => each !== '')) {
    const escaped = name.replace(/[^\p{L}\p{N}]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
    kept = kept.replace(new RegExp(`(?<![\\p{L}\\p{N}])${escaped}(?![\\p{L}\\p{N}])`, 'giu'), '<name>');
  }
  return kept.slice(0, charactersMax);
}
