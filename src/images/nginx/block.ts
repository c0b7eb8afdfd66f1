import type { PatternMemory, Work } from '../../linux/lib/index.ts';
import { type AccessRule, readAccessRule } from './access.ts';
import { splitLocation } from './check-directive.ts';
import { configError } from './config-error.ts';
import { type Directive, type Pattern, readPattern } from './parse.ts';

/** What stands between the braces of `http`, `server`, `location`, `if` or `limit_except`. */
export interface Block {
  readonly outer: Block | undefined;
  readonly kind: string;
  /** Of a location: `=`, `^~`, `~`, `~*` or nothing. */
  readonly modifier: string;
  readonly path: string;
  readonly pattern: Pattern | undefined;
  readonly directives: ReadonlyMap<string, readonly Directive[]>;
  readonly locations: readonly Block[];
  /** The `allow` and `deny` directives in their order, or those of the outer block. */
  readonly access: readonly AccessRule[];
  /** The same for `set_real_ip_from`. */
  readonly trustedProxies: readonly AccessRule[];
  /** The block of `limit_except`, which counts instead for all methods but these. */
  readonly limited: { readonly exceptMethods: readonly string[]; readonly block: Block } | undefined;
  /** The directives of nginx's rewrite module. They run in their order, and are not inherited. */
  readonly script: readonly Step[];
}

export type Step =
  | { readonly name: 'set'; readonly variable: string; readonly value: string }
  | { readonly name: 'rewrite'; readonly pattern: Pattern; readonly replacement: string; readonly flag: string }
  | { readonly name: 'return'; readonly status: number; readonly text: string | undefined }
  | { readonly name: 'break' }
  | { readonly name: 'if'; readonly condition: Condition; readonly block: Block };

/** For example `$host != shop`, `$uri ~* \.png$` or `-f $request_filename`. */
export interface Condition {
  readonly value: string;
  /** Without its `!`. '' asks if the value is neither empty nor 0. */
  readonly operator: string;
  readonly isNegated: boolean;
  readonly other: string;
  readonly pattern: Pattern | undefined;
}

/** A block without directives. */
export const emptyBlock: Block = {
  outer: undefined,
  kind: 'http',
  modifier: '',
  path: '/',
  pattern: undefined,
  directives: new Map(),
  locations: [],
  access: [],
  trustedProxies: [],
  limited: undefined,
  script: [],
};

/** The directives of this name in the nearest block that has some. */
export function inherited(block: Block | undefined, name: string): readonly Directive[] {
  return block === undefined ? [] : (block.directives.get(name) ?? inherited(block.outer, name));
}

/** The first argument of a directive, which may be inherited. */
export function setting(block: Block, name: string): string | undefined {
  return inherited(block, name).at(-1)?.args[0];
}

/** The arguments of all directives of a name, which may be inherited. */
export function wordsOf(block: Block, name: string): readonly string[] {
  return inherited(block, name).flatMap(({ args }) => args);
}

const patterns = new WeakMap<Directive, Pattern>();

/** The regular expression with which a `proxy_redirect` or a `proxy_cookie_…` begins, if it has one. */
export function patternOf(directive: Directive): Pattern | undefined {
  return patterns.get(directive);
}

/** The arguments of a directive that only an `if` inherits. `limit_except` inherits `proxy_pass` too. */
export function own(block: Block, name: string): readonly string[] | undefined {
  const args = block.directives.get(name)?.at(-1)?.args;
  const inherits = block.kind === 'if' || (block.kind === 'limit_except' && name === 'proxy_pass');
  return args ?? (inherits && block.outer !== undefined ? own(block.outer, name) : undefined);
}

/** Reads a block with its locations. Throws NginxConfigError. */
export function* readBlock(head: Directive, outer: Block, memory: PatternMemory): Work<Block> {
  const directives = new Map<string, Directive[]>();
  const locations: Block[] = [];
  const script: Step[] = [];
  const access = (head.block ?? []).filter(({ name }) => name === 'allow' || name === 'deny').map(readAccess);
  const proxies = (head.block ?? []).filter(({ name }) => name === 'set_real_ip_from').map(readAccess);
  const block: { -readonly [Key in keyof Block]: Block[Key] } = {
    ...outer,
    ...(head.name === 'location' ? readPlace(head, memory) : {}),
    outer,
    kind: head.name,
    directives,
    locations,
    script,
    access: access.length > 0 ? access : outer.access,
    trustedProxies: proxies.length > 0 ? proxies : outer.trustedProxies,
    limited: undefined,
  };
  const paths = new Set<string>();
  for (const directive of head.block ?? []) {
    const { name, args } = directive;
    if (/^proxy_(?:redirect|cookie_)/.test(name)) preparePattern(directive, memory);
    if (name === 'limit_except') {
      const methods = args.map((method) => method.toUpperCase());
      const exceptMethods = methods.includes('GET') ? [...methods, 'HEAD'] : methods;
      block.limited = { exceptMethods, block: yield* readBlock(directive, block, memory) };
    } else if (name === 'location') {
      const location = yield* readBlock(directive, block, memory);
      const key = `${location.modifier === '='} ${location.path}`;
      if (location.pattern === undefined && !location.path.startsWith('@')) {
        if (paths.has(key)) throw configError(`duplicate location "${location.path}"`, directive);
        paths.add(key);
      }
      locations.push(location);
    } else if (name === 'if')
      script.push({
        name,
        condition: readCondition(directive, memory),
        block: yield* readBlock(directive, block, memory),
      });
    else if (name === 'set' || name === 'rewrite' || name === 'return' || name === 'break')
      script.push(readStep(directive, memory));
    else if (directives.get(name)?.push(directive) === undefined) directives.set(name, [directive]);
  }
  yield;
  return block;
}

function preparePattern(directive: Directive, memory: PatternMemory): void {
  const [, sign, text = ''] = /^(~\*?)(.*)/s.exec(directive.args[0] ?? '') ?? [];
  const ignoresCase = sign === '~*' || /_(?:domain|flags)$/.test(directive.name);
  if (sign !== undefined) patterns.set(directive, readPattern(text, ignoresCase, directive, memory));
}

function readPlace(directive: Directive, memory: PatternMemory): Pick<Block, 'modifier' | 'path' | 'pattern'> {
  const { modifier, path } = splitLocation(directive.args);
  const pattern = modifier.startsWith('~') ? readPattern(path, modifier === '~*', directive, memory) : undefined;
  return { modifier, path, pattern };
}

function readAccess(directive: Directive): AccessRule {
  const rule = readAccessRule(directive.name === 'allow', directive.args[0] ?? '');
  if (rule === undefined) throw configError(`invalid parameter "${directive.args[0]}"`, directive);
  return rule;
}

function readStep(directive: Directive, memory: PatternMemory): Step {
  const { name } = directive;
  const [first = '', second, flag = ''] = directive.args;
  if (name === 'set') {
    if (!first.startsWith('$')) throw configError(`invalid variable name "${first}"`, directive);
    return { name, variable: first.slice(1).toLowerCase(), value: second ?? '' };
  }
  if (name === 'rewrite') {
    if (!['', 'last', 'break', 'redirect', 'permanent'].includes(flag))
      throw configError(`invalid parameter "${flag}"`, directive);
    return { name, pattern: readPattern(first, false, directive, memory), replacement: second ?? '', flag };
  }
  if (name !== 'return') return { name: 'break' };
  if (second === undefined && /^(?:https?:\/\/|\$scheme)/.test(first)) return { name, status: 302, text: first };
  if (!/^\d{1,3}$/.test(first)) throw configError(`invalid return code "${first}"`, directive);
  return { name, status: Number(first), text: second };
}

function readCondition(directive: Directive, memory: PatternMemory): Condition {
  const words = [...directive.args];
  if (!words[0]?.startsWith('(') || !words.at(-1)?.endsWith(')'))
    throw configError(`invalid condition "${words.at(words[0]?.startsWith('(') ? -1 : 0)}"`, directive);
  // A bracket is a word of its own, or a part of the first or last word.
  words.splice(0, 1, ...[words[0].slice(1)].filter((word) => word !== ''));
  words.splice(-1, 1, ...[words.at(-1)?.slice(0, -1) ?? ''].filter((word) => word !== ''));
  const isFileTest = words.length === 2 && /^!?-[fde]$/.test(words[0] ?? '');
  const [value = '', sign = '', other = ''] = isFileTest ? words.toReversed() : words;
  if (!isFileTest && (!value.startsWith('$') || (words.length !== 1 && words.length !== 3)))
    throw configError(`invalid condition "${value}"`, directive);
  if (words.length === 3 && !/^!?(?:=|~\*?)$/.test(sign))
    throw configError(`unexpected "${sign}" in condition`, directive);
  const operator = sign.replace('!', '');
  const pattern = operator.startsWith('~') ? readPattern(other, operator === '~*', directive, memory) : undefined;
  return { value, operator, isNegated: sign.startsWith('!'), other, pattern };
}
