import type { Disk } from '../../platform/index.ts';

/** Moves a damaged file to `NAME.damaged-1`, or to the next free number. Resolves with that name. */
export async function setAsideDamaged(disk: Disk, file: string, bytes: Uint8Array): Promise<string> {
  const earlier = (await disk.list('')).filter((name) => name.startsWith(`${file}.damaged-`));
  const copy = `${file}.damaged-${Math.max(0, ...earlier.map((name) => Number(name.split('-').at(-1)) || 0)) + 1}`;
  await disk.writeAtomic(copy, bytes);
  await disk.remove(file);
  return copy;
}
