/**
 * Shows modules their paths in the container. Node.js's loaders keep those of the copy on the machine, because they read
 * the disk without `fs`. So a module that asks for its path gets a prelude, which replaces the values that it was given.
 */
import fs from 'node:fs';
import Module from 'node:module';
import path from 'node:path';
import urls from 'node:url';
import vm from 'node:vm';
import { preludeEnd, preludeStart, withSlashes } from './container-path.ts';
import { findAbsoluteImports, unknownImport } from './find-modules.ts';
import { unless } from './fs/call-runtime.ts';
import { inCodeFolder, inContainer, isInCodeFolder } from './place.ts';
import { preludeLengths, withContainerPaths, withContainerText } from './stack-traces.ts';

interface HiddenModule extends Module {
  _compile(content: string, file: string, ...more: unknown[]): unknown;
}

interface HiddenLoader {
  _cache: object;
  _resolveFilename(request: string, parent: Module | null | undefined, ...more: unknown[]): string;
}

/** The name of the functions that the preludes call: one of each CommonJS module, and a global one. */
const preludeName = 'drydock:paths';
/** In an ES module, `this` is undefined. Node.js may find out only later which kind a file is. */
const commonPrelude = `this&&([__filename,__dirname]=module["${preludeName}"](require));`;
const metaPrelude = `globalThis["${preludeName}"](import.meta);`;
const asksForPath = /__dirname|__filename|require\.resolve/;
/** Matches code that has 'use strict' among its first strings, after any comments. */
const strictStart = /^(?:[\s;]|\/\/.*[\r\n]|\/\*[^*]*\*+(?:[^/*][^*]*\*+)*\/|'use \w+'|"use \w+")*?['"]use strict['"]/;
/** Without hooks, before Node.js 22.15, import() needs the paths of the copy. */
const importsContainerPaths = Module.registerHooks !== undefined;

const { openSync, fstatSync, readSync, writeSync, closeSync } = fs;
const { pathToFileURL } = urls;
/** The program's private folder on the machine. */
const ownFolder = process.cwd();

const shown = (file: string): string => (isInCodeFolder(file) ? inContainer(file) : file);

/** Makes `__dirname`, `import.meta`, `require.resolve`, `require.cache` and `module` show the container's paths. */
export function showContainerPaths(): void {
  showInCommonModules();
  resolveInCopy();
  if (!importsContainerPaths) return;
  showInEsModules();
  const { createRequire } = Module;
  Module.createRequire = (file) => withShownResolve(createRequire(file));
}

/** `require`, with a `resolve` that gives the container's paths. */
export function withShownResolve(require: NodeJS.Require): NodeJS.Require {
  const { resolve } = require;
  if (importsContainerPaths)
    require.resolve = Object.assign((...args: Parameters<typeof resolve>) => shown(resolve(...args)), resolve);
  return require;
}

/** The path of the main script for `process.argv`. It must equal the path that the script sees for itself. */
export function mainPathOf(main: string): string {
  return (importsContainerPaths ? inContainer : withSlashes)(inCodeFolder(main));
}

function showInCommonModules(): void {
  const prototype = Module.prototype as HiddenModule;
  const compile = prototype._compile;
  prototype._compile = function (content, file, ...more) {
    const keepsCopy = !importsContainerPaths && unknownImport.test(content);
    if (this.filename !== file || !isInCodeFolder(file) || keepsCopy) return compile.call(this, content, file, ...more);
    this.filename = inContainer(file);
    this.path = path.posix.dirname(this.filename);
    this.paths = (this.paths ?? []).filter(isInCodeFolder).map(inContainer);
    if (this.id === file) this.id = this.filename;
    if (this.id === '.') process.argv[1] &&= shown(process.argv[1]);

    const isEsModule = importsContainerPaths && usesImportMeta(content);
    const prelude = isEsModule ? metaPrelude : asksForPath.test(content) ? commonPrelude : undefined;
    return compile.call(this, prelude === undefined ? content : withPrelude(content, prelude, file), file, ...more);
  };
  Object.defineProperty(prototype, preludeName, {
    value(this: Module, require: NodeJS.Require) {
      withShownResolve(require);
      return [this.filename, this.path];
    },
  });
}

/** Lets Node.js's loader work with modules that have the container's paths. */
function resolveInCopy(): void {
  const loader = Module as unknown as HiddenLoader;
  const resolve = loader._resolveFilename;
  loader._resolveFilename = (request, parent, ...more) => {
    const filename = parent?.filename;
    try {
      if (parent && filename) parent.filename = inCodeFolder(filename); // its package.json is there
      return resolve.call(loader, request, parent, ...more);
    } catch (error) {
      throw withContainerPaths(error);
    } finally {
      if (parent && filename) parent.filename = filename;
    }
  };

  const keyOf = (key: string | symbol) =>
    typeof key === 'string' && key.startsWith('/') && !isInCodeFolder(key) ? inCodeFolder(key) : key;
  loader._cache = new Proxy(loader._cache, {
    get: (cache, key) => Reflect.get(cache, keyOf(key)),
    set: (cache, key, value) => Reflect.set(cache, keyOf(key), value),
    has: (cache, key) => Reflect.has(cache, keyOf(key)),
    deleteProperty: (cache, key) => Reflect.deleteProperty(cache, keyOf(key)),
    getOwnPropertyDescriptor: (cache, key) => Reflect.getOwnPropertyDescriptor(cache, keyOf(key)),
    ownKeys: (cache) => Object.keys(cache).map(shown),
  });
}

/** A hook for loading would change how Node.js runs the CommonJS that it imports. So this goes through its use of `fs`. */
function showInEsModules(): void {
  const { readFileSync, openSync: open } = fs;
  const { readFile } = fs.promises;
  const isOfLoader = (file: unknown): file is URL => file instanceof URL && isInCodeFolder(file);
  const withMeta = (file: unknown, content: string | Buffer): string | Buffer => {
    const asks = isOfLoader(file) && !file.pathname.endsWith('.json') && content.includes('import.meta');
    if (!asks || !usesImportMeta(String(content))) return content;
    return Buffer.from(withPrelude(String(content), metaPrelude, file.href));
  };
  Object.assign(fs.promises, {
    readFile: async (...args: Parameters<typeof readFile>) => withMeta(args[0], await readFile(...args)),
  });
  Object.assign(fs, {
    readFileSync: (...args: Parameters<typeof readFileSync>) => withMeta(args[0], readFileSync(...args)),
    // The loader may have kept the original readFileSync, which needs a file of the machine.
    openSync(...args: Parameters<typeof open>): number {
      const [file] = args;
      const content = isOfLoader(file) ? unless(['ENOENT'], () => readFromCopy(file)) : undefined;
      const changed = content && withMeta(file, content);
      return changed === content ? open(...args) : openWith(changed as Buffer);
    },
  });

  const showMeta = (meta: ImportMeta) => {
    const { resolve } = meta;
    const filename = inContainer(new URL(meta.url));
    const dirname = path.posix.dirname(filename);
    const url = withContainerText(meta.url);
    Object.assign(meta, { url, filename, dirname, resolve: (name: string) => withContainerText(resolve(name)) });
    findAbsoluteImports();
  };
  Object.defineProperty(globalThis, preludeName, { value: showMeta });
}

function readFromCopy(file: URL): Buffer {
  const descriptor = openSync(file, 'r');
  const content = Buffer.allocUnsafe(fstatSync(descriptor).size);
  const count = readSync(descriptor, content);
  closeSync(descriptor);
  return content.subarray(0, count);
}

function openWith(content: Buffer): number {
  const file = path.join(ownFolder, 'module');
  const descriptor = openSync(file, 'w');
  for (let done = 0; done < content.length;) done += writeSync(descriptor, content, done);
  closeSync(descriptor);
  return openSync(file, 'r');
}

/** CommonJS may have these words too, but only in a string or a comment. */
function usesImportMeta(content: string): boolean {
  if (!content.includes('import.meta')) return false;
  try {
    vm.compileFunction(content);
    return false;
  } catch {
    return true;
  }
}

/** The prelude gets no line of its own, so that the numbers of lines stay right. */
function withPrelude(content: string, code: string, file: string): string {
  const source = content.replace(/^\uFEFF?#!/, '//');
  const prelude = `${preludeStart}${strictStart.test(source.slice(0, 64 * 1024)) ? '"use strict";' : ''}${code}${preludeEnd}`;
  for (const name of file.startsWith('file:') ? [file] : [file, withSlashes(file), pathToFileURL(file).href])
    preludeLengths.set(name, prelude.length);
  return prelude + source;
}
