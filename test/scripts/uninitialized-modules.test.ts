import { type BuildFailure, type BuildOptions, build } from 'esbuild';
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { buildBundle } from '../../scripts/build.ts';
import { splitChunks } from '../../scripts/split/split-chunks.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const print = 'console.log(table?.[0]);';
const loadLater = "globalThis.later = () => import('./table.ts');";
const requireLater = "globalThis.later = () => require('./table.ts');";

/** The smallest program with the fault. It should print `set`. */
const faulty = {
  'package.json': '{"sideEffects":false}',
  'main.ts': `import { table } from './index.ts';\n${loadLater}\n${print}`,
  'index.ts': "export * from './table.ts';\nexport * from './other.ts';",
  'table.ts': "export const table = ['set'];",
  'other.ts': "export const other = ['set'];",
};
const requiring = { 'main.ts': `import { table } from './index.ts';\n${requireLater}\n${print}` };

/** What esbuild's bundle prints, and what our build says about the same sources. */
async function buildBoth(changes: Readonly<Record<string, string>>, more: BuildOptions = {}) {
  const root = temporaryFolder();
  mkdirSync(path.join(root, 'lazy'));
  for (const [name, text] of Object.entries({ ...faulty, ...changes })) writeFileSync(path.join(root, name), text);
  const options: BuildOptions = {
    absWorkingDir: root,
    entryPoints: ['main.ts'],
    outdir: path.join(root, 'dist'),
    bundle: true,
    minify: true,
    platform: 'node',
    logLevel: 'silent',
    ...more,
  };
  await build({ ...options });
  const printed = execFileSync(process.execPath, ['--no-warnings', 'dist/main.js'], { cwd: root, encoding: 'utf8' });
  const errors = await buildBundle(options).then(
    () => [],
    (failure: BuildFailure) => failure.errors.map(({ text }) => text),
  );
  return { printed: printed.trim(), errors };
}

// If these print `set` after an update of esbuild, the guard can go.
it.each<[string, Record<string, string>, BuildOptions?]>([
  ['an index file', {}],
  ['two index files', { 'index.ts': "export * from './inner.ts';", 'inner.ts': "export * from './table.ts';" }],
  [
    'a list of names before the index file',
    { 'index.ts': "export { table } from './inner.ts';", 'inner.ts': "export * from './table.ts';" },
  ],
  [
    'an index file, if only the index behind it is lazy',
    { 'table.ts': "export * from './data.ts';", 'data.ts': faulty['table.ts'] },
  ],
  [
    'an index file that only another program keeps',
    {
      'index.ts': `${faulty['index.ts']}\nexport const own = [1];`,
      'second.ts': `import { own } from './index.ts';\nconsole.log(own);`,
    },
    { entryPoints: ['main.ts', 'second.ts'] },
  ],
  ["an index file, with esbuild's chunks", requiring, { format: 'esm', splitting: true }],
  [
    'an index file, with our chunks',
    {
      'main.ts': `${requiring['main.ts']}\nglobalThis.one = () => import('./lazy/one.ts');`,
      'lazy/one.ts': 'export const one = [1];',
    },
    { plugins: [splitChunks()] },
  ],
])('refuses a module that stays uninitialized behind %s', async (_, changes, options) => {
  expect(await buildBoth(changes, options)).toEqual({
    printed: 'undefined',
    errors: [expect.stringContaining('main.ts takes table from table.ts, which esbuild leaves uninitialized')],
  });
});

it.each<[string, Record<string, string>, BuildOptions?]>([
  ['the index file lists the name', { 'index.ts': "export { table } from './table.ts';" }],
  ['another name is taken', { 'main.ts': `import { other as table } from './index.ts';\n${loadLater}\n${print}` }],
  ['the module is not lazy', { 'main.ts': `import { table } from './index.ts';\n${print}` }],
  ["esbuild's chunks take the place of the wrapper", {}, { format: 'esm', splitting: true }],
  [
    'our chunks take the place of the wrapper',
    {
      'main.ts': `${faulty['main.ts']}\nglobalThis.one = () => import('./lazy/one.ts');`,
      'lazy/one.ts': 'export const one = [1];',
    },
    { plugins: [splitChunks()] },
  ],
])('accepts a bundle in which %s', async (_, changes, options) => {
  expect(await buildBoth(changes, options)).toEqual({ printed: 'set', errors: [] });
});
