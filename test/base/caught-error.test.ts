import { expect, it } from 'vitest';
import { isStackOverflow } from '../../src/base/index.ts';

it('knows a stack overflow of this engine and of Firefox', () => {
  const recurse = (): number => recurse() + 1;
  const inFirefox = Object.assign(new Error('too much recursion'), { name: 'InternalError' });
  expect(recurse).toThrow(expect.toSatisfy(isStackOverflow));
  expect([inFirefox, new TypeError('x'), undefined].map(isStackOverflow)).toEqual([true, false, false]);
});
