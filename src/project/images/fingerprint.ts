import { encodeText } from '../../base/index.ts';
import { dockerNameOf, type LabBuilds } from '../../formats/index.ts';
import { sha256 } from '../../platform/index.ts';
import type { ListedEntry } from '../../tools/docker/index.ts';
import type { FileDigests } from './file-digests.ts';
import type { Recipe } from './find-recipes.ts';

/** Changes with a name, a mode or a byte of a context, but not with a date. */
export async function digestOfContext(digests: FileDigests, entries: readonly ListedEntry[]): Promise<string> {
  const lines: string[] = [];
  for (const { name, type, mode, target, data, unread } of entries) {
    const content = unread ? await digests.digestOf(unread.path, unread.facts) : data.length > 0 ? sha256(data) : '';
    lines.push(JSON.stringify([name, type, mode, target, content]));
  }
  return sha256(encodeText(lines.join('\n')));
}

/** What decides a build besides its files: its arguments, and the user's own images that it may start from. */
export function settingsOf({ text, target, args }: Recipe, userImages: LabBuilds['userImages']): string {
  const words = userImages.length === 0 ? [] : [...text.split(/[\s"'=,]+/), ...Object.values(args)];
  const named = new Set(words.map(dockerNameOf));
  return JSON.stringify([target, Object.entries(args).sort(), userImages.filter(([name]) => named.has(name)).sort()]);
}

/** Equal for builds that give equal images. `dockerfile` is its name in the context. */
export const fingerprintOf = (contextDigest: string, dockerfile: string, settings: string): string =>
  sha256(encodeText([contextDigest, dockerfile, settings].join('\n')));
