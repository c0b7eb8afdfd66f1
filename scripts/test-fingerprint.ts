import { execFileSync } from 'node:child_process';
import { createHash, hash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';

/** The manual. The Markdown of lessons, media and test data is no part of it. */
const manual = /^(?:[^/]+\.md|docs\/.*|(?:src|webview|scripts)\/(?:.*\/)?README\.md|test\/(?:[^/]+\/)?README\.md)$/;
/** Nothing reads these, except by importing them. */
const testOrWalk = /^test\/(?:.*\.test|browser\/[^/]+)\.ts$/;

/**
 * Reads the files that git does not ignore, committed or not. The result hashes what a test can read: all but other
 * tests and walks, and the manual only if the test names it. The variables that these files read, such as SEEDS, count too.
 */
export function readFingerprints(checkout: string, env: NodeJS.ProcessEnv): (entries: readonly string[]) => string {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const files = execFileSync('git', args, { cwd: checkout, encoding: 'utf8', maxBuffer: Infinity }).split('\0');
  const hashes = new Map<string, string>();
  const sources = new Map<string, string>();
  for (const file of files.sort()) {
    if (!statSync(path.join(checkout, file), { throwIfNoEntry: false })?.isFile()) continue;
    const bytes = readFileSync(path.join(checkout, file));
    if (/^(test|scripts)\/.*\.ts$/.test(file)) sources.set(file, bytes.toString());
    hashes.set(file, JSON.stringify([file, hash('sha256', bytes), variablesOf(sources.get(file) ?? '', env)]));
  }
  return (entries) => {
    const imported = withImports(entries, sources);
    const readsManual = [...imported].some(
      (file) => file.startsWith('test/') && /['"`](?:README|CHANGELOG|docs['/])/.test(sources.get(file) ?? ''),
    );
    const isRead = (file: string): boolean =>
      manual.test(file) ? readsManual : imported.has(file) || !testOrWalk.test(file);
    const sum = createHash('sha256');
    for (const [file, state] of hashes) if (isRead(file)) sum.update(state);
    return sum.digest('hex');
  };
}

/** PATH differs from terminal to terminal. */
function variablesOf(source: string, env: NodeJS.ProcessEnv): (string | undefined)[] {
  const uses = [...source.matchAll(/\bprocess\.env(?:\.|\[')(\w+)|\{([\w, ]+)\} = process\.env\b/g)];
  const names = uses.flatMap(([, one, several = '']) => one ?? several.match(/\w+/g) ?? []);
  return names.filter((name) => name !== 'PATH').map((name) => env[name]);
}

function withImports(entries: readonly string[], sources: ReadonlyMap<string, string>): ReadonlySet<string> {
  const reached = new Set(entries);
  for (const file of reached)
    for (const [, named = ''] of (sources.get(file) ?? '').matchAll(/'((?:\.|test\/)[^'\n]*\.ts)'/g))
      reached.add(named.startsWith('.') ? path.posix.join(path.posix.dirname(file), named) : named);
  return reached;
}
