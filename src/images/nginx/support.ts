// The directives that the lab's nginx does not follow. All others work, or only tune nginx, or only configure one of these.
import { serverText, nginxDifferences } from '../../base/index.ts';
import { words } from '../../linux/lib/index.ts';
import type { Scope } from './check-directive.ts';

/** Guards, and settings that change answers, by the value with which they do nothing. */
const refused: Readonly<Record<string, string>> = {
  off: `dav_methods disable_symlinks gunzip mirror override_charset proxy_bind proxy_pass_trailers proxy_ssl_verify
    proxy_store random_index ssi ssl_ocsp ssl_reject_handshake userid`,
  on: 'add_header_inherit merge_slashes proxy_cache_convert_head',
  '0': 'proxy_limit_rate slice',
  'utf-8': 'source_charset',
  html: 'autoindex_format',
  '': `add_after_body add_before_body add_trailer early_hints empty_gif flv least_time max_headers mp4 post_action
    proxy_ssl_certificate proxy_ssl_crl secure_link secure_link_secret split_clients ssl_crl ssl_ech_file
    ssl_password_file tunnel_pass valid_referers`,
};
const harmlessValues = new Map(
  Object.entries(refused).flatMap(([value, names]) => words(names).map((name) => [name, value] as const)),
);

/** Directives that work, unless their arguments have a part like this. */
const refusedArguments = new Map([
  ['listen', /^unix:\S*|(?<= )proxy_protocol\b/],
  ['proxy_http_version', /^2$/],
  ['set_real_ip_from', /^[a-z][^:]*$/i],
  ['sticky', /^(?:route|learn)\b/],
]);

/** By table: the lines that change how it is read. */
const refusedInTables = new Map([
  ['map', ['volatile']],
  ['geo', ['delete', 'proxy', 'proxy_recursive', 'ranges']],
]);

/** These choose a protocol, or the moment at which a cache asks its server. nginx starts, and logs that it ignores them. */
export const notedDirectives: readonly string[] = words(`http2 http3 proxy_cache_background_update proxy_cache_lock
  proxy_cache_min_uses proxy_cache_revalidate ssl_ciphers`);

/** Why the lab can't follow a statement that the real nginx accepts. Undefined if it can. */
export function refusalOf(name: string, args: readonly string[], { context }: Scope): string | undefined {
  if (context === 'stream' || context === 'mail') return unsupported(context);
  const inTable = refusedInTables.get(context);
  if (inTable !== undefined) return inTable.includes(name) ? unsupported(name) : undefined;
  if (/^(?:fastcgi|uwsgi|scgi|grpc|memcached)_pass$/.test(name))
    return serverText('"{0}" is not available in the lab\'s nginx: it speaks only HTTP, use "proxy_pass"', name);
  const harmless = harmlessValues.get(name);
  if (harmless !== undefined && args[0]?.toLowerCase() !== harmless) return unsupported(name);
  const hasOnlyOldTls = name === 'ssl_protocols' && !args.some((arg) => /^TLSv1\.[23]$/i.test(arg));
  if (hasOnlyOldTls || name === 'load_module') return unsupported([name, ...args].join(' '));
  const argument = refusedArguments.get(name)?.exec(args.join(' '))?.[0];
  return argument && unsupported(`${name} ${argument}`);
}

/** The message that refuses a directive or a variable. */
export function unsupported(name: string): string {
  return nginxDifferences.unsupported(name).text;
}
