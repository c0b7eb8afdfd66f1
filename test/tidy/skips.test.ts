import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';

it('skips a test only with a reason, by the options of support/needs.ts', () => {
  const files = globSync('test/**/*.ts', { cwd: root, exclude: ['test/browser'] });
  const skipsSilently = (file: string) => /\.(?:skipIf|runIf)\(/.test(readFileSync(path.join(root, file), 'utf8'));
  expect(files.length).toBeGreaterThan(0);
  expect(files.filter(skipsSilently)).toEqual([]);
});
