import { jsonEqual } from '../../../base/index.ts';

/** The values of `matrix` for one run of a job. */
export type Combination = Readonly<Record<string, unknown>>;

/** GitHub's limit. */
const combinationsMax = 256;

/** All combinations of a matrix whose expressions are replaced. Without a matrix there is one, which is empty. Throws. */
export function combinationsOf(matrix: unknown): readonly Combination[] {
  if (matrix === undefined) return [{}];
  if (typeof matrix !== 'object' || matrix === null) throw new Error('The matrix must be a mapping');
  const { include = [], exclude = [], ...axes } = matrix as Readonly<Record<string, unknown>>;
  let all: Combination[] = Object.keys(axes).length === 0 ? [] : [{}];
  for (const [name, values] of Object.entries(axes)) {
    if (listOf(name, values).length === 0) throw new Error(`Matrix vector '${name}' does not contain any values`);
    all = limited(all.flatMap((others) => listOf(name, values).map((value) => ({ ...others, [name]: value }))));
  }
  const fits = (one: Combination, entry: object, counts: (name: string) => boolean) =>
    Object.entries(entry).every(([name, value]) => !counts(name) || jsonEqual(one[name], value));
  all = all.filter((one) => !listOf('exclude', exclude).some((entry) => fits(one, Object(entry), () => true)));
  const added: Combination[] = [];
  for (const entry of listOf('include', include).map(Object)) {
    // An entry extends each combination whose own values it leaves alone. If there is none, it is a new one.
    const isExtended = (one: Combination) => fits(one, entry, (name) => Object.hasOwn(axes, name));
    if (all.some(isExtended)) all = all.map((one) => (isExtended(one) ? { ...one, ...entry } : one));
    else added.push(entry);
  }
  if (all.length + added.length === 0) throw new Error('The matrix must have at least one combination');
  return limited([...all, ...added]);
}

function listOf(name: string, values: unknown): readonly unknown[] {
  if (!Array.isArray(values)) throw new Error(`'${name}' of the matrix must be a list`);
  return values;
}

function limited(all: Combination[]): Combination[] {
  if (all.length > combinationsMax) throw new Error(`A matrix may have at most ${combinationsMax} combinations`);
  return all;
}
