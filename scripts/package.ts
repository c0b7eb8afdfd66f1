import { createVSIX } from '@vscode/vsce';
import { readFileSync, statSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildAll } from './build.ts';
import { root } from './root.ts';

/** The largest VSIX that we ship, in bytes. */
const vsixBytesMax = 40_000_000;
/** The largest extension entry, in bytes: it is read at every start of VS Code. */
const extensionBytesMax = 100 * 1024;

const packed = [
  'dist',
  'media',
  'package.json',
  'package.nls.json',
  'package.nls.ko.json',
  'README.md',
  'README.ko.md',
  'docs',
  'CHANGELOG.md',
  'LICENSE',
  '.vscodeignore',
];

/**
 * Builds everything and packs drydock-<version>.vsix. Resolves with its path. Throws if a file is larger than allowed.
 */
export async function packageVsix(): Promise<string> {
  await buildAll();
  const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as { version: string };
  const vsix = path.join(root, `drydock-${version}.vsix`);
  // vsce reads every file in its folder, so it gets a folder that contains only the files to pack.
  const folder = path.join(root, '.vscode-test', 'package');
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  for (const name of packed) await cp(path.join(root, name), path.join(folder, name), { recursive: true });
  await createVSIX({
    cwd: folder,
    packagePath: vsix,
    dependencies: false,
    allowMissingRepository: true,
    rewriteRelativeLinks: false,
    skipLicense: false,
  });
  checkSize(vsix, vsixBytesMax);
  checkSize(path.join(root, 'dist', 'extension.js'), extensionBytesMax);
  return vsix;
}

function checkSize(file: string, bytesMax: number): void {
  const { size } = statSync(file);
  if (size > bytesMax) throw new Error(`${path.relative(root, file)} has ${size} bytes; the budget is ${bytesMax}`);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const vsix = await packageVsix();
  console.log(`${path.relative(root, vsix)}: ${(statSync(vsix).size / 1e6).toFixed(2)} MB`);
}
