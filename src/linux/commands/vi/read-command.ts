import { Unsupported } from './errors.ts';
import { control, isCancel, quoteKeys } from './keys.ts';
import type { Prefix, ViState } from './state.ts';

const countMax = 999_999;
/** These start commands of two keys. Both are read even for an unknown command, or the second would run by itself. */
const leaders: readonly string[] = [...'gzZ[]', control('w'), control('\\')];

/** Reads counts, a register and the name of a command. Counts multiply, also with that of `outer`. */
export async function readCommand({ input }: ViState, outer?: Prefix): Promise<{ name: string; prefix: Prefix }> {
  let { count = 1, hasCount = false, register = '"' } = outer ?? {};
  const log = outer === undefined ? '' : input.log;
  let key = await input.next();
  while (/^[1-9]$/.test(key) || (key === '"' && outer === undefined)) {
    if (key === '"') {
      register = await input.character();
      key = await input.next();
      continue;
    }
    let factor = 0;
    for (; /^\d$/.test(key); key = await input.next()) factor = Math.min(countMax, factor * 10 + Number(key));
    [count, hasCount] = [Math.min(countMax, count * factor), true];
  }
  const name = leaders.includes(key) ? key + (await input.character()) : key;
  input.log = log + name;
  return { name, prefix: { count, hasCount, register } };
}

/** Throws Unsupported for the clipboard and the other special registers. */
export function checkRegister(name: string): void {
  if (!/^[\w"-]$/.test(name)) throw new Unsupported(`the register ${quoteKeys(name)}`);
}

/** After a refused command that takes text, drops that text, which would otherwise run as commands. */
export async function refuseTyping(vi: ViState, refusal: Unsupported): Promise<never> {
  do vi.message = `${refusal.message}. Press Esc`;
  while (!isCancel(await vi.input.next()));
  throw refusal;
}
