import { readFileSync } from 'node:fs';
import path from 'node:path';

/** The names that one statement takes from a file. Without names, it takes all. */
interface Import {
  readonly file: string;
  readonly names?: readonly string[];
}

/** What a file imports and exports at run time. Types are left out, because the type checker covers them. */
interface Module {
  readonly imports: readonly Import[];
  /** By the exported name: where it comes from, or undefined if the file declares it. */
  readonly exports: ReadonlyMap<string, Import | undefined>;
  /** The files of `export * from`. */
  readonly stars: readonly string[];
}

/** Such as `import { a } from './a.ts'` and `export * from './a.ts'`. */
const statement = /^(import|export) (?!type )(\{[^}]*\}|[^'\n]+) from '(\.[^']+)'/gm;
/** `import './a.ts'` and `import('./a.ts')`. */
const wholeImport = /\bimport(?: |\(\s*)'(\.[^']+)'/g;
const declaration = /^export (?:async |abstract )?(?:function\*?|class|const|let) (\w+)/gm;

/**
 * Maps each file to those that import it. A name that an `index.ts` passes on counts as imported from the file that
 * declares it, so the other users of that index do not count. All paths are relative to the checkout, with slashes.
 */
export function readImporters(checkout: string, files: readonly string[]): ReadonlyMap<string, ReadonlySet<string>> {
  const modules = new Map(files.map((file) => [file, parseModule(checkout, file)]));
  const importers = new Map<string, Set<string>>();
  for (const [importer, { imports }] of modules)
    for (const file of imports.flatMap((one) => sourcesOfImport(modules, one)))
      importers.set(file, (importers.get(file) ?? new Set<string>()).add(importer));
  return importers;
}

/** The file that is named, the files that declare the names, and those that pass them on. */
function sourcesOfImport(modules: ReadonlyMap<string, Module>, { file, names }: Import): string[] {
  const module = modules.get(file);
  if (module === undefined) return [file];
  const declares = (star: string, name: string): boolean =>
    modules.get(star)?.exports.has(name) || (modules.get(star)?.stars.some((next) => declares(next, name)) ?? false);
  const sourceOfName = (name: string): Import | undefined => {
    if (module.exports.has(name)) return module.exports.get(name);
    const star = module.stars.find((one) => declares(one, name));
    return star === undefined ? undefined : { file: star, names: [name] };
  };
  const next = names?.map(sourceOfName) ?? [
    ...module.exports.values(),
    ...module.stars.map((star) => ({ file: star })),
  ];
  return [file, ...next.flatMap((one) => (one === undefined ? [] : sourcesOfImport(modules, one)))];
}

/** Reads the statements as the formatter writes them. A parser would take five times as long for all files. */
function parseModule(checkout: string, file: string): Module {
  const text = readFileSync(path.join(checkout, file), 'utf8');
  const resolve = (specifier: string): string => path.posix.join(path.posix.dirname(file), specifier);
  const imports = [...text.matchAll(wholeImport)].map(([, specifier = '']): Import => ({ file: resolve(specifier) }));
  const exports = new Map<string, Import | undefined>();
  const stars: string[] = [];
  for (const [, name = ''] of text.matchAll(declaration)) exports.set(name, undefined);

  for (const [, keyword, clause = '', specifier = ''] of text.matchAll(statement)) {
    const source = resolve(specifier);
    const pairs = clause.startsWith('{') ? readNames(clause) : undefined;
    if (pairs?.length === 0) continue;
    if (keyword === 'import') imports.push({ file: source, ...(pairs && { names: pairs.map(([name]) => name) }) });
    else if (pairs) for (const [name, alias] of pairs) exports.set(alias, { file: source, names: [name] });
    else if (clause === '*') stars.push(source);
    else exports.set(clause.replace('* as ', ''), { file: source });
  }
  return { imports, exports, stars };
}

/** The values of `{ a, b as c, type D }`, each with its alias. */
function readNames(clause: string): (readonly [name: string, alias: string])[] {
  const entries = clause.slice(1, -1).split(',');
  return entries.flatMap((entry) => {
    const [name = '', alias = name] = entry.trim().split(' as ');
    return name === '' || name.startsWith('type ') ? [] : [[name, alias] as const];
  });
}
