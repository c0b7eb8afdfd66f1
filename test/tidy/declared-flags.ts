// Finds in the source which flags each command declares, and which of them its code reads.
import path from 'node:path';
import { type ESTree, parseAst } from 'vite';
import { readSourceFiles, type SourceFile } from './source-files.ts';

/** An option that a command accepts. */
export interface DeclaredFlag {
  /** Its letter, or its long name if it has no letter. */
  readonly name: string;
  /** As users type it: `-f`, `--force`. */
  readonly spellings: readonly string[];
  readonly value: 'none' | 'required' | 'optional';
  /** The reason, if it is declared to change nothing. */
  readonly noEffect?: string | undefined;
  readonly isRead?: boolean;
}

/** One call of the option parser. */
export interface FlagDeclaration {
  readonly file: string;
  /** The top-level function or constant that has the call. */
  readonly owner: string;
  readonly flags: readonly DeclaredFlag[];
}

/** A top-level function, class or constant. */
interface Definition {
  readonly file: string;
  readonly name: string;
  readonly node: ESTree.Node;
  readonly nodes: readonly ESTree.Node[];
  /** Finds the definition that a name means in this file. */
  readonly resolve: (name: string) => Definition | undefined;
}

type Table = Readonly<Record<string, string>>;

/** The parameters of each function that declares options. */
const parsers = new Map([
  ['optionsOf', ['process', 'spec', 'long', 'noEffect']],
  ['parseOptions', ['args', 'spec', 'long', 'noEffect']],
  ['parseWordOptions', ['args', 'long', 'noEffect']],
  ['withBuiltinOptions', ['spec', 'run', 'noEffect']],
]);

let ofProduct: readonly FlagDeclaration[] | undefined;

/** The declarations of all programs of containers and of the terminal. */
export function productDeclarations(): readonly FlagDeclaration[] {
  ofProduct ??= findDeclarations(
    // The preload code runs inside Node.js, and has another optionsOf.
    readSourceFiles('src/linux', 'src/images', 'src/nodes/containers', 'src/lab/terminal').filter(
      (file) => !file.path.includes('/preload/'),
    ),
  );
  return ofProduct;
}

/** The flags of the command whose top-level function or constant `owner` calls the parser, such as `cp`. */
export function acceptedFlags(owner: string): readonly DeclaredFlag[] {
  const found = productDeclarations().filter((declaration) => declaration.owner === owner);
  if (new Set(found.map(({ file }) => file)).size !== 1) throw new Error(`Not exactly one ${owner} parses options`);
  return found.flatMap(({ flags }) => flags);
}

/** Every call of the parser in these files. Throws if a call's options are not constants. */
export function findDeclarations(files: readonly Pick<SourceFile, 'path' | 'text'>[]): FlagDeclaration[] {
  const definitions = readDefinitions(files.filter(({ text }) => /options/i.test(text)));
  return definitions.flatMap((owner) =>
    parserCalls(owner).map(({ parameters, args }) => {
      const [spec = '', long = {}, noEffect = {}] = ['spec', 'long', 'noEffect'].map((parameter) => {
        const node = args[parameters.indexOf(parameter)];
        const value = node && evaluate(node, owner);
        if (node && value === undefined) throw new Error(`${owner.file}: ${parameter} of ${owner.name} is no constant`);
        return value;
      });
      const flags = listFlags(spec as string, long as Table, noEffect as Table, namesRead(owner, definitions));
      return { file: owner.file, owner: owner.name, flags };
    }),
  );
}

function listFlags(spec: string, long: Table, noEffect: Table, read: ReadonlySet<unknown>): DeclaredFlag[] {
  const flags = new Map<string, { readonly colons: string; readonly spellings: string[] }>();
  for (const [, letter = '', colons = ''] of spec.matchAll(/([^+:])(:*)/g))
    flags.set(letter, { colons, spellings: [`-${letter}`] });
  for (const [longName, letter] of Object.entries(long)) {
    const [name, colons] = /^:*$/.test(letter) ? [longName, letter] : [letter, ''];
    if (!flags.has(name)) flags.set(name, { colons, spellings: [] });
    flags.get(name)?.spellings.push(`--${longName}`);
  }
  return [...flags].map(([name, { colons, spellings }]) => ({
    name,
    spellings,
    value: colons === '' ? 'none' : colons === ':' ? 'required' : 'optional',
    noEffect: Object.entries(noEffect).find(([names]) => names.split(' ').includes(name))?.[1],
    isRead: read.has(name),
  }));
}

function parserCalls({ name, nodes }: Definition) {
  if (parsers.has(name)) return [];
  return nodes.flatMap((node) => {
    if (node.type !== 'CallExpression' || node.callee.type !== 'Identifier') return [];
    const parameters = parsers.get(node.callee.name);
    return parameters ? [{ parameters, args: node.arguments }] : [];
  });
}

/** The names in `options.has(…)` and the like, in the code that a command uses. Other commands don't count. */
function namesRead(owner: Definition, all: readonly Definition[]): Set<unknown> {
  const used = ({ nodes, resolve }: Definition) =>
    nodes.flatMap((node) => (node.type === 'Identifier' ? (resolve(node.name) ?? []) : []));
  const returnType = 'returnType' in owner.node ? descendants(owner.node.returnType) : [];
  const returnsOptions = returnType.some((node) => node.type === 'Identifier' && node.name === 'Options');
  const reached = new Set([owner, ...(returnsOptions ? all.filter((caller) => used(caller).includes(owner)) : [])]);
  const names = new Set<unknown>();
  for (const definition of reached) {
    for (const next of new Set(used(definition))) if (parserCalls(next).length === 0) reached.add(next);
    for (const node of definition.nodes)
      if (node.type === 'CallExpression' && isReader(node.callee, definition.file))
        for (const name of node.arguments.flatMap((arg) => evaluate(arg, definition))) names.add(name);
  }
  return names;
}

function isReader(callee: ESTree.Node, file: string): boolean {
  if (callee.type !== 'MemberExpression') return false;
  // `shell.options` are those of `set`.
  if (file.includes('/shell/') && callee.object.type === 'MemberExpression') return false;
  return /^(has|values?|last|inOrder)$/.test(lastName(callee)) && /options/i.test(lastName(callee.object));
}

function lastName(node: ESTree.Node): string {
  if (node.type === 'MemberExpression') return lastName(node.property);
  if (node.type === 'CallExpression') return lastName(node.callee);
  return node.type === 'Identifier' || node.type === 'PrivateIdentifier' ? node.name : '';
}

/** The value of a constant expression, else undefined. */
function evaluate(node: ESTree.Node, scope: Definition): unknown {
  const whole = (parts: readonly unknown[]) => (parts.includes(undefined) ? undefined : parts);
  switch (node.type) {
    case 'Literal':
      return node.value;
    case 'TSAsExpression':
      return evaluate(node.expression, scope);
    case 'SpreadElement': {
      const value = evaluate(node.argument, scope);
      return typeof value === 'string' ? [...value] : value;
    }
    case 'ArrayExpression':
      return whole(node.elements.flatMap((element) => element && evaluate(element, scope)));
    case 'TemplateLiteral': {
      const parts = whole(node.expressions.map((part) => evaluate(part, scope)));
      return parts && node.quasis.map(({ value }, index) => `${value.cooked}${parts[index] ?? ''}`).join('');
    }
    case 'ObjectExpression': {
      const parts = whole(node.properties.map((property) => evaluate(property, scope)));
      return parts && Object.assign({}, ...parts);
    }
    case 'Property': {
      const value = evaluate(node.value, scope);
      return value === undefined ? undefined : { [lastName(node.key) || String(evaluate(node.key, scope))]: value };
    }
    case 'Identifier': {
      const local = scope.nodes.find(
        (other) => other.type === 'VariableDeclarator' && lastName(other.id) === node.name,
      );
      if (local?.type === 'VariableDeclarator') return local.init ? evaluate(local.init, scope) : undefined;
      const definition = scope.resolve(node.name);
      return definition && evaluate(definition.node, definition);
    }
    default:
      return undefined;
  }
}

function readDefinitions(files: readonly Pick<SourceFile, 'path' | 'text'>[]): Definition[] {
  const definitions = new Map<string, Definition>();
  for (const { path: file, text } of files) {
    const imported = new Map<string, string>();
    const resolve = (name: string) => definitions.get(imported.get(name) ?? `${file}#${name}`);
    const define = (name: string, node: ESTree.Node) =>
      definitions.set(`${file}#${name}`, { file, name, node, nodes: descendants(node), resolve });
    for (const statement of parseAst(text, { lang: 'ts' }).body) {
      const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
      if (node?.type === 'ImportDeclaration')
        for (const { local } of node.specifiers)
          imported.set(local.name, `${path.posix.join(file, '..', node.source.value)}#${local.name}`);
      if (node?.type === 'FunctionDeclaration' || node?.type === 'ClassDeclaration') define(node.id?.name ?? '', node);
      if (node?.type === 'VariableDeclaration')
        for (const { id, init } of node.declarations) if (init) define(lastName(id), init);
    }
  }
  return [...definitions.values()];
}

function descendants(value: unknown, found: ESTree.Node[] = []): ESTree.Node[] {
  if (typeof value !== 'object' || value === null) return found;
  if ('type' in value) found.push(value as ESTree.Node);
  for (const child of Object.values(value)) descendants(child, found);
  return found;
}
