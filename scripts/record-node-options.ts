// node scripts/record-node-options.ts [OTHER_NODE…]
// Records the options that this Node.js accepts, and those that only the other binaries accept, for the lab's `node`.
// Names that were recorded before stay, so the binaries of old versions are needed only once.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './root.ts';

const file = join(root, 'src/images/nodejs/node-options.json');

/** Prints the names of Node.js' own options, each with whether it has a value. It must run in version 14. */
const listOwnOptions = `
  const internal = require('internal/options');
  const { options, aliases } = internal.getCLIOptionsInfo ? internal.getCLIOptionsInfo() : internal;
  const takesValue = (name) => options.has(name) && options.get(name).type > 2; // after no-op, V8's and boolean
  const own = [...options.keys()].map((name) => [name, takesValue(name)]);
  const other = [...aliases].map(([name, words]) => [name, takesValue(words[words.length - 1])]);
  console.log(JSON.stringify([...own, ...other].filter(([name]) => /^-[\\w.-]+$/.test(name))));`;

/** The options of a binary. True: the option takes the next word as its value. */
function readOptions(binary: string): Map<string, boolean> {
  const run = (...args: string[]) => execFileSync(binary, args, { encoding: 'utf8' });
  const ofV8 = [...run('--v8-options').matchAll(/^ {2}(--[\w-]+) \(/gm)].map(([, name = '']) => name);
  const own: [string, boolean][] = JSON.parse(run('--expose-internals', '-e', listOwnOptions));
  // Some values are optional, and must follow `=`.
  const needsValue = (name: string) => spawnSync(binary, [name]).stderr.includes('requires an argument');
  return new Map([
    ...ofV8.map((name) => [name.replaceAll('_', '-'), false] as const),
    ...own.map(([name, hasValue]) => [name, hasValue && needsValue(name)] as const),
  ]);
}

/** A name ends with `=` if the option takes a value. */
const namesOf = (options: Map<string, boolean>) =>
  [...options].map(([name, takesValue]) => name + (takesValue ? '=' : ''));

const others = process.argv.slice(2);
const before = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { names: '', otherNames: '', majorMax: 0 };
const majorOf = (binary: string) =>
  Number.parseInt(execFileSync(binary, ['-p', 'process.versions.node']).toString(), 10);
const names = new Set(namesOf(readOptions(process.execPath)));
const recorded = `${before.names} ${before.otherNames}`.split(' ').filter((name) => name !== '');
const otherNames = new Set([...recorded, ...others.flatMap((binary) => namesOf(readOptions(binary)))]);
const table = {
  major: majorOf(process.execPath),
  majorMax: Math.max(before.majorMax, ...[process.execPath, ...others].map(majorOf)),
  names: [...names].sort().join(' '),
  otherNames: [...otherNames]
    .filter((name) => !names.has(name))
    .sort()
    .join(' '),
};
writeFileSync(file, `${JSON.stringify(table, undefined, 2)}\n`);
