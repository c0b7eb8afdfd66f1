// What happens to a value between the user's file and the program. Docker's client records it, and Why? shows it.
import { findSecrets, isSecretName, isUsualVariable } from './masking/index.ts';

/**
 * dollars: `$$` became `$`. unset: a variable without a value became nothing. expanded: variables were filled in.
 * unexpanded: a reference stayed. comment: ` #` began a comment. scalar: YAML read a number, a boolean or a date.
 * replaced: another definition won. quotes, keptComment, whitespace: these stayed in the value. noValue: the name
 * stands alone, and the shell lacks it. notPassed: only Compose's own .env has it.
 */
export type ValueChangeCause =
  | 'dollars'
  | 'unset'
  | 'expanded'
  | 'unexpanded'
  | 'comment'
  | 'scalar'
  | 'replaced'
  | 'quotes'
  | 'keptComment'
  | 'whitespace'
  | 'noValue'
  | 'notPassed';

/** A value that a program does not get as it seems to be written. */
export interface ValueChange {
  /** A variable, or a field such as `command`. */
  readonly name: string;
  readonly cause: ValueChangeCause;
  /** Where it is written: a file's name, `-e`, or `env[2]`. */
  readonly origin: string;
  /** For `replaced`, the origin that has won. For `unset`, the variable. */
  readonly detail?: string | undefined;
  /** The program's variable, if this one is only filled into it. */
  readonly usedIn?: string | undefined;
  /** Both texts are absent for a secret. */
  readonly written?: string | undefined;
  readonly value?: string | undefined;
  readonly writtenLength: number;
  readonly length: number;
}

/** For one container. */
export const valueChangesMax: number = 32;
/** A longer value is a file, and only its length is kept. */
const shownLengthMax = 120;

/** Makes the record of a change. Of what may be a secret, it keeps only the lengths. */
export function toValueChange(
  change: Omit<ValueChange, 'writtenLength' | 'length'> & { readonly written: string; readonly value: string },
  isSecret = false,
): ValueChange {
  const { written, value } = change;
  const lengths = { writtenLength: [...written].length, length: [...value].length };
  const isLong = Math.max(written.length, value.length) > shownLengthMax;
  const whole = { ...change, ...lengths };
  return isSecret || isLong || maybeSecret(change) ? concealValueChange(whole) : whole;
}

/** The same change without its texts, for one that turns out to be of a secret. */
export function concealValueChange(change: ValueChange): ValueChange {
  const { written, value: _, detail, ...rest } = change;
  if (written === undefined) return change;
  // In `pa$word`, the name of the unset variable is a part of the password.
  const isReference = written.includes(`\${${detail}}`) && isUsualVariable(detail ?? '');
  return { ...rest, ...((change.cause !== 'unset' || isReference) && { detail }) };
}

function maybeSecret({ name, usedIn = '', written = '', value = '' }: Partial<ValueChange>): boolean {
  const references = written.match(/(?<=\$[({]?)\w+/g) ?? [];
  const hasSecret = (text: string): boolean => /:\/\/.*@/s.test(text) || findSecrets(`${name}=${text}`).length > 0;
  return [name ?? '', usedIn, ...references].some(isSecretName) || hasSecret(written) || hasSecret(value);
}

/** What a value has kept, although most tools would have removed it. */
export function leftoverIn(value: string): 'quotes' | 'whitespace' | undefined {
  if (/^(["'])[^"']*\1$/.test(value.trim())) return 'quotes';
  return value !== value.trim() && !value.trim().includes('\n') ? 'whitespace' : undefined;
}
