import { serverText, SourceError } from '../../../base/index.ts';
import { homedir } from 'node:os';
import path from 'node:path';

/** True if a repoURL names a repository that is downloaded. */
export function isRemoteUrl(url: string): boolean {
  return /^https:\/\//i.test(url);
}

/**
 * The folder that a repoURL names: a full path, one that begins with ~, or a file:// URL. Throws for all other places.
 * A share of another computer is one of them: Windows would send the user's credentials there.
 */
export function folderOfUrl(url: string, paths: typeof path = path, home = homedir()): string {
  const inUrl = /^file:\/\/(?:localhost)?(\/.*|[a-z]:.*)$/i.exec(url)?.[1];
  const written = inUrl === undefined ? url.replace(/^~(?=$|[\\/])/, () => home) : decoded(inUrl);
  const folder = paths.sep === '\\' ? written.replace(/^\/([a-z]:)/i, '$1') : written;
  if (/^(?:[\w+.-]{2,}:|[^\\/]+@[^\\/]+:|[\\/]{2})/.test(folder))
    throw new SourceError(
      { type: 'wrong-url' },
      serverText(
        '{0} is not on this computer. If it is public, write its https:// address. Otherwise fetch it with git clone, and write the path of its folder as repoURL.',
        url,
      ),
    );
  if (!(paths.sep === '\\' ? /^[a-z]:[\\/]/i : /^\//).test(folder))
    throw new SourceError(
      { type: 'wrong-url' },
      serverText(
        '{0} is not a full path. Write as repoURL what this command prints in the repository: git rev-parse --show-toplevel',
        url,
      ),
    );
  return paths.resolve(folder);
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // a % that belongs to the name
  }
}
