import { encodeText } from '../../base/index.ts';
import type { Files } from '../../tools/shared/index.ts';

/** The same files, but some have these texts in place of those on the disk. The keys are paths. */
export function withTexts(disk: Files, texts: ReadonlyMap<string, string>): Files {
  if (texts.size === 0) return disk;
  const realPathOf = (file: string): Promise<string> => disk.realPath(file).catch(() => disk.resolve(file));
  const edited = Promise.all([...texts].map(async ([file, text]) => [await realPathOf(file), text] as const)).then(
    (pairs) => new Map(pairs),
  );
  const textOf = async (file: string): Promise<string | undefined> => (await edited).get(await realPathOf(file));
  return {
    ...disk,
    async stat(file) {
      const text = await textOf(file);
      return text === undefined ? disk.stat(file) : { isFolder: false, sizeBytes: text.length, mode: 0, modifiedMs: 0 };
    },
    async read(file) {
      const text = await textOf(file);
      return text === undefined ? disk.read(file) : encodeText(text);
    },
  };
}
