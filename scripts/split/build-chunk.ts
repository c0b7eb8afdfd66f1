import { build, type BuildOptions, type OutputFile, type Plugin } from 'esbuild';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { literally } from '../../src/base/text.ts';
import { type Link, mainChunk } from './plan.ts';

/** A program whose chunks are planned. */
export interface SplitProgram {
  readonly options: BuildOptions;
  readonly root: string;
  readonly entry: string;
  /** The path of its main file, without `.js`. */
  readonly output: string;
  readonly buildId: string;
  readonly links: readonly Link[];
}

const namespace = 'split';
const quote = JSON.stringify;
const anyOf = (texts: readonly string[]): RegExp => new RegExp(`^(${[...new Set(texts)].map(literally).join('|')})$`);

/** Bundles the modules of one chunk. Its imports from other chunks go through the linker. */
export async function buildChunk(program: SplitProgram, chunk: string): Promise<OutputFile[]> {
  const { options, entry, output, buildId } = program;
  const name = path.basename(output);
  const { outputFiles } = await build({
    ...options,
    write: false,
    metafile: false,
    outdir: path.dirname(output),
    plugins: [linkChunk(program, chunk), ...(options.plugins ?? [])],
    ...(chunk === mainChunk
      ? { entryPoints: { [name]: entry } }
      : {
          entryPoints: { [`${name}.${chunk}`]: 'split:register' },
          // V8 compiles a function in parentheses at once, and so parses it only once.
          banner: { js: `"use strict";exports.buildId=${quote(buildId)};exports.link=(function($linker){` },
          footer: { js: '});' },
        }),
  });
  return outputFiles;
}

function linkChunk(program: SplitProgram, chunk: string): Plugin {
  const { root, entry } = program;
  const links = program.links.filter(({ from }) => from === chunk);
  const linkAt = new Map(
    links.map((link) => [`${path.join(root, link.importer)} ${link.specifier} ${link.kind}`, link]),
  );
  const generated = generatedModules(program, chunk);
  return {
    name: 'link-chunk',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^split:/ }, ({ path: name }) => ({ path: name, namespace }));
      onResolve({ filter: anyOf(links.map(({ specifier }) => specifier)) }, ({ importer, path: specifier, kind }) => {
        const link = linkAt.get(`${importer} ${specifier} ${kind}`);
        const isDeferred = link?.names !== undefined;
        if (link?.isDead === true) return { path: specifier, external: true };
        if (link === undefined || (link.to === undefined && !isDeferred)) return undefined;
        const name = `${link.target}.${isDeferred ? 'deferred' : 'linked'}`;
        generated.set(name, stubOf(link, isDeferred));
        return { path: name, namespace, sideEffects: !isDeferred };
      });
      onLoad({ filter: /./, namespace }, ({ path: name }) => ({
        contents: generated.get(name) ?? '',
        resolveDir: root,
      }));
      // As the last import, this runs after all other modules, and before the entry's own code.
      onLoad({ filter: anyOf([path.join(root, entry)]) }, async ({ path: file }) => ({
        contents: `${await readFile(file, 'utf8')}\nimport 'split:register';`,
        loader: 'default',
      }));
    },
  };
}

/** The module that takes the place of a link's target. */
function stubOf({ to, target, specifier }: Link, isDeferred: boolean): string {
  const load = to === undefined ? `require(${quote(specifier)})` : `linker.load(${quote(to)}, ${quote(target)})`;
  return `const linker = require('split:linker'); module.exports = ${isDeferred ? `linker.defer(() => ${load})` : load};`;
}

/** The sources that give a chunk the linker, and offer its modules to the others. */
function generatedModules({ links, output, buildId }: SplitProgram, chunk: string): Map<string, string> {
  const sources = new Map<string, string>();
  const imports: string[] = [];
  const incoming = links.filter(({ to }) => to === chunk);
  const offers = [...new Set(incoming.map(({ target }) => target))].map((target, index) => {
    // Only the names in use are offered, so that tree shaking can drop the others.
    const names = new Set(incoming.filter((use) => use.target === target).flatMap((use) => use.names ?? '*'));
    const module = names.has('*') ? `./${target}` : `split:${target}`;
    if (!names.has('*')) sources.set(module, `export { ${[...names].join()} } from ${quote(`./${target}`)};`);
    // require() runs a module only when it is needed, but wraps it in a function, which V8 must parse twice.
    if (chunk !== mainChunk || !target.endsWith('.ts'))
      return `${quote(target)}: () => m${index} ??= require(${quote(module)})`;
    imports.push(`import * as n${index} from ${quote(module)};`);
    return `${quote(target)}: () => n${index}`;
  });
  const variables = offers.map((_, index) => `let m${index};`).join('');
  const newLinker = `require(${quote(path.join(import.meta.dirname, 'linker.ts'))}).createLinker(
    ${quote(buildId)}, (chunk) => require([${quote(`./${path.basename(output)}`)}, chunk, 'js'].join('.')))`;
  return sources
    .set('split:linker', `module.exports = ${chunk === mainChunk ? newLinker : '$linker'};`)
    .set(
      'split:register',
      `${imports.join('')}${variables} require('split:linker').register(${quote(chunk)}, { ${offers.join()} });`,
    );
}
