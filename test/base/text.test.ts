import { expect, it } from 'vitest';
import { fillPlaceholders, globBase } from '../../src/base/index.ts';

it('fills placeholders in any order, and does not fill those in the values', () => {
  expect(fillPlaceholders('{1} of {0}, {1}', ['{1}', 0])).toBe('0 of {1}, 0');
});

it('keeps a placeholder that has no value', () => {
  expect(fillPlaceholders('{0} and {1}', ['web'])).toBe('web and {1}');
});

it('fills placeholders with two digits', () => {
  expect(fillPlaceholders('{10}', [...'abcdefghijk'])).toBe('k');
});

it('finds the base of a glob, also after a very long name', () => {
  expect(['src/a*.js', '*.json', 'a/b', '/a/[bc]/d?'].map(globBase)).toEqual(['src/', '', 'a/b', '/a/']);
  expect(globBase(`${'a'.repeat(1_000_000)}/*`)).toHaveLength(1_000_001);
});
