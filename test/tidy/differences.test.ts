import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';

const table = 'src/base/differences/';
const sentence = /(?:On a real cluster|With real Docker|On GitHub) this would/;
/** Python can't import the table. */
const exceptions = ['src/images/python/lib/_drydock/frameworks.py', 'src/images/python/lib/_drydock/pip/patches.py'];

const sources = globSync('src/**/*.{ts,tsx,py}', { cwd: root })
  .map((file) => ({ path: file.split(path.sep).join('/'), text: readFileSync(path.join(root, file), 'utf8') }))
  .filter((source) => !source.path.startsWith(table) && !source.path.includes('/generated/'));
const pathsWith = (pattern: RegExp): readonly string[] =>
  sources.flatMap((source) => (pattern.test(source.text) ? source.path : [])).sort();

it('only the table of differences says what an original would do', () =>
  expect(pathsWith(sentence)).toEqual(exceptions));

it('no program records a difference in words of its own', () =>
  expect(pathsWith(/\bnoteDifference\(\s*(?:serverText\(|['"`])/)).toEqual([]));
