import type { LayerEntry } from '../../images/index.ts';
import { script } from '../../images/catalog/index.ts';

/** What `placeholderScript` needs in an image, besides a shell. */
export const placeholderLayer = { '/usr/bin/add-on-placeholder': { program: 'add-on-placeholder' } };

/**
 * An executable for a part that has nothing to do in the lab. It says so, with the reason, in its log and on `ports`.
 * Without ports it only waits, and with 'once' it ends at once.
 */
export function placeholderScript(name: string, reason: string, ports: readonly number[] | 'once' = []): LayerEntry {
  const notice = `This is a placeholder for ${name}. ${reason}`.replaceAll("'", "'\\''");
  return script(`exec /usr/bin/add-on-placeholder '${notice}' ${[ports].flat().join(' ')}`);
}
