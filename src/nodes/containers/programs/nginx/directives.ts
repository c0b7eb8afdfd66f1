import { durationMs } from '../units.ts';

/** The directives that have an effect, with the least and the most number of their arguments. */
const argumentCounts: ReadonlyMap<string, readonly [number, number]> = new Map(
  (
    [
      [0, 0, 'http break internal least_conn ip_hash'],
      [0, 1, 'stub_status'],
      [0, 2, 'random'],
      [0, 99, 'server'],
      [1, 1, 'root alias allow deny upstream default_type autoindex server_tokens client_max_body_size'],
      [1, 1, 'auth_basic auth_basic_user_file gzip gzip_min_length gzip_vary absolute_redirect'],
      [1, 1, 'proxy_pass proxy_hide_header proxy_connect_timeout proxy_read_timeout proxy_intercept_errors'],
      [1, 1, 'ssl_certificate ssl_certificate_key ssl_client_certificate ssl_verify_client'],
      [1, 1, 'lab_check_endpoints lab_ssl_passthrough worker_connections proxy_cache proxy_cache_key proxy_buffering'],
      [1, 2, 'location return hash error_log proxy_redirect expires'],
      [1, 999, 'listen server_name index if access_log gzip_types resolver proxy_next_upstream'],
      [1, 99, 'proxy_cache_valid proxy_cache_methods proxy_cache_use_stale proxy_cache_bypass proxy_no_cache'],
      [1, 99, 'proxy_ignore_headers'],
      [2, 2, 'set map proxy_set_header'],
      [2, 3, 'rewrite add_header'],
      [2, 999, 'try_files error_page log_format sticky proxy_cache_path'],
    ] as const
  ).flatMap(([least, most, names]) => names.split(' ').map((name) => [name, [least, most]] as const)),
);

/** Accepted, but without effect in the lab: they tune processes, buffers, caches and limits. */
const withoutEffect =
  /^(?:(?:user|pid|events|use|types|daemon|sendfile|charset|etag|zone|http2|multi_accept|log_not_found|send_timeout|port_in_redirect|resolver_timeout|set_real_ip_from|underscores_in_headers|chunked_transfer_encoding|reset_timedout_connection)$|worker_|tcp_|keepalive|ssl_|limit_|fastcgi_|gzip_|client_|large_client_|types_hash|server_names_hash|open_file_cache|real_ip|proxy_(?:ssl_|buffer|cache_|busy_buffers|temp|http_version$|send_timeout$|next_upstream_|request_buffering$))/;

/** Says why a directive can't be used. Returns undefined if it can. */
export function directiveProblem(name: string, args: readonly string[]): string | undefined {
  if (/^(?:fastcgi|uwsgi|grpc)_pass$/.test(name))
    return `"${name}" is not available in the lab's nginx: it speaks only HTTP, use "proxy_pass"`;
  const counts = argumentCounts.get(name);
  if (counts === undefined) return withoutEffect.test(name) ? undefined : `unknown directive "${name}"`;
  if (args.length < counts[0] || args.length > counts[1]) return `invalid number of arguments in "${name}" directive`;
  return name === 'expires' && !isExpires(args) ? '"expires" directive invalid value' : undefined;
}

function isExpires(args: readonly string[]): boolean {
  const value = args.at(-1) ?? '';
  return (args.length === 1 || args[0] === 'modified') && (value.includes('$') || readExpires(value) !== undefined);
}

/** Reads the value of `expires`: a word, a duration such as `-1`, or a time of day such as `@15h30m`. */
export function readExpires(text: string): 'off' | 'epoch' | 'max' | { ms: number; isDaily: boolean } | undefined {
  if (text === 'off' || text === 'epoch' || text === 'max') return text;
  const ms = text.includes('ms') ? Number.NaN : readMs(text.replace(/^[@+-]/, ''));
  // The limit keeps the year at four digits.
  if (!(ms <= readMs(text.startsWith('@') ? '1d' : '1000y'))) return undefined;
  return { ms: text.startsWith('-') ? -ms : ms, isDaily: text.startsWith('@') };
}

const bytesPerUnit: Readonly<Record<string, number>> = { '': 1, k: 1024, m: 1024 ** 2, g: 1024 ** 3 };
const daysPerUnit: Readonly<Record<string, number>> = { w: 7, M: 30, y: 365 };

/** Reads a size such as `8m`. NaN for any other text. */
export function readBytes(text: string): number {
  const [, number, unit = ''] = /^(\d{1,12})([kmg]?)$/.exec(text.toLowerCase()) ?? [];
  return Number(number) * (bytesPerUnit[unit] ?? 1);
}

/** Reads a duration such as `30s` or `1h30m`. NaN for any other text. */
export function readMs(text: string): number {
  if (!/^(?:\d{1,9}(?:ms|[smhdwMy])){0,8}\d{0,9}$/.test(text) || text === '') return Number.NaN;
  return [...text.matchAll(/(\d+)(ms|\D?)/g)].reduce((sum, [, number, unit = '']) => {
    const days = daysPerUnit[unit];
    return sum + (days === undefined ? durationMs(number, unit) : days * durationMs(number, 'd'));
  }, 0);
}
