import { encodeText } from '../../base/index.ts';
import { sha256 } from '../../platform/index.ts';

/** The given UID if it is valid, and so safe in a path or URL. Otherwise one that depends only on the name. */
export function chooseUid(given: string, name: string): string {
  return /^[\w-]{1,40}$/.test(given) ? given : sha256(encodeText(name)).slice(0, 14);
}
