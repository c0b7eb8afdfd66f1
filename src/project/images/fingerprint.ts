import { encodeText } from '../../base/index.ts';
import { dockerNameOf } from '../../formats/index.ts';
import { sha256 } from '../../platform/index.ts';
import type { ListedContext, ListedEntry } from '../../tools/docker/index.ts';
import type { KnownImages } from './builder.ts';
import type { FileDigests } from './file-digests.ts';
import type { Recipe } from './find-recipes.ts';

/** Equal for builds that give equal images. */
export async function fingerprintOf(
  digests: FileDigests,
  recipe: Recipe,
  { entries, dockerfile }: ListedContext,
  baseImages: KnownImages['baseImages'],
): Promise<string> {
  return sha256(
    encodeText([await digestOfContext(digests, entries), dockerfile, settingsOf(recipe, baseImages)].join('\n')),
  );
}

/** Changes with a name, a mode or a byte of a context, but not with a date. */
async function digestOfContext(digests: FileDigests, entries: readonly ListedEntry[]): Promise<string> {
  const lines: string[] = [];
  for (const { name, type, mode, target, data, unread } of entries) {
    const content = unread ? await digests.digestOf(unread.path, unread.facts) : data.length > 0 ? sha256(data) : '';
    lines.push(JSON.stringify([name, type, mode, target, content]));
  }
  return sha256(encodeText(lines.join('\n')));
}

/** What decides a build besides its files: its arguments, and the user's own images that it may start from. */
function settingsOf({ text, target, args }: Recipe, baseImages: KnownImages['baseImages']): string {
  const words = baseImages.length === 0 ? [] : [...text.split(/[\s"'=,]+/), ...Object.values(args)];
  const named = new Set(words.map(dockerNameOf));
  return JSON.stringify([target, Object.entries(args).sort(), baseImages.filter(([name]) => named.has(name)).sort()]);
}
