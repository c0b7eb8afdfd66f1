// Require, passwords, and the older Order, Allow and Deny. Apache: mod_authz_core, mod_auth_basic, mod_access_compat.
import { decodeBase64, decodeText } from '../../base/index.ts';
import { parseIpv4 } from '../../formats/index.ts';
import { resolvePath, unlessFileError } from '../../linux/kernel/index.ts';
import { isLoopback, parseCidr, rangeContains } from '../../linux/kernel/net/index.ts';
import { hashPasswordLike } from '../../linux/lib/index.ts';
import { type Directive, named, setting } from './parse.ts';
import { applying, fail, type Failure, type Visit } from './visit.ts';

/** `neutral` neither grants nor denies. */
type Verdict = 'granted' | 'denied' | 'needsUser' | 'neutral';

const requirements = ['require', '<requireall', '<requireany'];
/** The file is read for each request. */
const userFileBytesMax = 1024 * 1024;

/** Resolves with undefined if the request may go on. `resource` is the file or the URL, for the log. */
export async function checkAccess(visit: Visit, resource: string): Promise<Failure | undefined> {
  const denial = `client denied by server configuration: ${resource}`;
  const needsAll = setting(applying(visit), 'satisfy')?.toLowerCase() !== 'any';
  const isAllowed = isAllowedByOrder(visit);
  if (needsAll && !isAllowed) return fail(visit, 403, 'access_compat', `AH01797: ${denial}`);
  if (!needsAll && isAllowed) return undefined;

  const rules = strongest(visit, requirements);
  if (rules === undefined) return undefined;
  const verdict = combine(visit, rules, false);
  if (verdict === 'granted' || (verdict === 'neutral' && rules.length === 0)) return undefined;
  if (verdict !== 'needsUser') return fail(visit, 403, 'authz_core', `AH01630: ${denial}`);
  const failure = await authenticate(visit);
  if (failure !== undefined || combine(visit, rules, false) === 'granted') return failure;
  fail(visit, 401, 'authz_core', `AH01631: user ${visit.user}: authorization failure for "${visit.path}": `);
  return challenge(visit);
}

/** The directives of some names in the last scope that has any, without those for other methods. */
function strongest({ scopes, method }: Visit, names: readonly string[]): readonly Directive[] | undefined {
  const has = (directives: readonly Directive[]): boolean =>
    directives.some(({ name, children }) => names.includes(name) || (name.startsWith('<limit') && has(children)));
  const scope = scopes.findLast(({ directives }) => has(directives));
  return scope && named(forMethod(scope.directives, method), ...names);
}

function forMethod(directives: readonly Directive[], method: string): readonly Directive[] {
  return directives.flatMap((directive) => {
    const { name, args, children } = directive;
    if (name !== '<limit' && name !== '<limitexcept') return [directive];
    return hasMethod(args, method) === (name === '<limit') ? forMethod(children, method) : [];
  });
}

function hasMethod(methods: readonly string[], method: string): boolean {
  const asGet = (each: string) => (each === 'HEAD' ? 'GET' : each);
  return methods.map(asGet).includes(asGet(method));
}

function combine(visit: Visit, rules: readonly Directive[], needsAll: boolean): Verdict {
  const verdicts = rules.map((rule) =>
    rule.name === 'require'
      ? judge(visit, rule.args)
      : combine(visit, named(forMethod(rule.children, visit.method), ...requirements), rule.name === '<requireall'),
  );
  const order: readonly Verdict[] = needsAll ? ['denied', 'needsUser', 'granted'] : ['granted', 'needsUser', 'denied'];
  return order.find((verdict) => verdicts.includes(verdict)) ?? 'neutral';
}

function judge(visit: Visit, [word = '', ...values]: readonly string[]): Verdict {
  const { request, user, method } = visit;
  const kind = word.toLowerCase();
  if (kind === 'not') {
    const verdict = judge(visit, values);
    return verdict === 'granted' ? 'denied' : verdict === 'denied' ? 'neutral' : verdict;
  }
  if (kind.endsWith('user') && user === undefined) return 'needsUser';
  const facts: Readonly<Record<string, boolean>> = {
    all: values[0]?.toLowerCase() === 'granted',
    ip: kind === 'ip' && values.some((range) => hasAddress(range, request.remoteIp)),
    local: isLoopback(request.remoteIp) || request.remoteIp === visit.process.system.network.ip,
    method: hasMethod(values, method),
    user: values.includes(user ?? ''),
    'valid-user': true,
  };
  return facts[kind] ? 'granted' : 'denied';
}

/** A range is `all`, `localhost`, a CIDR, or the first numbers of an address. */
function hasAddress(range: string, ip: string): boolean {
  if (/^(?:all|localhost)$/i.test(range)) return /^all$/i.test(range) || isLoopback(ip);
  const [address = '', bits] = range.split('/');
  if (bits === undefined) return `${ip}.`.startsWith(`${address}.`);
  return parseIpv4(address) !== undefined && Number(bits) <= 32 && rangeContains(parseCidr(range), ip);
}

function isAllowedByOrder(visit: Visit): boolean {
  const rules = strongest(visit, ['order', 'allow', 'deny']) ?? [];
  const fits = (name: string) =>
    named(rules, name).some(({ args }) => args.slice(1).some((range) => hasAddress(range, visit.request.remoteIp)));
  const allowsByDefault = (setting(rules, 'order') ?? 'deny,allow').toLowerCase() === 'deny,allow';
  return allowsByDefault ? fits('allow') || !fits('deny') : fits('allow') && !fits('deny');
}

function challenge(visit: Visit): Failure {
  return { status: 401, headers: [['WWW-Authenticate', `Basic realm="${setting(applying(visit), 'authname')}"`]] };
}

/** Sets the user of the request, if its password is right. */
async function authenticate(visit: Visit): Promise<Failure | undefined> {
  const { process, config, files, request, path } = visit;
  const directives = applying(visit);
  const userFile = setting(directives, 'authuserfile');
  if (setting(directives, 'authtype')?.toLowerCase() !== 'basic')
    return fail(
      visit,
      500,
      'core',
      `AH00027: No authentication done but request not allowed without authentication for ${path}. Authentication not configured?`,
    );
  if (setting(directives, 'authname') === undefined)
    return fail(visit, 500, 'auth_basic', `AH01615: need AuthName: ${path}`);
  const encoded = /^basic +(\S+)$/i.exec(request.header('authorization') ?? '')?.[1];
  if (encoded === undefined) return challenge(visit);
  if (userFile === undefined)
    return fail(visit, 500, 'authn_file', 'AH01619: AuthUserFile not specified in the configuration');
  const file = resolvePath(config.serverRoot, userFile);
  const bytes = unlessFileError(() => files.readFile(file));
  if (bytes === undefined) return fail(visit, 500, 'authn_file', `AH01620: Could not open password file: ${file}`);

  const [user = '', ...rest] = decodeText(decodeBase64(encoded) ?? new Uint8Array(0)).split(':');
  const lines = decodeText(bytes.subarray(0, userFileBytesMax)).split(/\r?\n/);
  const kept = lines.find((line) => line.startsWith(`${user}:`))?.split(':')[1];
  if (kept !== undefined && (await hashPasswordLike(process, kept, rest.join(':'))) === kept) {
    visit.user = user;
    return undefined;
  }
  const problem =
    kept === undefined
      ? `AH01618: user ${user} not found: ${path}`
      : `AH01617: user ${user}: authentication failure for "${path}": Password Mismatch`;
  fail(visit, 401, 'auth_basic', problem);
  return challenge(visit);
}
