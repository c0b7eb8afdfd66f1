/** Thrown for what only the desktop can do. */
export class DesktopOnlyError extends Error {
  readonly code = 'ERR_DESKTOP_ONLY';
  readonly what: string;

  constructor(what: string) {
    super(`${what} needs Drydock on the desktop`);
    this.what = what;
  }
}

/**
 * The exports of Node.js' modules that refuse on purpose, by module. The web build adds each as a function that throws
 * DesktopOnlyError, also when it is called with `new`. Any other name that a replacement lacks fails the build.
 */
export const refusals: Readonly<Record<string, readonly string[]>> = {
  child_process: ['execFile', 'execFileSync', 'fork', 'spawn', 'spawnSync'],
  inspector: ['Session'],
  module: ['createRequire'],
  v8: ['setFlagsFromString'],
  vm: ['runInNewContext'],
  zlib: ['brotliCompress', 'brotliDecompress', 'brotliDecompressSync'],
};
