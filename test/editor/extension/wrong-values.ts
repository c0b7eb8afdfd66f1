import fc from 'fast-check';

const wrongValues: readonly unknown[] = [null, 'text', ['text'], [null], { key: 'text' }];

/** JSON texts of a value, each with one part replaced by null, a string, a list or a map. The seed chooses them. */
export function withOneValueReplaced(value: unknown, seed: number, count: number): readonly string[] {
  let parts = 0;
  JSON.stringify(value, (_, part: unknown) => {
    parts++;
    return part;
  });
  const choices = fc.sample(fc.tuple(fc.nat(parts - 1), fc.constantFrom(...wrongValues)), {
    seed,
    numRuns: count,
    unbiased: true,
  });
  return choices.map(([chosen, wrong]) => {
    let at = 0;
    return JSON.stringify(value, (_, part: unknown) => (at++ === chosen ? wrong : part));
  });
}
