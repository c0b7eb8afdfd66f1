import { runtime } from '../runtime/runtime.ts';
import { t } from './l10n.ts';
import { tell } from './short-notices.ts';

/** Gives the user a text as a download. Resolves with false if the runtime has none: then show a save dialog. */
export async function tryDownload(name: string, text: string): Promise<boolean> {
  const { download } = runtime();
  if (download === undefined) return false;
  await download(name, new TextEncoder().encode(text));
  tell(t('Downloading {0}', name));
  return true;
}
