import { type BuildOptions, build } from 'esbuild';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { expect, it } from 'vitest';
import { splitChunks } from '../../scripts/split/split-chunks.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const sources = {
  'main.ts': `import { make as renamed } from './deferred/make.ts';
export { ran, Thing } from './state.ts';
export const now = () => renamed();
export const later = async () => (await import('./lazy/one.ts')).make();
export const other = () => import('./lazy/other.ts');
export const state = () => import('./state.ts');`,
  'state.ts': 'export class Thing {}\nexport const ran: string[] = [];',
  'deferred/make.ts': `import { ran, Thing } from '../state.ts';\nran.push('make');\nexport const make = () => new Thing();`,
  'lazy/one.ts': `import { ran } from '../state.ts';\nexport { make } from '../deferred/make.ts';\nran.push('one');`,
  'lazy/other.ts': `import { ran } from '../state.ts';\nran.push('other');`,
};

function createProject() {
  const root = temporaryFolder();
  const dist = path.join(root, 'dist');
  const options: BuildOptions = {
    absWorkingDir: root,
    entryPoints: ['src/main.ts'],
    outdir: dist,
    bundle: true,
    platform: 'node',
    logLevel: 'silent',
    plugins: [splitChunks(['src/deferred/'])],
  };
  return {
    dist,
    start: () => createRequire(import.meta.url)(path.join(dist, 'main.js')),
    async build(changes: Readonly<Record<string, string>> = {}) {
      for (const [name, source] of Object.entries({ ...sources, ...changes })) {
        mkdirSync(path.dirname(path.join(root, 'src', name)), { recursive: true });
        writeFileSync(path.join(root, 'src', name), source);
      }
      await build(options);
    },
  };
}

it('makes a file of each folder, whose modules run once, when they are needed, and share classes and state', async () => {
  const project = createProject();
  await project.build();
  expect(readdirSync(project.dist).sort()).toEqual(['main.deferred.js', 'main.js', 'main.lazy.js']);
  const { ran, Thing, now, later, state } = project.start();
  expect(ran).toEqual([]);
  expect(now()).toBeInstanceOf(Thing);
  expect(await later()).toBeInstanceOf(Thing);
  expect((await state()).Thing).toBe(Thing);
  expect(ran).toEqual(['make', 'one']);
});

it('writes the files again in a second build with the same options', async () => {
  const project = createProject();
  await project.build();
  rmSync(project.dist, { recursive: true });
  await project.build();
  expect(readdirSync(project.dist).sort()).toEqual(['main.deferred.js', 'main.js', 'main.lazy.js']);
});

it('refuses a chunk that is gone or from another build, each time, and runs nothing of it', async () => {
  const project = createProject();
  await project.build();
  const { ran, now, later } = project.start();
  await project.build({ 'lazy/other.ts': 'export const isNew = true;' });
  rmSync(path.join(project.dist, 'main.deferred.js'));
  for (let attempt = 0; attempt < 2; attempt++) {
    expect(now).toThrow("Drydock was updated or removed while it was running, and can't load deferred.");
    await expect(later()).rejects.toThrow("Drydock was updated or removed while it was running, and can't load lazy.");
  }
  expect(ran).toEqual([]);
});

it('names a deferred module that is used before the main chunk has run', async () => {
  const project = createProject();
  await project.build({ 'state.ts': `import { make } from './deferred/make.ts';\n${sources['state.ts']}\nmake();` });
  expect(project.start).toThrow('src/deferred/make.ts is deferred, but the main chunk uses it at its top level');
});

it('keeps nothing for an import() in unused code', async () => {
  const project = createProject();
  await project.build({
    'package.json': '{ "sideEffects": false }',
    'main.ts': "export { used } from './index.ts';\nconst unused = () => import('./lazy/one.ts');",
    'index.ts': "export const used = 1;\nexport * from './table.ts';",
    'table.ts': "export const table = JSON.parse('123456789');",
    'lazy/one.ts': "export { table } from '../index.ts';",
  });
  expect(readdirSync(project.dist)).toEqual(['main.js']);
  expect(readFileSync(path.join(project.dist, 'main.js'), 'utf8')).not.toContain('123456789');
});

it('refuses a default import from another chunk', async () => {
  const changes = {
    'deferred/value.ts': 'export default 1;',
    'lazy/other.ts': "import value from '../deferred/value.ts';\nexport const two = value + 1;",
  };
  await expect(createProject().build(changes)).rejects.toThrow(
    "can't import the default export of src/deferred/value.ts",
  );
});
