import { expect, it } from 'vitest';
import { createSharing } from '../../src/base/index.ts';

it('gives the same frozen object for equal values, and remembers only the last few', () => {
  const shared = createSharing<{ readonly ids: readonly number[] }>();
  const first = shared({ ids: [1] });
  expect(Object.isFrozen(first.ids)).toBe(true);
  expect(shared({ ids: [2] })).toEqual({ ids: [2] });
  expect(shared({ ids: [1] })).toBe(first);
  for (const id of [3, 4, 5]) shared({ ids: [id] });
  expect(shared({ ids: [1] })).not.toBe(first);
});
