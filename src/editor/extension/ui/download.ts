import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { runtime } from '../runtime/runtime.ts';
import { t } from './l10n.ts';
import { tell } from './short-notices.ts';

/** Gives the user a file as a download. Resolves with false if the runtime has none: then show a save dialog. */
export const tryDownload = (name: string, content: string | Uint8Array): Promise<boolean> =>
  downloadIfOffered(name, async () => Buffer.from(content));

/** Gives the user a saved file as a download too, if the runtime's files are not on the user's disk. */
export const downloadCopy = (file: string): Promise<boolean> =>
  downloadIfOffered(path.basename(file), () => readFile(file));

async function downloadIfOffered(name: string, read: () => Promise<Uint8Array>): Promise<boolean> {
  const { download } = runtime();
  if (download === undefined) return false;
  await download(name, await read());
  tell(t('Downloading {0}', name));
  return true;
}
