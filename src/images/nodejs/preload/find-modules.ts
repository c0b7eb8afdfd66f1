import fs from 'node:fs';
import Module from 'node:module';
import path from 'node:path';
import urls from 'node:url';
import { isPlatformPackage } from '../platform-packages.ts';
import { unless } from './fs/call-runtime.ts';
import { treeFunctions } from './fs/tree-functions.ts';
import { inCodeFolder, isInCodeFolder, place } from './place.ts';
import { withContainerPaths } from './stack-traces.ts';
import { nativeAddonError } from './unsupported.ts';

interface HiddenModule {
  _findPath(request: string, folders: readonly string[] | null, ...more: unknown[]): string | false;
}

/** Matches import() with a path that may be absolute. */
export const unknownImport = /import\((?!['"][.\w@])/;
const { pathToFileURL } = urls;
const onDisk = { readFile: fs.readFileSync, realpath: fs.realpathSync.native };

/** Makes Node.js look for modules only in the copy of the container's code. It looks for them without `fs`. */
export function findModulesInContainer(): void {
  const modules = Module as unknown as HiddenModule;
  const findPath = withUncopiedMain(withPackagesFromDisk(modules._findPath));
  // Older versions have no hooks for import(). Tools make its absolute addresses with this function.
  if (Module.registerHooks === undefined) urls.pathToFileURL = (file) => pathToFileURL(inCodeFolder(file));
  const shared = (process.env.NODE_PATH ?? '').split(':').filter((folder) => folder !== '');
  modules._findPath = (request, given, ...more) => {
    if (path.isAbsolute(request)) return findPath(inCodeFolder(request), given, ...more) || findUncopied(request);
    const isRelative = request.startsWith('.');
    const folders = [...(given ?? []), ...(isRelative ? [] : shared)].map((folder) =>
      folder.startsWith(place.codeFolder) ? folder : inCodeFolder(folder),
    );
    const found = findPath(request, folders, ...more);
    if (!found && !isRelative && isPlatformPackage(request)) throw nativeAddonError(request, 'MODULE_NOT_FOUND');
    if (found || !(isRelative || /\/.*\.\w+$/.test(request))) return found;
    return folders.reduce<string | false>((file, folder) => file || findUncopied(path.join(folder, request)), false);
  };
}

let hasImportHook = false;

/**
 * Makes import('/app/a.js') work, and on Windows gives POSIX's `path`, from Node.js 22.15 on. This slows down every
 * require(), so call it only when the program has started, or if it may need it earlier.
 */
export function findAbsoluteImports(): void {
  if (hasImportHook) return;
  hasImportHook = true;
  Module.registerHooks?.({
    resolve(specifier, { importAttributes }, next) {
      const isImport = importAttributes !== undefined;
      if (isImport && path.sep !== '/' && /^(?:node:)?path$/.test(specifier)) return next('node:path/posix');
      if (!isImport) return next(specifier);
      try {
        return next(/^(?:\/|file:)/.test(specifier) ? inCopy(specifier) : specifier);
      } catch (error) {
        throw withContainerPaths(error);
      }
    },
  });
}

function inCopy(address: string): string {
  const url = new URL(address, 'file:///');
  return isInCodeFolder(address) ? address : pathToFileURL(inCodeFolder(url)).href + url.search + url.hash;
}

/**
 * Lets require() read packages from the copy. An app loads hundreds of their files, and each call to the runtime has to
 * wait for the cluster's other work.
 */
function withPackagesFromDisk(findPath: HiddenModule['_findPath']): HiddenModule['_findPath'] {
  const { readFileSync, realpathSync } = fs;
  // On Windows, the commands in .bin are copies instead of links.
  const isOfPackage = (file: string) => file.includes('node_modules') && !file.includes('.bin');
  let isFinding = false;
  let found: string | false | undefined;
  const realpath = (file: string, options?: fs.EncodingOption) =>
    isFinding && isOfPackage(file) ? onDisk.realpath(file) : realpathSync(file, options);
  const readFile = (file: string, options: BufferEncoding) => {
    const isLoading = typeof file === 'string' && file === found;
    found = undefined;
    const content = (isLoading && isOfPackage(file) ? onDisk.readFile : readFileSync)(file, options);
    if (isLoading && unknownImport.test(String(content))) findAbsoluteImports();
    return content;
  };
  Object.assign(fs, { readFileSync: readFile, realpathSync: Object.assign(realpath, { native: realpathSync }) });
  return (...args) => {
    isFinding = true;
    try {
      found = findPath(...args);
      return found;
    } finally {
      isFinding = false;
    }
  };
}

/** The `main` or `exports` of a package may name a file that is not in the copy, such as a style sheet. */
function withUncopiedMain(findPath: HiddenModule['_findPath']): HiddenModule['_findPath'] {
  return (...args) => {
    try {
      return findPath(...args);
    } catch (error) {
      const file = /^Cannot find module '(.+?)'/.exec((error as Error).message)?.[1];
      const found = file !== undefined && findUncopied(file);
      if (found === false) throw error;
      return found;
    }
  };
}

/** Finds a file that was written after the start, or has an unusual name. require() reads it through `fs`. */
function findUncopied(request: string): string | false {
  const files = ['', '.js', '.json', '/index.js'].map((ending) => request + ending);
  const isFile = (file: string) => treeFunctions.stat(file, { throwIfNoEntry: false })?.isFile();
  const found = unless(['EACCES'], () => files.find(isFile));
  return found !== undefined && inCodeFolder(treeFunctions.realpath(found));
}
