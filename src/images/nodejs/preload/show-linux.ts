import fs from 'node:fs';
import Module from 'node:module';
import os from 'node:os';
import path from 'node:path';
import urls from 'node:url';
import { withSlashes } from './container-path.ts';
import { findAbsoluteImports } from './find-modules.ts';
import { inCodeFolder, inContainer, place } from './place.ts';

interface HiddenModule {
  _compile(content: string, file: string, ...more: unknown[]): unknown;
}

/** Makes the program see Linux on every machine. */
export function showLinux(): void {
  if (process.platform === 'win32') {
    usePosixPaths();
    showModulesWithSlashes();
  }
  Object.defineProperty(process, 'platform', { value: 'linux' });
  Object.defineProperties(os, { EOL: { value: '\n' }, devNull: { value: '/dev/null' } });
  os.type = () => 'Linux';
  os.release = () => fs.readFileSync('/proc/version', 'latin1').split(' ')[2] ?? '';
  os.version = () => '(simulated)';
}

/** Gives the program `path.posix` as `path`. Node.js's loaders need Windows' own, and freeze it. */
function usePosixPaths(): void {
  // Before Node.js 22.15, require.resolve() and import.meta.dirname give paths of Windows.
  const shown = (arg: unknown) =>
    typeof arg === 'string' && arg.startsWith(place.codeFolder) ? withSlashes(arg) : arg;
  for (const [name, original] of Object.entries(path.posix))
    if (typeof original === 'function')
      Reflect.set(path.posix, name, (...args: unknown[]) => Reflect.apply(original, undefined, args.map(shown)));
  for (const [owner, name] of [
    [Module, '_load'],
    [process, 'getBuiltinModule'],
  ] as const) {
    const load = Reflect.get(owner, name) as ((...args: unknown[]) => unknown) | undefined;
    if (load === undefined) continue;
    Reflect.set(owner, name, (...args: unknown[]) =>
      args[0] === 'path' || args[0] === 'node:path' ? path.posix : load.apply(owner, args),
    );
  }
  if (Module.registerHooks === undefined) rewritePathImports();
}

/** Before Node.js 22.15, `import` has no hook. Its loader reads each module with this function, by its URL. */
function rewritePathImports(): void {
  const { readFile } = fs.promises;
  Reflect.set(fs.promises, 'readFile', async (...args: Parameters<typeof readFile>) => {
    const [file, options] = args;
    const content = await readFile(...args);
    if (!(file instanceof URL) || options !== undefined || !/\.m?js$/.test(file.pathname)) return content;
    return Buffer.from(String(content).replace(/\bfrom ?['"](?:node:)?path(?=['"])/g, '$&/posix'));
  });
}

/** Converts the paths of modules on their way to the program, as in `__dirname`, and on their way back. */
function showModulesWithSlashes(): void {
  const prototype = Module.prototype as unknown as HiddenModule;
  const compile = prototype._compile;
  prototype._compile = function (content, file, ...more) {
    // The hook must be there before an ES module imports `path`.
    if (more[0] === 'module' || /^(?:import|export)\b|\bimport\(/m.test(content)) findAbsoluteImports();
    return compile.call(this, content, withSlashes(file), ...more);
  };
  const { fileURLToPath } = urls;
  // Windows refuses a URL without a drive, so the URL borrows one.
  urls.fileURLToPath = (url) =>
    withSlashes(fileURLToPath(new URL(url).href.replace('file:///', 'file:///C:/'))).slice(3);
  const { pathToFileURL } = urls;
  if (Module.registerHooks !== undefined)
    urls.pathToFileURL = (file) => pathToFileURL(inContainer(file), { windows: false });
  const { createRequire } = Module;
  Module.createRequire = (file) => createRequire(inCodeFolder(String(file).startsWith('file:') ? new URL(file) : file));
}
