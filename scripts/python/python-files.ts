import { createHash } from 'node:crypto';
import { existsSync, globSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Plugin } from 'esbuild';
import { type PyodideAPI, loadPyodide } from 'pyodide';
import { messageOf } from '../../src/base/index.ts';
import { pythonVersion } from '../../src/images/python/python-version.ts';
import { root } from '../root.ts';
import { type Wheel, fetchWheels } from './fetch-wheels.ts';

const pyodideFolder = path.join(root, 'node_modules', 'pyodide');
const libFolder = path.join(root, 'src', 'images', 'python', 'lib');
const cacheFolder = path.join(root, 'node_modules', '.cache', 'drydock-python');
const standardLibrary = `python${pythonVersion.split('.', 2).join('')}.zip`;

/** Pyodide's modules are bundled as CommonJS. They get the bundle's own require(), and no `ws`. */
export const pyodideModules: Plugin = {
  name: 'pyodide-modules',
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^ws$/ }, () => ({ path: 'ws', namespace: 'empty' }));
    onLoad({ filter: /./, namespace: 'empty' }, () => ({ contents: '' }));
    onLoad({ filter: /pyodide\.asm\.mjs$/ }, async ({ path: file }) => ({
      contents:
        (await readFile(file, 'utf8')).replaceAll('import.meta.url', 'require_url()') +
        '\nfunction require_url() { return process.getBuiltinModule("node:url").pathToFileURL(__filename).href; }',
    }));
  },
};

/** Rejects with the cause if a build would lack pip and Flask, unless the user has accepted that. */
export async function requireWheels(): Promise<void> {
  if (process.env['DRYDOCK_ALLOW_NO_PIP'] === '1') return;
  await fetchWheels(cacheFolder).catch((error: unknown) => {
    throw new Error(
      `Drydock bundles pip and Flask, and can't download them: ${messageOf(error)}.
Check the network, or name a package index in PIP_INDEX_URL, a proxy in HTTPS_PROXY, or its CA file in PIP_CERT.
To build without them, set DRYDOCK_ALLOW_NO_PIP=1. Then pip does not work in containers.`,
    );
  });
}

/** Puts what the interpreter reads into its folder. Compiling takes seconds, so the results are kept for the next build. */
export async function copyPythonFiles(folder: string): Promise<void> {
  const { info } = JSON.parse(await readFile(path.join(pyodideFolder, 'pyodide-lock.json'), 'utf8'));
  if (info.python !== pythonVersion) throw new Error(`pyodide has Python ${info.python}: change python-version.ts`);
  const wheels = await fetchWheels(cacheFolder).catch((error: unknown): readonly Wheel[] => {
    if (messageOf(error).includes('checksum')) throw error;
    console.warn(`This build has no pip, and no Flask for lessons: ${messageOf(error)}. See docs/fidelity/python.md.`);
    return [];
  });
  const script = await readFile(path.join(import.meta.dirname, 'archives.py'), 'utf8');
  const own = new Map<string, string>();
  for (const name of globSync('**/*.py', { cwd: libFolder }).sort())
    own.set(name.replaceAll('\\', '/'), await readFile(path.join(libFolder, name), 'utf8'));
  const inputs = [await readFile(path.join(pyodideFolder, 'package.json'), 'utf8'), script];
  const libraries = await cached([...inputs, ...wheels.map(({ sha256 }) => sha256)], (made) =>
    makeLibraries(made, script, wheels),
  );
  const snapshot = await cached([...inputs, ...[...own].flat()], (made) => makeSnapshot(made, script, libraries, own));
  for (const made of [libraries, snapshot]) await cp(made, folder, { recursive: true });
  await cp(path.join(pyodideFolder, 'pyodide.asm.wasm'), path.join(folder, 'pyodide.asm.wasm'));
  await writeFile(path.join(folder, 'lock.json'), JSON.stringify({ info, packages: {} }));
}

/** Returns a folder that `make` has filled for these inputs, now or in an earlier build. */
async function cached(inputs: readonly string[], make: (folder: string) => Promise<void>): Promise<string> {
  const folder = path.join(cacheFolder, createHash('sha256').update(inputs.join('\0')).digest('hex').slice(0, 16));
  if (existsSync(folder)) return folder;
  await mkdir(cacheFolder, { recursive: true });
  const own = await mkdtemp(`${folder}-`);
  try {
    await make(own);
    await rename(own, folder).catch((error: unknown) => {
      if (!existsSync(folder)) throw error; // else another build was quicker
    });
  } finally {
    await rm(own, { recursive: true, force: true });
  }
  return folder;
}

/** The standard library, pip, and the wheels for lessons. */
async function makeLibraries(folder: string, script: string, wheels: readonly Wheel[]): Promise<void> {
  const pyodide = await loadPyodide();
  const archives = runScript(pyodide, script);
  const compile = (source: string, name: string, shownFolder: string) => {
    archives.compile_archive(source, '/tmp/made.zip', shownFolder);
    return writeFile(path.join(folder, name), pyodide.FS.readFile('/tmp/made.zip'));
  };
  await compile(`/lib/${standardLibrary}`, standardLibrary, `/lib/${standardLibrary}`);
  const pip = wheels.find(({ project }) => project === 'pip');
  if (pip === undefined) return;
  pyodide.FS.writeFile('/tmp/pip.whl', pip.bytes);
  await compile('/tmp/pip.whl', 'pip.zip', '/lib/pip.zip');
  await writeFile(path.join(folder, 'default-index.txt'), archives.default_index('/tmp/pip.whl'));
  const licences = wheels.map(({ name, bytes }) => {
    pyodide.FS.writeFile(`/tmp/${name}`, bytes);
    return `${name}\n\n${archives.licences(`/tmp/${name}`)}\n`;
  });
  await writeFile(path.join(folder, 'wheel-licences.json'), JSON.stringify(licences));
  const others = wheels.filter((wheel) => wheel !== pip);
  await mkdir(path.join(folder, 'drydock-wheels'));
  for (const { name, bytes } of others) await writeFile(path.join(folder, 'drydock-wheels', name), bytes);
  await writeFile(
    path.join(folder, 'drydock-wheels', 'index.json'),
    JSON.stringify(others.map(({ bytes: _, ...file }) => file)),
  );
}

/** The lab's own modules, and the interpreter's memory after it has imported them. */
async function makeSnapshot(folder: string, script: string, libraries: string, own: ReadonlyMap<string, string>) {
  const stdLibURL = path.join(libraries, standardLibrary);
  const pyodide = await loadPyodide({ stdLibURL, _makeSnapshot: true, env: { PYTHONINSPECT: '', LANG: 'C.UTF-8' } });
  for (const [name, text] of own) {
    pyodide.FS.mkdirTree(path.posix.dirname(`/tmp/lib/${name}`));
    pyodide.FS.writeFile(`/tmp/lib/${name}`, text);
  }
  // Only strings cross to JavaScript, because the snapshot can't hold other objects of it.
  pyodide.runPython(`${script}\ncompile_folder("/tmp/lib", "/lib/drydock.zip")`);
  pyodide.runPython('import sys; sys.path.append("/lib/drydock.zip"); import _drydock.snapshot as s; s.prepare()');
  await writeFile(path.join(folder, 'drydock.zip'), pyodide.FS.readFile('/lib/drydock.zip'));
  await writeFile(path.join(folder, 'memory.bin'), pyodide.makeMemorySnapshot());
}

function runScript(pyodide: PyodideAPI, script: string) {
  pyodide.runPython(script);
  return pyodide.pyimport('__main__');
}
