import { hash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import manifest from '../package.json' with { type: 'json' };
import { buildAll } from './build.ts';
import { openBuildCache } from './build-cache.ts';
import { exitWithError } from './command.ts';
import { offlinePage } from './offline-page.ts';
import { requireWheels } from './python/python-files.ts';
import { findRepository, repositoryFields } from './repository.ts';
import { root } from './root.ts';

/** The largest VSIX that we ship, in bytes. */
const vsixBytesMax = 50_000_000;
/** The largest extension entry, in bytes: it is read at every start of VS Code. */
const extensionBytesMax = 100 * 1024;

const packed = [
  'media',
  'package.nls.json',
  'package.nls.ko.json',
  'README.md',
  'README.ko.md',
  'docs',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'LICENSE',
  '.vscodeignore',
];

interface PackageOptions {
  /** The address from `findRepository`. Without it, there is no *Report a bug*, and the listing has no pictures or links. */
  readonly repository?: string | undefined;
  /** Scans the files for secrets, which takes seconds. */
  readonly isRelease?: boolean;
}

const step = openBuildCache(root, [
  'package.json',
  'scripts/package.ts',
  'scripts/offline-page.ts',
  'scripts/repository.ts',
]);

/** Builds everything and packs drydock-<version>.vsix. Resolves with its path. Throws if pip can't be had, or a file is too large. */
export async function packageVsix(
  { repository: url, isRelease = false }: PackageOptions = {},
  folder: string = root,
): Promise<string> {
  await requireWheels();
  await buildAll();
  if (url !== undefined && !existsSync(path.join(root, 'dist', 'python', 'pip.zip')))
    throw new Error('a package to publish needs pip: see the warning above');
  const vsix = path.join(folder, `drydock-${manifest.version}.vsix`);
  await packIfChanged(vsix, ['dist', ...packed], { repository: url, isRelease });
  checkSize(vsix, vsixBytesMax);
  checkSize(path.join(root, 'dist', 'extension.js'), extensionBytesMax);
  return vsix;
}

/**
 * Builds everything, and packs the extension with only the entry of dist. Whoever installs it copies the rest of dist
 * there, which is much quicker than to compress and unpack it.
 */
async function packageWithoutDist(vsix: string): Promise<string> {
  await requireWheels();
  await buildAll();
  await packIfChanged(vsix, ['dist/extension.js', ...packed], {});
  return vsix;
}

/** Only `npm run package` reads the environment, so that tests and `npm start` pack the same on GitHub as elsewhere. */
async function packageRelease(repositoryFlag: string | undefined): Promise<string> {
  return packageVsix({ repository: findRepository(repositoryFlag, process.env), isRelease: true });
}

async function packIfChanged(vsix: string, names: readonly string[], options: PackageOptions): Promise<void> {
  await step(JSON.stringify([vsix, options]), async () => {
    await pack(vsix, names, options);
    return { inputs: names, outputs: [vsix] };
  });
}

async function pack(
  vsix: string,
  names: readonly string[],
  { repository: url, isRelease }: PackageOptions,
): Promise<void> {
  // vsce reads every file in its folder, so it gets a folder that contains only the files to pack.
  const folder = path.join(root, '.vscode-test', `package-${hash('sha256', vsix).slice(0, 8)}`);
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  for (const name of names) await cp(path.join(root, name), path.join(folder, name), { recursive: true });
  // A published extension's page loads the README's pictures from the repository.
  if (url !== undefined) await rm(path.join(folder, 'media', 'readme'), { recursive: true, force: true });
  else
    for (const name of ['README.md', 'CHANGELOG.md'])
      await writeFile(path.join(folder, name), offlinePage(await readFile(path.join(root, name), 'utf8')));
  // These fields are for the npm package and the clone.
  const { files: _, scripts: __, ...extension } = manifest;
  const published = url === undefined ? extension : { ...extension, ...repositoryFields(url) };
  await writeFile(path.join(folder, 'package.json'), JSON.stringify(published, null, 2));
  const { createVSIX } = await import('@vscode/vsce');
  await createVSIX({
    cwd: folder,
    packagePath: vsix,
    dependencies: false,
    allowMissingRepository: true,
    rewriteRelativeLinks: url !== undefined,
    ...(url === undefined ? {} : { baseContentUrl: `${url}/blob/HEAD`, baseImagesUrl: `${url}/raw/HEAD` }),
    skipLicense: false,
    allowPackageAllSecrets: !isRelease,
    allowPackageEnvFile: !isRelease,
  });
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
}

function checkSize(file: string, bytesMax: number): void {
  const { size } = statSync(file);
  if (size > bytesMax) throw new Error(`${path.relative(root, file)} has ${size} bytes; the budget is ${bytesMax}`);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const options = { repository: { type: 'string' }, 'without-dist': { type: 'string' } } as const;
  const { repository, 'without-dist': target } = parseArgs({ options }).values;
  const packing = target === undefined ? packageRelease(repository) : packageWithoutDist(target);
  const vsix = await packing.catch(exitWithError);
  console.log(`${path.relative(root, vsix)}: ${(statSync(vsix).size / 1e6).toFixed(2)} MB`);
}
