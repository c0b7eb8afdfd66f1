// What Apache checks after it has read its files, and what the lab refuses. Apache: ap_walk_config.
import type { Process } from '../../linux/kernel/index.ts';
import { type Expression, PatternError, PatternMemory, prepareExpression, type Work } from '../../linux/lib/index.ts';
import { modulesWith } from './directive-names.ts';
import { type Directive, named, unsupported } from './parse.ts';
import { flagsOf, unsupportedInRewrite } from './rewrite-syntax.ts';
import { formOf, onlyTunes, worksWith } from './support.ts';

/** Where the directives stand. */
export interface Surroundings {
  /** Undefined: every module counts as loaded. */
  readonly modules: ReadonlySet<string> | undefined;
  /** True inside a section for paths, and in a `.htaccess`. */
  readonly isInSection: boolean;
  /** In a `.htaccess`: the classes of AllowOverride, in lower case. */
  readonly overrides?: readonly string[];
}

/** A directive, and what is wrong with it. */
export interface Problem {
  readonly directive: Directive;
  readonly text: string;
}

const patterns = new WeakMap<Directive, (process: Process) => Promise<Expression>>();
const onlyInSections = /^(?:<?require|auth|satisfy|order|allow$|deny|<limit|rewritebase)/;
const optionNames =
  /^[+-]?(?:all|none|indexes|includes(?:noexec)?|followsymlinks|symlinksifownermatch|execcgi|multiviews)$/i;

/** The first problem among directives and their children. It prepares their regular expressions. */
export function* findProblem(
  directives: readonly Directive[],
  around: Surroundings,
  memory = new PatternMemory(),
): Work<Problem | undefined> {
  for (const directive of directives) {
    const text = problemOf(directive, around) ?? preparePattern(directive, memory);
    if (text !== undefined) return { directive, text };
    const isPlain = directive.name === '<virtualhost' || (directive.name === '<location' && !patterns.has(directive));
    const [misplaced] = isPlain ? [] : named(directive.children, 'proxypass', 'proxypassreverse');
    if (misplaced)
      return { directive: misplaced, text: unsupported(`${directive.writtenName}> ${misplaced.writtenName}`) };
    const inside = { ...around, isInSection: directive.name !== '<virtualhost' };
    const problem = yield* findProblem(directive.children, inside, memory);
    if (problem !== undefined) return problem;
    yield;
  }
  return undefined;
}

/** The regular expression of a directive that `findProblem` has accepted, if it has one. */
export function patternOf(directive: Directive): ((process: Process) => Promise<Expression>) | undefined {
  return patterns.get(directive);
}

function problemOf(directive: Directive, { modules, isInSection, overrides }: Surroundings): string | undefined {
  const { name, writtenName, args } = directive;
  if (!modulesWith(name).some((module) => modules?.has(module) ?? true))
    return `Invalid command '${writtenName}', perhaps misspelled or defined by a module not included in the server configuration`;
  if (onlyTunes(name)) return undefined;
  const form = formOf(name);
  if (form === undefined) return unsupported(writtenName.replace(/^<.*/, '$&>'));

  const { place, argsMin } = form;
  const isOverridable = !['server', 'section', 'anywhere'].includes(place);
  const mayOverride = isOverridable && (place === 'all' || overrides?.some((each) => [place, 'all'].includes(each)));
  const needsSection = place === 'section' || onlyInSections.test(name);
  const isMisplaced = isInSection ? place === 'server' : needsSection;
  if (isMisplaced || (overrides !== undefined && !mayOverride)) return `${writtenName} not allowed here`;
  if (args.length < argsMin) return `${writtenName} takes at least ${argsMin === 1 ? 'one argument' : 'two arguments'}`;
  if (!worksWith(name, args)) return unsupported([writtenName, ...args].join(' '));
  return name.startsWith('rewrite') ? rewriteProblem(directive) : argumentProblem(directive);
}

function rewriteProblem(directive: Directive): string | undefined {
  const part = unsupportedInRewrite(directive);
  return part && unsupported(`${directive.writtenName} ${part}`);
}

function argumentProblem({ name, args }: Directive): string | undefined {
  if (name === 'listen') return /^(?:.+:)?\d{1,5}$/.test(args[0] ?? '') ? undefined : 'Port must be specified';
  if (name === 'order')
    return /^(?:allow,deny|deny,allow|mutual-failure)$/i.test(args.join(' ')) ? undefined : 'unknown order';
  if (name !== 'options') return undefined;
  const illegal = args.find((option) => !optionNames.test(option));
  if (illegal !== undefined) return `Illegal option ${illegal.replace(/^[+-]/, '')}`;
  const relative = args.filter((option) => /^[+-]/.test(option));
  const isMixed = relative.length > 0 && relative.length < args.length && !/^(?:all|none)$/i.test(args[0] ?? '');
  return isMixed ? 'Either all Options must start with + or -, or no Option may.' : undefined;
}

function preparePattern(directive: Directive, memory: PatternMemory): string | undefined {
  const text = patternText(directive);
  if (text === undefined) return undefined;
  try {
    const ignoresCase = directive.name.startsWith('rewrite') && flagsOf(directive).has('nc');
    patterns.set(directive, prepareExpression(text, { syntax: 'perl', ignoresCase, memory }));
    return undefined;
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    return unsupported(`${directive.writtenName} ${text}`);
  }
}

function patternText({ name, args }: Directive): string | undefined {
  const [first = '', second = ''] = args;
  if (name === 'rewriterule') return first.replace(/^!/, '');
  if (name === 'rewritecond') return /^!?(?:=|-[fdsl]$)/.test(second) ? undefined : second.replace(/^!/, '');
  if (name === 'redirectmatch') return /^(?:\d+|permanent|temp|seeother|gone)$/i.test(first) ? second : first;
  if (!name.startsWith('<')) return undefined;
  return name.endsWith('match') ? first : first === '~' ? second : undefined;
}
