/** The package path-browserify, which is Node.js' code for POSIX. */
import paths from 'path-browserify';
import { DesktopOnlyError } from '../refusals.ts';

export const { basename, delimiter, dirname, extname, format, isAbsolute, join, normalize, parse, sep } = paths;
export const { relative, resolve } = paths;
export const posix = paths;

const refuse = (): never => {
  throw new DesktopOnlyError('A path of Windows');
};

/** Only what our source asks on every system. */
export const win32 = {
  sep: '\\',
  delimiter: ';',
  isAbsolute: (path: string): boolean => /^(?:[a-z]:)?[\\/]/i.test(path),
  basename: (path: string, suffix?: string): string => basename(toSlashes(path), suffix),
  extname: (path: string): string => extname(toSlashes(path)),
  normalize: (path: string): string =>
    /^(?:[a-z]:|[\\/]{2})/i.test(path) ? refuse() : normalize(toSlashes(path)).replaceAll('/', '\\'),
  dirname: refuse,
  join: refuse,
  parse: refuse,
  relative: refuse,
  resolve: refuse,
};

const toSlashes = (path: string): string => path.replace(/^[a-z]:/i, '').replaceAll('\\', '/');
