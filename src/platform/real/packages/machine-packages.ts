import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Packages } from '../../packages.ts';
import { platform } from '../systems/index.ts';
import { createMachineNpm } from './machine-npm.ts';
import { createNodeCache } from './node-cache.ts';
import type { PackageOptions } from './package-options.ts';

/** The npm registry and Python's package index, as this machine reaches them. Nothing happens until a method is called. */
export function createPackages(options: PackageOptions): Packages {
  const { cacheFolder, environment, downloads } = options;
  const off = {
    fetchNode: () => Promise.reject(new Error('downloads are switched off')),
    findNode: async () => undefined,
  };
  return {
    ownNodeVersion: process.versions.node,
    ...(downloads ? createNodeCache(path.join(cacheFolder, `node-${platform}-${process.arch}`), environment) : off),
    runNpm: createMachineNpm(options),
    async pythonIndex(defaultUrlFile) {
      const { openPythonIndex } = await import('./python-index.ts');
      return openPythonIndex(options, await readFile(defaultUrlFile, 'utf8').catch(() => undefined));
    },
  };
}
