import type { Plugin } from 'esbuild';
import { existsSync } from 'node:fs';
import { builtinModules } from 'node:module';
import path from 'node:path';
import { refusals } from '../../src/platform/browser/refusals.ts';
import { root } from '../root.ts';

const folder = path.join(root, 'src/platform/browser');

/** Most modules are a plain object of their exports. These are one of their exports, with the others as properties. */
const mainExports: Readonly<Record<string, string>> = { events: 'EventEmitter', stream: 'Stream', process: 'process' };

/** The file that replaces a module, such as node/fs-promises.ts for `fs/promises`, if there is one. */
export function replacementOf(name: string): string | undefined {
  const file = path.join(folder, 'node', `${name.replace(/[/_]/g, '-')}.ts`);
  return existsSync(file) ? file : undefined;
}

/** Leads each import or require of a module of Node.js to its replacement and its refusals. */
export const nodeModules: Plugin = {
  name: 'node-modules',
  setup({ onResolve, onLoad }) {
    // `process/` is how readable-stream asks for the package of that name.
    const filter = new RegExp(`^node:|^(${builtinModules.join('|')}|process/)$`);
    onResolve({ filter }, ({ path: given, kind }) => {
      const name = given.replace(/^node:|\/$/g, '');
      if (replacementOf(name) === undefined && !Object.hasOwn(refusals, name))
        return { errors: [{ text: `node:${name} has neither a replacement nor a row in refusals.ts` }] };
      return { path: name, namespace: kind === 'require-call' ? 'node-require' : 'node' };
    });
    onLoad({ filter: /./, namespace: 'node' }, ({ path: name }) => ({ contents: facadeOf(name), resolveDir: folder }));
    onLoad({ filter: /./, namespace: 'node-require' }, ({ path: name }) => ({
      contents: `module.exports = require('node-facade:${name}').default;`,
    }));
    onResolve({ filter: /^node-facade:/ }, ({ path: given }) => ({
      path: given.slice('node-facade:'.length),
      namespace: 'node',
    }));
  },
};

/** The source of an ES module with the replacement's exports, the refusals, and a default export that has both. */
function facadeOf(name: string): string {
  const file = JSON.stringify(replacementOf(name));
  const refused = refusals[name] ?? [];
  const main = mainExports[name];
  return [
    `import { DesktopOnlyError } from './refusals.ts';`,
    file === undefined ? 'const own = {};' : `import * as own from ${file}; export * from ${file};`,
    ...refused.map((one) => `export function ${one}() { throw new DesktopOnlyError('${name}.${one}'); }`),
    `const whole = () => Object.assign(${main === undefined ? '{}' : `own.${main}`}, own, { ${refused.join()} });`,
    'export default /* @__PURE__ */ whole();',
  ].join('\n');
}
