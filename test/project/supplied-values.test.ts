import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../../src/base/index.ts';
import {
  applyValuesFiles,
  findHiddenEdits,
  mergedValues,
  type Supplied,
  valuesToRender,
} from '../../src/project/release/supplied-values.ts';

const dev = (values: JsonObject) => ({ name: 'dev.yaml', values });
const prod = (values: JsonObject) => ({ name: 'prod.yaml', values });
/** As after `helm install -f … --set …`. */
const installed = (files: ReturnType<typeof dev>[], set: JsonObject = {}): Supplied => ({
  config: mergedValues([...files, { name: '', values: set }]),
  values_files: files,
});

describe('the supplied values after an apply', () => {
  it.each([
    ['keep what --set gave', installed([dev({ a: 1 })], { b: 2 }), [dev({ a: 1 })], { a: 1, b: 2 }],
    ['keep --set over a key that was not edited', installed([dev({ a: 1 })], { a: 2 }), [dev({ a: 1 })], { a: 2 }],
    ['keep a file that is not listed', installed([dev({ a: 1 }), prod({ a: 2 })]), [dev({ a: 1 })], { a: 2 }],
    ['take an edited key, also over --set', installed([dev({ a: 1 })], { a: 2 }), [dev({ a: 3 })], { a: 3 }],
    ['lose a removed key', installed([dev({ a: { b: 1 }, c: 1 })]), [dev({ c: 1 })], { c: 1 }],
    ['keep a removed key that --set gave too', installed([dev({ a: 1 })], { a: 2 }), [dev({})], { a: 2 }],
    [
      'keep the siblings of a removed table',
      installed([dev({ a: { b: 1 } })], { a: { c: 2 } }),
      [dev({})],
      { a: { c: 2 } },
    ],
    ['fall back to another file', installed([prod({ a: 1 }), dev({ a: 2 })]), [dev({})], { a: 1 }],
    ['replace a list whole', installed([dev({ a: [1, 2] })]), [dev({ a: [1] })], { a: [1] }],
    ['take a null, which deletes a default', installed([dev({ a: { b: 1 } })]), [dev({ a: null })], { a: null }],
    ['take a file that the release does not know', { config: { a: 1, b: 1 } }, [dev({ a: 2 })], { a: 2, b: 1 }],
  ])('%s', (_, before, listed, wanted) => {
    expect(applyValuesFiles(before, listed).config).toEqual(wanted);
  });

  it('follow a change of the target, and the change back', () => {
    const inProd = applyValuesFiles(installed([dev({ a: 1, b: 1 })]), [prod({ a: 2 })]);
    expect(inProd.config).toEqual({ a: 2, b: 1 });
    expect(applyValuesFiles(inProd, [dev({ a: 1, b: 1 })]).config).toEqual({ a: 1, b: 1 });
  });

  const key = fc.constantFrom('a', 'b', 'c');
  const { table } = fc.letrec((tie) => ({
    table: fc.dictionary(key, fc.oneof({ maxDepth: 3 }, fc.constantFrom(1, 2, null, [1]), tie('table')), {
      noNullPrototype: true,
    }),
  })) as { table: fc.Arbitrary<JsonObject> };

  it('are those of a new install, if one file gives them all', async () => {
    await fc.assert(
      fc.property(table, table, (before, after) => {
        expect(applyValuesFiles(installed([dev(before)]), [dev(after)]).config).toEqual(after);
      }),
    );
  });

  it('stay as they are, if no file was edited', async () => {
    await fc.assert(
      fc.property(table, table, table, (listed, other, set) => {
        const before = installed([dev(listed), prod(other)], set);
        expect(applyValuesFiles(before, [dev(listed)]).config).toEqual(before.config);
      }),
    );
  });

  it('reach the templates as integers if --set gave them', () => {
    expect(valuesToRender(installed([dev({ a: 1 })], { b: 1_000_000, c: 0.5 }))).toEqual({
      a: 1,
      b: 1_000_000n,
      c: 0.5,
    });
  });
});

it('finds the edits of values.yaml that a supplied value hides', () => {
  const stored = { a: 1, b: { c: 1 }, d: 1, e: 1, f: 1 };
  const edited = { a: 2, b: { c: 2 }, d: 2, e: 1, f: 2 };
  expect(findHiddenEdits(stored, edited, { a: 3, b: null, e: 3, f: 2 })).toEqual([
    { path: ['a'], edited: 2, supplied: 3 },
    { path: ['b'], edited: { c: 2 }, supplied: null },
  ]);
});
