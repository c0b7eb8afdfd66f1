import type { Metafile } from 'esbuild';
import { readFileSync } from 'node:fs';
import path from 'node:path';

/** The chunk that a program starts with. */
export const mainChunk = '';
/** A module of this size is a table, which its neighbours should not have to load. */
const ownChunkBytes = 100_000;

/** An import of a module that is in another chunk, or outside the bundle. */
export interface Link {
  readonly importer: string;
  readonly specifier: string;
  readonly kind: Import['kind'];
  readonly target: string;
  /** The importer's chunk. */
  readonly from: string;
  /** The target's chunk. Undefined for an external module. */
  readonly to: string | undefined;
  /** An import() in code that tree shaking drops. If esbuild followed it, it would keep more of the other modules. */
  readonly isDead: boolean;
  /** Undefined if the importer takes the whole module, as import() and require() do. */
  readonly names: readonly string[] | undefined;
}

/** A program, as a build without splitting has seen it. Paths are relative to `root`. */
export interface ModuleGraph {
  readonly root: string;
  readonly entry: string;
  readonly inputs: Metafile['inputs'];
  /** The modules that tree shaking has left. */
  readonly live: Metafile['outputs'][string]['inputs'];
}

type Import = Metafile['inputs'][string]['imports'][number];

/**
 * Puts each module into one chunk, and returns the imports between the chunks. The main chunk has what the entry imports
 * statically, except for paths that begin with one of `deferred`. The other modules are grouped by folder.
 */
export function planLinks(graph: ModuleGraph, deferred: readonly string[]): Link[] {
  const sources = new Map<string, string>();
  const clausesOf = (importer: string, item: Import): string[] => {
    const source = sources.get(importer) ?? readFileSync(path.join(graph.root, importer), 'utf8');
    sources.set(importer, source);
    return importClauses(source, specifierOf(item));
  };
  const namesOf = (importer: string, item: Import): string[] | undefined =>
    item.kind === 'import-statement' && importer.endsWith('.ts') ? importedNames(clausesOf(importer, item)) : undefined;
  const isDeferred = (importer: string, item: Import): boolean =>
    deferred.some((prefix) => item.path.startsWith(prefix)) && namesOf(importer, item) !== undefined;
  const main = reachable(graph, (importer, item) => item.kind !== 'dynamic-import' && !isDeferred(importer, item));
  const all = reachable(graph, (_, item) => item.kind !== 'dynamic-import' || item.path in graph.live);
  const chunks = assignChunks(graph, all, main);
  return [...chunks].flatMap(([importer, from]) =>
    importsOf(graph, importer).flatMap((item): Link[] => {
      const to = chunks.get(item.path);
      // Left to esbuild, import() would wrap a module of the main chunk in a function, with all that it imports.
      if (to === from && (from !== mainChunk || item.kind !== 'dynamic-import')) return [];
      // esbuild would take all exports of the other chunk's module for its default export.
      if (
        to !== undefined &&
        graph.inputs[item.path]?.format === 'esm' &&
        clausesOf(importer, item).some((clause) => /^\w|\bdefault\b/.test(clause))
      )
        throw new Error(`${importer} can't import the default export of ${item.path}, which is in another chunk`);
      const isDead = to === undefined && item.external !== true;
      const names = namesOf(importer, item);
      return [{ importer, specifier: specifierOf(item), kind: item.kind, target: item.path, from, to, names, isDead }];
    }),
  );
}

const importsOf = ({ inputs }: ModuleGraph, file: string): readonly Import[] => inputs[file]?.imports ?? [];

/** esbuild forgets how an external module was named. A package that is a shared file has given it its name. */
const specifierOf = ({ original, path: target }: Import): string => original ?? target.replace(/^\.\/(.+)\.js$/, '$1');

/** The modules in breadth-first order, each with its first importer. */
function reachable(graph: ModuleGraph, follows: (importer: string, item: Import) => boolean): Map<string, string> {
  const files = new Map([[graph.entry, '']]);
  for (const file of files.keys())
    for (const item of importsOf(graph, file))
      if (item.external !== true && !files.has(item.path) && follows(file, item)) files.set(item.path, file);
  return files;
}

/** The chunk of each module. A package that another package brings with it joins that one. */
function assignChunks(
  { inputs, live }: ModuleGraph,
  all: ReadonlyMap<string, string>,
  main: ReadonlyMap<string, string>,
): Map<string, string> {
  const packageChunks = new Map<string | undefined, string>();
  const chunkOf = (file: string, importer: string): string => {
    if (main.has(file)) return mainChunk;
    const name = packageOf(file);
    if (name === undefined)
      return (inputs[file]?.bytes ?? 0) > ownChunkBytes ? path.posix.parse(file).name : folderOf(file);
    const chunk = packageChunks.get(name) ?? packageChunks.get(packageOf(importer)) ?? name;
    packageChunks.set(name, chunk);
    return chunk;
  };
  const chunks = [...all].map(([file, importer]) => [file, chunkOf(file, importer)] as const);
  const withCode = new Set(chunks.filter(([file]) => live[file]?.bytesInOutput).map(([, chunk]) => chunk));
  return new Map(chunks.map(([file, chunk]) => [file, withCode.has(chunk) ? chunk : mainChunk]));
}

/** The name of the package, or its scope. */
const packageOf = (file: string): string | undefined => /node_modules\/@?([^/]+)/.exec(file)?.[1];

/** Two levels below src, as in `images.nginx`. The control plane has one level more. */
function folderOf(file: string): string {
  const [top = '', ...folders] = path.posix.dirname(file).split('/');
  // The registry reads the images of all add-ons at once, so only their subfolders have chunks of their own.
  if (folders[0] === 'add-ons') return folders.slice(0, folders.length > 2 ? 3 : 1).join('.');
  // The stages of a project are used together.
  if (folders[0] === 'project') return 'project';
  return folders.slice(0, folders[0] === 'control-plane' ? 3 : 2).join('.') || top;
}

/** What stands before `from` in each import and export of the specifier. The formatter gives them one form. */
export function importClauses(source: string, specifier: string): string[] {
  return [...source.matchAll(/^(?:import|export) (?!type )(?:([^';=(]+) from )?'([^']+)';/gm)]
    .filter((match) => match[2] === specifier)
    .map(([, clause = '']) => clause);
}

/** The values between the braces. Undefined if a clause has another form. */
export function importedNames(clauses: readonly string[]): string[] | undefined {
  if (clauses.length === 0 || !clauses.every((clause) => /^\{[\w$\s,]*\}$/.test(clause))) return undefined;
  return clauses
    .flatMap((clause) => clause.slice(1, -1).split(','))
    .map((item) => item.trim().replace(/ as \S+$/, ''))
    .filter((name) => name !== '' && !name.startsWith('type '));
}
