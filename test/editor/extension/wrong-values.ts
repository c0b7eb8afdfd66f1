import * as fc from 'fast-check';

const wrongValues: readonly unknown[] = [null, 'text', ['text'], [null], { key: 'text' }];

/** JSON texts of a value, each with one part replaced by null, a string, a list or a map. The seed chooses them. */
export async function withOneValueReplaced(value: unknown, seed: number, count: number): Promise<readonly string[]> {
  let parts = 0;
  JSON.stringify(value, (_, part: unknown) => {
    parts++;
    return part;
  });
  const choice = fc.noBias(fc.tuple(fc.nat(parts - 1), fc.constantFrom(...wrongValues)));
  const choices = await fc.sample(choice, { seed, numRuns: count });
  return choices.map(([chosen, wrong]) => {
    let at = 0;
    return JSON.stringify(value, (_, part: unknown) => (at++ === chosen ? wrong : part));
  });
}
