/** Without these providers, `findFiles`, *Go to File* and *Search* would wait for ever. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import * as vscode from 'vscode';
import type { Disposable } from '../../../base/index.ts';
import { tabScheme } from '../page/page-commands.ts';

interface SearchOptions {
  readonly folder: vscode.Uri;
  /** Glob patterns below the folder. */
  readonly includes: readonly string[];
  readonly excludes: readonly string[];
}

interface TextQuery {
  readonly pattern: string;
  readonly isRegExp?: boolean;
  readonly isCaseSensitive?: boolean;
  readonly isWordMatch?: boolean;
}

interface TextMatch {
  readonly uri: vscode.Uri;
  readonly ranges: vscode.Range;
  readonly preview: { readonly text: string; readonly matches: vscode.Range };
}

/** VS Code's proposed API, which the site's pinned version has and its manifest enables. */
interface SearchApi {
  registerFileSearchProvider(scheme: string, provider: { provideFileSearchResults: typeof findFiles }): Disposable;
  registerTextSearchProvider(scheme: string, provider: { provideTextSearchResults: typeof findText }): Disposable;
}

const searchedBytesMax = 4 * 1024 ** 2;

/** Lets VS Code search the tab's files. */
export function registerFileSearch(): Disposable {
  const api = vscode.workspace as unknown as SearchApi;
  return vscode.Disposable.from(
    api.registerFileSearchProvider(tabScheme, { provideFileSearchResults: findFiles }),
    api.registerTextSearchProvider(tabScheme, { provideTextSearchResults: findText }),
  );
}

/** VS Code itself matches the names against what the user has typed. Links are not followed. */
function findFiles(_query: unknown, { folder, includes, excludes }: SearchOptions): vscode.Uri[] {
  const matchesOne = (uri: vscode.Uri, globs: readonly string[]) =>
    globs.some((glob) => {
      const pattern = new vscode.RelativePattern(folder, glob);
      return vscode.languages.match({ pattern }, { uri, languageId: '' } as vscode.TextDocument) > 0;
    });
  const list = (parent: string): vscode.Uri[] =>
    readdirSync(parent, { withFileTypes: true }).flatMap((entry) => {
      const uri = folder.with({ path: path.join(parent, entry.name) });
      if (matchesOne(uri, excludes)) return [];
      if (entry.isDirectory()) return list(uri.path);
      return entry.isFile() && (includes.length === 0 || matchesOne(uri, includes)) ? [uri] : [];
    });
  return existsSync(folder.path) && statSync(folder.path).isDirectory() ? list(folder.path) : [];
}

function findText(
  { pattern, isRegExp, isCaseSensitive, isWordMatch }: TextQuery,
  options: SearchOptions & { readonly maxResults: number },
  progress: vscode.Progress<TextMatch>,
): { limitHit: boolean } {
  const source = isRegExp ? pattern : pattern.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  const expression = new RegExp(isWordMatch ? `\\b(?:${source})\\b` : source, isCaseSensitive ? 'gm' : 'gim');
  let count = 0;
  for (const uri of findFiles(undefined, options)) {
    const text = statSync(uri.path).size > searchedBytesMax ? '' : readFileSync(uri.path, 'utf8');
    if (text.includes('\0')) continue;
    for (const match of matchesIn(text, expression)) {
      if (++count > options.maxResults) return { limitHit: true };
      progress.report({ uri, ...match });
    }
  }
  return { limitHit: false };
}

function* matchesIn(text: string, expression: RegExp): Iterable<Omit<TextMatch, 'uri'>> {
  let line = 0;
  let lineStart = 0;
  for (const { 0: found, index } of text.matchAll(expression)) {
    if (found === '') continue;
    for (let end = text.indexOf('\n', lineStart); end >= 0 && end < index; end = text.indexOf('\n', lineStart)) {
      line++;
      lineStart = end + 1;
    }
    const lines = text.slice(lineStart, index + found.length).split('\n');
    const rangeFrom = (first: number) =>
      new vscode.Range(first, index - lineStart, first + lines.length - 1, lines.at(-1)?.length ?? 0);
    const lineEnd = text.indexOf('\n', index + found.length);
    const shown = text.slice(lineStart, lineEnd < 0 ? undefined : lineEnd);
    yield { ranges: rangeFrom(line), preview: { text: shown, matches: rangeFrom(0) } };
  }
}
