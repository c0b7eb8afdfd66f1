import { type BuildOptions, build, type Metafile, type Plugin } from 'esbuild';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { addTo } from '../src/base/add-to.ts';
import { importClauses, importedNames } from './split/plan.ts';

type Import = Metafile['inputs'][string]['imports'][number];

/** An import statement, or an export with `from`. */
interface Edge {
  readonly importer: string;
  readonly item: Import;
}

/**
 * Fails a build in which esbuild leaves a module uninitialized.
 *
 * esbuild wraps a lazily loaded module in a function, which each static importer has to call. For `export *`, that call
 * is in the index file. But with `sideEffects: false`, esbuild 0.28.2 drops an index file whose only use is `export *`.
 * The module's constants and classes then stay undefined until something loads it lazily.
 */
export const refuseUninitializedModules: Plugin = {
  name: 'refuse-uninitialized-modules',
  setup({ initialOptions, onEnd }) {
    initialOptions.metafile = true;
    onEnd(async ({ metafile }) => {
      if (metafile === undefined) return {};
      const programs = initialOptions.splitting ? [metafile] : splitByEntry(metafile);
      const problems = await Promise.all(programs.map((program) => findProblems(program, initialOptions)));
      return { errors: [...new Set(problems.flat())].map((text) => ({ text })) };
    });
  },
};

/** Without `splitting`, esbuild links each entry point by itself. */
function splitByEntry({ inputs, outputs }: Metafile): Metafile[] {
  return Object.entries(outputs).map(([name, output]) => {
    const files = withImports(inputs, output.entryPoint === undefined ? [] : [output.entryPoint]);
    const ownInputs = Object.entries(inputs).filter(([file]) => files.has(file));
    return { inputs: Object.fromEntries(ownInputs), outputs: { [name]: output } };
  });
}

async function findProblems({ inputs, outputs }: Metafile, options: BuildOptions): Promise<string[]> {
  const root = options.absWorkingDir ?? process.cwd();
  const wrapped = findWrapped(inputs, options.splitting === true);
  const entries = new Set(Object.values(outputs).map(({ entryPoint }) => entryPoint));
  const sizes = Object.values(outputs).flatMap((output) => Object.entries(output.inputs));
  const emitted = new Set(sizes.flatMap(([file, { bytesInOutput }]) => (bytesInOutput > 0 ? file : [])));
  const edges = Object.entries(inputs).flatMap(([importer, { imports }]) =>
    imports.filter(({ kind }) => kind === 'import-statement').map((item): Edge => ({ importer, item })),
  );
  const edgesTo = new Map<string, Edge[]>();
  for (const edge of edges) addTo(edgesTo, edge.item.path, edge);

  const clausesOf = ({ importer, item }: Edge): string[] => {
    const file = path.join(root, importer);
    return existsSync(file) ? importClauses(readFileSync(file, 'utf8'), item.original ?? item.path) : [];
  };
  const isExportStar = (edge: Edge): boolean => clausesOf(edge).includes('*');

  /** The names that a module gives from code which is in the bundle. */
  async function exportsOf(file: string, seen = new Set([file])): Promise<string[]> {
    const names = emitted.has(file) ? await readOwnExports(root, file) : [];
    for (const { item } of edges.filter((edge) => edge.importer === file && isExportStar(edge)))
      if (!seen.has(item.path)) names.push(...(await exportsOf(item.path, seen.add(item.path))));
    return names;
  }

  /** Who takes one of these names from an index file, also through further index files. */
  function usersOf(index: string, names: readonly string[], seen = new Set([index])): string[] {
    return (edgesTo.get(index) ?? []).flatMap((edge) => {
      const taken = importedNames(clausesOf(edge))?.filter((name) => names.includes(name)) ?? names;
      if (taken.length === 0 || seen.has(edge.importer)) return [];
      const isUser = entries.has(edge.importer) || (emitted.has(edge.importer) && !isExportStar(edge));
      return isUser ? `${edge.importer} takes ${taken[0]}` : usersOf(edge.importer, taken, seen.add(edge.importer));
    });
  }

  const isDropped = (file: string): boolean => !wrapped.has(file) && !emitted.has(file) && !entries.has(file);
  const lostCalls = edges.filter(
    (edge) => wrapped.has(edge.item.path) && isDropped(edge.importer) && isExportStar(edge),
  );
  const problems: string[] = [];
  for (const { importer: index, item } of lostCalls)
    for (const use of usersOf(index, await exportsOf(item.path)))
      problems.push(
        `${use} from ${item.path}, which esbuild leaves uninitialized. In ${index}, replace its export * by a list of names`,
      );
  return problems;
}

/** The ES modules that esbuild wraps in a function. esbuild: internal/linker, recursivelyWrapDependencies. */
function findWrapped(inputs: Metafile['inputs'], isSplitting: boolean): ReadonlySet<string> {
  const isLazy = ({ kind }: Import): boolean => kind === 'require-call' || (kind === 'dynamic-import' && !isSplitting);
  const lazy = Object.values(inputs).flatMap(({ imports }) => imports.filter(isLazy).map((item) => item.path));
  return new Set([...withImports(inputs, lazy)].filter((file) => inputs[file]?.format === 'esm'));
}

/** These files, and all that they import, directly or not. */
function withImports(inputs: Metafile['inputs'], starts: readonly string[]): ReadonlySet<string> {
  const files = new Set(starts);
  for (const file of files) for (const item of inputs[file]?.imports ?? []) files.add(item.path);
  return files;
}

async function readOwnExports(root: string, file: string): Promise<string[]> {
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: [`./${file}`],
    format: 'esm',
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  return Object.values(metafile.outputs).flatMap((output) => output.exports);
}
