// RewriteRule and RewriteCond, and the directives that redirect. Apache: mod_rewrite, mod_alias.
import { ownValue } from '../../base/index.ts';
import { unlessFileError } from '../../linux/kernel/index.ts';
import { encodePath } from '../encode-path.ts';
import { type Directive, named } from './parse.ts';
import { flagsOf, type rewriteVariables } from './rewrite-syntax.ts';
import { type Failure, hostName, matchGroups, redirect, restAfter, type Visit } from './visit.ts';

/** What rules work on. In a server, both are the URL's path. In a folder, the subject is relative to that folder. */
interface Subject {
  readonly text: string;
  readonly file: string;
  /** The URL's path of the folder, for a relative result. */
  readonly base: string;
}

/** What the rules have made of a request. With the flag PT, a new path is looked up like the client's. */
type Rewritten = Failure | { readonly url: string } | { readonly path: string; readonly isPassedThrough: boolean };

/** The groups of the rule, `$1`, and of the last condition that matched, `%1`. */
interface Groups {
  readonly $: readonly string[];
  '%': readonly string[];
}

const statuses: Readonly<Record<string, number>> = { permanent: 301, temp: 302, seeother: 303, gone: 410 };
/** Groups can double each other's length. */
const resultLengthMax = 16 * 1024;

/** Applies rules in their order. Resolves with undefined if none changes the path. It changes the query itself. */
export async function applyRules(
  visit: Visit,
  directives: readonly Directive[],
  subject: Subject,
): Promise<Rewritten | undefined> {
  let { text, file } = subject;
  let result: Rewritten | undefined;
  let conditions: Directive[] = [];
  for (const rule of visit.isRewritten ? [] : named(directives, 'rewritecond', 'rewriterule')) {
    if (rule.name === 'rewritecond') {
      conditions.push(rule);
      continue;
    }
    const [pattern = '', substitution = ''] = rule.args;
    const found = await matchGroups(visit, rule, text);
    const groups: Groups = { $: found ?? [], '%': [] };
    const applies =
      (found === undefined) === pattern.startsWith('!') && (await allHold(visit, conditions, groups, file));
    conditions = [];
    if (!applies) continue;

    const flags = flagsOf(rule);
    const status = flags.has('f') ? 403 : flags.has('g') ? 410 : statusOf(flags.get('r') ?? '');
    if (status < 300 || status >= 400) return { status };
    if (substitution !== '-') {
      text = takeQuery(visit, expand(visit, substitution, groups, file), substitution.includes('?'), flags);
      const isUrl = /^\w+:\/\//.test(text);
      const path = isUrl || text.startsWith('/') ? text : subject.base + text;
      if (flags.has('p')) return { url: encodeUrl(path) };
      if (isUrl || flags.has('r')) return redirect(visit, status, flags.has('ne') ? path : encodeUrl(path));
      file = text.startsWith('/') ? text : subject.file.slice(0, subject.file.length - subject.text.length) + text;
      result = { path, isPassedThrough: flags.has('pt') };
    }
    visit.isRewritten = flags.has('end');
    if (flags.has('l') || flags.has('end') || flags.has('pt')) break;
  }
  return result;
}

/** The answer of the first Redirect or RedirectMatch that fits. */
export async function findRedirect(visit: Visit, directives: readonly Directive[]): Promise<Failure | undefined> {
  for (const directive of named(directives, 'redirect', 'redirectmatch', 'redirectpermanent', 'redirecttemp')) {
    const { name, args } = directive;
    const hasStatus = /^(?:\d+|permanent|temp|seeother|gone)$/i.test(args[0] ?? '');
    const status = statusOf(hasStatus ? (args[0] ?? '').toLowerCase() : name.slice('redirect'.length));
    const [from = '', to = ''] = args.slice(hasStatus ? 1 : 0);
    const groups = await matchGroups(visit, directive, visit.path);
    const rest = name === 'redirectmatch' ? groups && '' : restAfter(visit.path, from);
    if (rest === undefined) continue;
    if (status < 300 || status >= 400) return { status };
    const start = groups ? to.replace(/\$(\d)/g, (_, digit: string) => encodePath(groups[Number(digit)] ?? '')) : to;
    return redirect(visit, status, start + encodePath(rest));
  }
  return undefined;
}

const statusOf = (word: string): number => Number(word) || (ownValue(statuses, word) ?? 302);

const encodeUrl = (url: string): string => encodePath(url).replace(/%25(?=[\da-f]{2})/gi, '%');

/** Returns the path of a result. Only a `?` that the rule itself has begins a query. */
function takeQuery(visit: Visit, result: string, hasQuery: boolean, flags: ReadonlyMap<string, string>): string {
  const at = hasQuery ? result.indexOf('?') : -1;
  const keepsOld = !flags.has('qsd') && (at < 0 || flags.has('qsa'));
  const added = at < 0 ? '' : result.slice(at + 1).replace(/[\0- ]/g, encodeURIComponent);
  visit.query = [added, keepsOld ? visit.query : ''].filter((part) => part !== '').join('&');
  return at < 0 ? result : result.slice(0, at);
}

async function allHold(visit: Visit, conditions: readonly Directive[], groups: Groups, file: string): Promise<boolean> {
  let holdsSoFar = false;
  for (const condition of conditions) {
    holdsSoFar ||= await holds(visit, condition, groups, file);
    if (flagsOf(condition).has('or')) continue;
    if (!holdsSoFar) return false;
    holdsSoFar = false;
  }
  return true;
}

async function holds(visit: Visit, condition: Directive, groups: Groups, file: string): Promise<boolean> {
  const [template = '', given = ''] = condition.args;
  const isNegated = given.startsWith('!');
  const test = given.slice(isNegated ? 1 : 0);
  const text = expand(visit, template, groups, file);
  if (/^-[fdsl]$/.test(test)) {
    const kind = unlessFileError(() => visit.files.find(text, test !== '-l'))?.node.kind;
    const isFilled = test !== '-s' || Boolean(unlessFileError(() => visit.files.readFile(text))?.length);
    return (kind === (test === '-d' ? 'folder' : test === '-l' ? 'link' : 'file') && isFilled) !== isNegated;
  }
  if (test.startsWith('=')) {
    const fold = (each: string) => (flagsOf(condition).has('nc') ? each.toLowerCase() : each);
    return (fold(text) === fold(test === '=""' ? '' : test.slice(1))) !== isNegated;
  }
  const found = await matchGroups(visit, condition, text);
  if (found !== undefined && !isNegated) groups['%'] = found;
  return (found !== undefined) !== isNegated;
}

function expand(visit: Visit, template: string, groups: Groups, file: string): string {
  const { request } = visit;
  const values: Readonly<Record<(typeof rewriteVariables)[number], string>> = {
    DOCUMENT_ROOT: visit.documentRoot,
    HTTPS: request.tls ? 'on' : 'off',
    QUERY_STRING: visit.query,
    REMOTE_ADDR: request.remoteIp,
    REQUEST_FILENAME: file,
    REQUEST_METHOD: visit.method,
    REQUEST_SCHEME: request.tls ? 'https' : 'http',
    REQUEST_URI: visit.path,
    SCRIPT_FILENAME: file,
    SERVER_NAME: hostName(request),
    SERVER_PORT: /:(\d+)$/.exec(request.header('host') ?? '')?.[1] ?? (request.tls ? '443' : '80'),
    THE_REQUEST: request.head.startLine,
  };
  const valueOf = (name: string) =>
    ownValue(values, name) ?? request.header(name.slice('HTTP_'.length).toLowerCase().replaceAll('_', '-'));
  return template
    .replace(
      /\\(.)|([$%])(\d)|%\{([^{}]*)\}/g,
      (_, escaped?: string, sign?: '$' | '%', digit?: string, name?: string) =>
        escaped ?? (sign === undefined ? valueOf(name ?? '') : groups[sign][Number(digit)]) ?? '',
    )
    .slice(0, resultLengthMax);
}
