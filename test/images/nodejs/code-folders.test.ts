import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { encodeText } from '../../../src/base/index.ts';
import { CodeFolders, findCode } from '../../../src/images/nodejs/code-folders.ts';
import { createFolderNode, FileSystem, folderName, Volume } from '../../../src/linux/kernel/index.ts';
import type { Processes } from '../../../src/platform/index.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** By path. A text that begins with an arrow is a link. */
type Files = Readonly<Record<string, string>>;

const packages: Files = Object.fromEntries([...'abcdefgh'].map((name) => [`/app/node_modules/${name}/index.js`, name]));

/** Copies on the real disk. `start` resolves when a container of a new image with these files has its copy. */
function createCopies() {
  const real = createRealWorld('/nonexistent').processes;
  const written: string[] = [];
  const processes: Processes = {
    ...real,
    async makeFolder(parent) {
      const folder = await real.makeFolder(parent);
      return {
        ...folder,
        fill(files) {
          written.push(...[...files].map((file) => file.path));
          return folder.fill(files);
        },
      };
    },
  };
  const folders = new CodeFolders(processes, temporaryFolder());
  return async function start(files: Files) {
    const search = findCode(containerWith(files));
    let step = search.next();
    while (step.done !== true) step = search.next();
    const code = folders.take(step.value, 'container');
    await code.filled;
    return { folder: (await code.folder).path, written: written.splice(0), release: code.release };
  };
}

function containerWith(files: Files): FileSystem {
  const image = new FileSystem(new Volume(createFolderNode(undefined)));
  for (const [file, text] of Object.entries(files)) {
    image.makeFolders(folderName(file));
    if (text.startsWith('->')) image.makeLink(text.slice(2), file);
    else image.writeFile(file, encodeText(text));
  }
  return new FileSystem(new Volume(image.rootVolume.root));
}

function filesIn(root: string, folder = ''): Files {
  const entries = readdirSync(root + folder, { withFileTypes: true }).flatMap((entry) => {
    const file = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return Object.entries(filesIn(root, file));
    if (entry.isFile()) return [[file, readFileSync(root + file, 'utf8')]];
    const target = path.resolve(root + folder, readlinkSync(root + file));
    return [[file, `->/${path.relative(root, target).replaceAll(path.sep, '/')}`]];
  });
  return Object.fromEntries(entries);
}

it('writes only what differs from the unused copy of an earlier build', async () => {
  const start = createCopies();
  const first = await start({ ...packages, '/app/server.js': 'one' });
  first.release();
  const second = await start({ ...packages, '/app/server.js': 'two' });
  expect(second.written).toEqual(['/app/server.js']);
  expect(filesIn(second.folder)).toEqual({ ...packages, '/app/server.js': 'two' });
});

it('leaves nothing of the earlier build, also where a file, a folder and a link have changed places', async () => {
  const start = createCopies();
  const before = {
    ...packages,
    '/app/gone/deep/secret.json': 'old',
    '/app/to-folder.js': 'file',
    '/app/to-file.js/index.js': 'folder',
    '/app/lib': '->/app/node_modules/a',
    '/app/moved': '->/app/node_modules/a',
  };
  const after = {
    ...packages,
    '/app/to-folder.js/index.js': 'folder',
    '/app/to-file.js': 'file',
    '/app/lib/index.js': 'own',
    '/app/moved': '->/app/node_modules/b',
  };
  const first = await start(before);
  first.release();
  const second = await start(after);
  expect([second.folder, filesIn(second.folder)]).toEqual([first.folder, after]);
});

it('leaves the copy of a running program alone', async () => {
  const start = createCopies();
  const first = await start({ ...packages, '/app/server.js': 'one' });
  const second = await start({ ...packages, '/app/server.js': 'two' });
  expect([first, second].map(({ folder }) => filesIn(folder)['/app/server.js'])).toEqual(['one', 'two']);
});

it.each([
  ['is of another app', { '/srv/main.js': 'other' }, packages],
  ['has names that differ only in case', { ...packages, '/app/a.js': '', '/app/A.js': '' }, packages],
])('does not take over a copy that %s', async (_, before, after) => {
  const start = createCopies();
  const first = await start(before);
  first.release();
  expect((await start(after)).folder).not.toBe(first.folder);
});
