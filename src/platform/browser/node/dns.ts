import { isIP, resolveName } from '../net/addresses.ts';

type LookupOptions = number | { readonly all?: boolean; readonly family?: number };
type Found = { address: string; family: number };

/** A tab has no resolver: only addresses and `localhost` are found. */
export const promises = {
  async lookup(name: string, options: LookupOptions = {}): Promise<Found | Found[]> {
    const { all = false, family = 0 } = typeof options === 'number' ? { family: options } : options;
    const own = resolveName(name);
    const address = own !== name && family === 6 ? '::1' : own;
    const found = { address, family: isIP(address) };
    return all ? [found] : found;
  },
};

type Answer = (error: Error | null, address?: string | Found[], family?: number) => void;

/** `promises.lookup` with a callback. */
export function lookup(name: string, ...rest: [Answer] | [LookupOptions, Answer]): void {
  const [options, answer] = rest.length === 1 ? [{}, rest[0]] : rest;
  promises.lookup(name, options).then(
    (found) => process.nextTick(answer, null, ...(Array.isArray(found) ? [found] : [found.address, found.family])),
    (error: Error) => process.nextTick(answer, error),
  );
}
