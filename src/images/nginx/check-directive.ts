// What nginx checks as soon as it has read a directive. nginx: ngx_conf_handler.
import { ownValue } from '../../base/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { type Syntax, syntaxesOf } from './directives.ts';
import { readBytes, readExpires, readMs } from './units.ts';

/** The block that is being read. */
export interface Scope {
  /** `main`, `server-if`, `location-if`, or the name of the block's directive. */
  readonly context: string;
  readonly args: readonly string[];
  /** The names of its directives so far. */
  readonly seen: Set<string>;
}

type Problem = string | undefined;

/** Says in nginx's words why a directive is wrong. Returns undefined if it is right. */
export function directiveProblem(
  process: Process,
  name: string,
  args: readonly string[],
  hasBlock: boolean,
  scope: Scope,
): Problem {
  const forms = syntaxesOf(process, name);
  if (forms.length === 0) return `unknown directive "${name}"`;
  const syntax = forms.find(({ contexts }) => contexts.includes(scope.context));
  if (syntax === undefined) return `"${name}" directive is not allowed here`;
  if (hasBlock !== (syntax.type === 'block'))
    return `directive "${name}" ${hasBlock ? 'is not terminated by ";"' : 'has no opening "{"'}`;
  if (args.length < syntax.argsMin || args.length > syntax.argsMax)
    return `invalid number of arguments in "${name}" directive`;
  if (!syntax.mayRepeat && scope.seen.has(name)) return `"${name}" directive is duplicate`;
  return typeProblem(name, args, syntax) ?? ownValue(checks, name)?.(args, scope);
}

/** The arguments of `location`. Its modifier may be a word of its own. */
export function splitLocation([first = '', second]: readonly string[]): { modifier: string; path: string } {
  const modifier = second === undefined ? (/^(?:=|\^~|~\*?)/.exec(first)?.[0] ?? '') : first;
  return { modifier, path: second ?? first.slice(modifier.length) };
}

const isNumber = (text = ''): boolean => /^\d+$/.test(text);
const isSize = (text = ''): boolean => /^\d+[km]?$/i.test(text);
const unless = (isValid: boolean, problem: string): Problem => (isValid ? undefined : problem);

/** The message about the first argument that does not match. */
function mismatch(args: readonly string[], valid: RegExp, message = 'invalid parameter'): Problem {
  const wrong = args.find((arg) => !valid.test(arg));
  return unless(wrong === undefined, `${message} "${wrong}"`);
}

function typeProblem(name: string, args: readonly string[], { type }: Syntax): Problem {
  const [value = ''] = args;
  const invalid = `"${name}" directive invalid value`;
  switch (type) {
    case 'block':
    case 'string':
      return undefined;
    case 'flag':
      return unless(
        /^(?:on|off)$/i.test(value),
        `invalid value "${value}" in "${name}" directive, it must be "on" or "off"`,
      );
    case 'number':
      return unless(isNumber(value), `"${name}" directive invalid number`);
    case 'size':
      return unless(isSize(value), invalid);
    case 'offset':
      return unless(readBytes(value) >= 0, invalid);
    case 'time':
      return unless(
        args.every((arg) => readMs(arg) >= 0),
        invalid,
      );
    case 'buffers':
      return unless(isNumber(value) && Number(value) > 0 && isSize(args[1]), invalid);
    default:
      return mismatch(args, new RegExp(`^(?:${type.replaceAll('.', '\\.')})$`, 'i'), 'invalid value');
  }
}

const checks: Readonly<Record<string, (args: readonly string[], scope: Scope) => Problem>> = {
  location: locationProblem,
  worker_processes: ([count]) =>
    unless(count === 'auto' || isNumber(count), '"worker_processes" directive invalid value'),
  worker_connections: (args) => mismatch(args, /^\d+$/, 'invalid number'),
  use: (args) => mismatch(args, /^(?:epoll|poll|select)$/, 'invalid event type'),
  error_log: (args) =>
    mismatch(args.slice(1), /^(?:emerg|alert|crit|error|warn|notice|info|debug(?:_[a-z]+)?)$/, 'invalid log level'),
  access_log: ([path, ...rest]) =>
    path === 'off' ? mismatch(rest, /^$/) : mismatch(rest.slice(1), /^(?:buffer=|flush=|if=|gzip)/),
  listen: (args) =>
    mismatch(
      args.slice(1),
      /^(?:(?:default(?:_server)?|ssl|http2|quic|bind|deferred|reuseport|proxy_protocol)$|(?:backlog|rcvbuf|sndbuf|ipv6only|so_keepalive|fastopen)=)/,
    ),
  server: ([address = '', ...options]) =>
    mismatch(
      options,
      /^(?:backup|down|resolve|(?:weight|max_conns|max_fails)=\d+|fail_timeout=\d+[smhd]?|service=.+)$/,
    ) ?? (address === '' ? undefined : addressProblem(address, false)),
  server_name: (names) => {
    const wrong = names.find((name) => /^(?:\*(?!\..)|\.$)/.test(name));
    return unless(wrong === undefined, `server name "${wrong}" is invalid`);
  },
  keepalive: ([count]) => unless(isNumber(count), `invalid value "${count}" in "keepalive" directive`),
  hash: (args) => mismatch(args.slice(1), /^consistent$/),
  add_header: (args) => mismatch(args.slice(2), /^always$/),
  gzip_comp_level: ([level = '']) => unless(/^[1-9]$/.test(level), 'value must be between 1 and 9'),
  root: (_, { seen }) =>
    unless(!seen.has('alias'), '"root" directive is duplicate, "alias" directive was specified earlier'),
  alias: (_, { seen, args }) =>
    unless(!seen.has('root'), '"alias" directive is duplicate, "root" directive was specified earlier') ??
    unless(!args[0]?.startsWith('@'), 'the "alias" directive cannot be used inside the named location'),
  try_files: (args) => mismatch(args.slice(-1), /^(?!=)|^=\d{1,3}$/, 'invalid code'),
  limit_except: (args) =>
    mismatch(
      args,
      /^(?:GET|HEAD|POST|PUT|DELETE|MKCOL|COPY|MOVE|OPTIONS|PROPFIND|PROPPATCH|LOCK|UNLOCK|PATCH)$/i,
      'invalid method',
    ),
  limit_req: (args) =>
    mismatch(args, /^(?:zone=|burst=|delay=|nodelay$)/) ??
    mismatch(args, /^(?!burst=)|=0*[1-9]\d*$/, 'invalid burst value') ??
    mismatch(args, /^(?!delay=)|=0*[1-9]\d*$/, 'invalid delay value') ??
    unless(
      args.some((arg) => arg.startsWith('zone=')),
      '"limit_req" must have "zone" parameter',
    ),
  limit_req_zone: ([, ...options]) =>
    mismatch(options, /^(?:zone|rate)=/) ??
    mismatch(options, /^rate=|:\d+[km]?$/i, 'invalid zone size') ??
    mismatch(options, /^zone=|=0*[1-9]\d*(?:r\/[sm])?$/, 'invalid rate'),
  limit_conn: (args) => mismatch(args.slice(1), /^0*[1-9]\d*$/, 'invalid number of connections'),
  limit_conn_zone: (args) =>
    mismatch(args.slice(1), /^zone=/) ?? mismatch(args.slice(1), /:\d+[km]?$/i, 'invalid zone size'),
  limit_req_status: statusProblem,
  limit_conn_status: statusProblem,
  sub_filter: ([text]) => unless(text !== '', 'empty search pattern'),
  auth_request_set: (args) => mismatch(args.slice(0, 1), /^\$/, 'invalid variable name'),
  ssl_session_cache: (args) =>
    mismatch(args, /^(?:off|none|builtin(?::\d+)?|shared:[^:]+:\d+[kKmM]?)$/, 'invalid session cache'),
  map: (args) => mismatch(args.slice(1), /^\$/, 'invalid variable name'),
  proxy_redirect: (args) => (args.length === 1 ? mismatch(args, /^(?:off|default)$/) : undefined),
  proxy_cache_valid: (args) =>
    unless(readMs(args.at(-1) ?? '') >= 0, `invalid time value "${args.at(-1)}"`) ??
    mismatch(args.slice(0, -1), /^(?:any|[1-5]\d\d)$/, 'invalid status'),
  expires: (args) => {
    const value = args.at(-1) ?? '';
    const isValue = value.includes('$') || readExpires(value) !== undefined;
    return unless(isValue && (args.length === 1 || args[0] === 'modified'), '"expires" directive invalid value');
  },
  error_page: (args) => {
    const codes = args.slice(0, args.length > 2 && /^=\d*$/.test(args.at(-2) ?? '') ? -2 : -1);
    const outside = codes.find((code) => !/^[345]\d\d$/.test(code));
    return (
      mismatch(codes, /^\d+$/, 'invalid value') ??
      unless(outside === undefined, `value "${outside}" must be between 300 and 599`)
    );
  },
  proxy_pass: ([url = ''], { context, args }) => {
    if (url.includes('$')) return undefined;
    const [, address] = /^https?:\/\/(.*)/is.exec(url) ?? [];
    if (address === undefined) return 'invalid URL prefix';
    const takesPath = context === 'location' && !/^[~@]/.test(args[0] ?? '');
    return (
      addressProblem(address, true) ??
      unless(
        takesPath || !address.replace(/^unix:[^:]*/, '').includes('/'),
        '"proxy_pass" cannot have URI part in location given by regular expression, or inside named location, or inside "if" statement, or inside "limit_except" block',
      )
    );
  },
};

function statusProblem([status = '']: readonly string[]): Problem {
  return unless(/^[45]\d\d$/.test(status), 'value must be between 400 and 599');
}

function locationProblem(args: readonly string[], scope: Scope): Problem {
  const { modifier, path } = splitLocation(args);
  if (!['', '=', '^~', '~', '~*'].includes(modifier)) return `invalid location modifier "${modifier}"`;
  if (scope.context !== 'location') return undefined;
  const outer = splitLocation(scope.args);
  const kind = outer.modifier === '=' ? 'exact' : outer.path.startsWith('@') && 'named';
  if (kind) return `location "${path}" cannot be inside the ${kind} location "${outer.path}"`;
  if (path.startsWith('@')) return `named location "${path}" can be on the server level only`;
  return unless(
    modifier.startsWith('~') || path.startsWith(outer.path),
    `location "${path}" is outside location "${outer.path}"`,
  );
}

/** nginx: ngx_parse_inet_url. */
function addressProblem(address: string, mayHavePath: boolean): Problem {
  if (/^(?:unix:|\[)/.test(address)) return undefined;
  const [, host, port = '80', path] = /^([^:/?]*)(?::([^/?]*))?(.*)/s.exec(address) ?? [];
  const problem =
    unless(mayHavePath || path === '', 'invalid host') ??
    unless(isNumber(port) && Number(port) >= 1 && Number(port) <= 65535, 'invalid port') ??
    unless(host !== '', 'no host');
  return problem && `${problem} in upstream "${address}"`;
}
