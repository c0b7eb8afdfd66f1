// Finds the variables of a container that do not arrive as they are written. Only the client sees the user's files.
import {
  addTo,
  concealValueChange,
  leftoverIn,
  toValueChange,
  type ValueChange,
  valueChangesMax,
} from '../../../base/index.ts';

/** One place that sets a variable, or a field such as `command`. */
export interface Definition {
  readonly name: string;
  /** A file's name, or a flag. */
  readonly origin: string;
  readonly written: string;
  /** Undefined: the name stands alone, and the shell lacks it. */
  readonly value: string | undefined;
  /** What the reader of the file has done to it. */
  readonly change?: Pick<ValueChange, 'cause' | 'detail'> | undefined;
  /** The variables that were filled in. */
  readonly used?: readonly string[];
  /** The changes of the variables that were filled in. */
  readonly inherited?: readonly ValueChange[];
}

/**
 * The changes of some definitions. Of those with one name, the last one wins. `secretNames` are variables that are
 * filled into a password somewhere. Of them, and of all that is made of them, only the lengths are kept.
 */
export function findValueChanges(
  definitions: readonly Definition[],
  secretNames: ReadonlySet<string> = new Set(),
): readonly ValueChange[] {
  const byName = new Map<string, Definition[]>();
  for (const definition of definitions) addTo(byName, definition.name, definition);
  const changes = [...byName.values()].flatMap((ofName) => {
    const isSecret = ofName.some(({ used = [] }) => used.some((name) => secretNames.has(name)));
    const isHidden = ({ name, usedIn }: ValueChange): boolean =>
      secretNames.has(name) || (isSecret && usedIn === undefined);
    return changesOf(ofName).map((change) => (isHidden(change) ? concealValueChange(change) : change));
  });
  const isOrdinary = ({ cause }: ValueChange): number => Number(cause === 'expanded' || cause === 'notPassed');
  return changes.toSorted((a, b) => isOrdinary(a) - isOrdinary(b)).slice(0, valueChangesMax);
}

/** The field of POST /containers/create in which the lab's engine takes the changes. */
export const valueChangesField = (changes: readonly ValueChange[]): object =>
  changes.length === 0 ? {} : { DrydockValueChanges: changes };

function changesOf(definitions: readonly Definition[]): readonly ValueChange[] {
  const last = definitions.at(-1);
  if (last === undefined) return [];
  const { name, origin, written, value, inherited = [] } = last;
  if (value === undefined)
    return [toValueChange({ name, origin, written, value: '', cause: 'noValue', ...last.change })];
  const leftover = leftoverIn(value);
  const isPlain = last.change === undefined || last.change.cause === 'expanded';
  const change = isPlain && leftover ? { cause: leftover } : last.change;
  const loser = definitions.findLast((each) => each.value !== undefined && each.value !== value);
  const replaced = loser && { name, origin: loser.origin, written: loser.written, value, detail: origin };
  return [
    ...inherited.map((each) => ({ ...each, ...(each.name !== name && { usedIn: name }) })),
    ...(change ? [toValueChange({ name, origin, written, value, ...change })] : []),
    ...(replaced ? [toValueChange({ ...replaced, cause: 'replaced' })] : []),
  ];
}

/** A line of `docker run --env-file`, which is taken as it is, unlike Compose's. */
export function verbatimChangeOf(value: string): Definition['change'] {
  if (/\s#/.test(value)) return { cause: 'keptComment' };
  return /\$\{\w+\}|\$[A-Z_]{2}/.test(value) ? { cause: 'unexpanded' } : undefined;
}

/** A path without its folders. */
export const fileNameOf = (path: string): string =>
  path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
