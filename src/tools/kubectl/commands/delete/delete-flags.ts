import { parseBool } from '../../../../base/index.ts';
import { boolean, duration, integer, text } from '../../../shared/index.ts';
import { fileFlags } from '../../command-line/object-flags.ts';
import { fail } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import type { Propagation } from '../../server/write-objects.ts';

/** How objects are deleted; `apply` and `replace` take these too. Kubernetes: kubectl/pkg/cmd/delete, NewDeleteFlags. */
export const deletionFlags = {
  ...fileFlags,
  cascade: text(
    'What becomes of what the object made, e.g. pods: background or foreground deletes it, orphan keeps it',
    {
      default: 'background',
      bare: 'background',
    },
  ),
  force: boolean('Delete at once, without waiting for containers to stop'),
  'grace-period': integer('How many seconds containers have to stop; below 0: the object’s own value', { default: -1 }),
  timeout: duration('How long to wait; 0 has no limit'),
  wait: boolean('Wait until the objects are gone'),
};

/** Reads --cascade. Throws with upstream's text. */
export async function readCascade(kubectl: Kubectl, value: string): Promise<Propagation> {
  if (value === 'background') return 'Background';
  if (value === 'foreground') return 'Foreground';
  if (value === 'orphan') return 'Orphan';
  const isTrue = parseBool(value);
  if (isTrue === undefined) fail(`invalid cascade value (${value}). Must be "background", "foreground", or "orphan"`);
  await kubectl.tell(
    `warning: --cascade=${value} is deprecated (boolean value) and can be replaced with --cascade=${isTrue ? 'background' : 'orphan'}.`,
  );
  return isTrue ? 'Background' : 'Orphan';
}
