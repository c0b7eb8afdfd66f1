import { type Message, message } from '../../../base/index.ts';
import { nameWithKind } from '../checks/shared/object-words.ts';
import type { Damage } from './find-damage.ts';

/** More sentences would not fit above the checks. */
const namedMax = 3;

/** One sentence for each deleted object. */
export const describeDamage = ({ deleted }: Damage): readonly Message[] =>
  deleted
    .slice(0, namedMax)
    .map(({ kind, name, image }) => message('The {0} was deleted.', nameWithKind(kind, image ?? name)));

/** True if a check only sees the effect of a deletion, so that its sentence or advice would mislead. */
export const isMisleading = ({ id }: { readonly id: string }, damage: Damage | undefined): boolean =>
  damage?.affectedChecks.includes(id) === true;
