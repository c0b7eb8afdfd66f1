import { words, type Work } from '../../linux/lib/index.ts';
import { configError, NginxConfigError } from './config-error.ts';
import type { Directive } from './parse.ts';
import { unsupported } from './support.ts';
import { hasValue } from './variables.ts';

/** These are empty in the real nginx too, without the protocols and directives that the lab refuses. */
const alwaysEmpty = words(`fastcgi_path_info http2 http3 invalid_referer proxy_protocol_addr proxy_protocol_port
  proxy_protocol_server_addr proxy_protocol_server_port secure_link secure_link_expires slice_range ssl_early_data uid_got
  uid_reset uid_set`);
const emptyFamilies = /^(?:sent_trailer|upstream_trailer|proxy_protocol_tlv)_/;

/** nginx's variables that the lab can't fill. Only a log may name them. */
const unfilled = words(`ancient_browser bytes_sent connection connection_requests connection_time connections_active
  connections_reading connections_waiting connections_writing fastcgi_script_name gzip_ratio modern_browser msie pipe
  realpath_root request_body_file request_completion request_length ssl_alpn_protocol ssl_ciphers ssl_client_cert
  ssl_client_fingerprint ssl_client_i_dn_legacy ssl_client_raw_cert ssl_client_s_dn_legacy ssl_client_sigalg
  ssl_client_v_end ssl_client_v_remain ssl_client_v_start ssl_curve ssl_curves ssl_ech_outer_server_name ssl_ech_status
  ssl_session_id ssl_session_reused ssl_sigalg ssl_sigalgs tcpinfo_rcv_space tcpinfo_rtt tcpinfo_rttvar tcpinfo_snd_cwnd
  upstream_bytes_received upstream_bytes_sent upstream_cache_etag upstream_cache_last_modified upstream_response_length`);
/** Their variables change no answer. */
const harmlessUsers = ['log_format', 'fastcgi_param'];

/** By directive: the range of the arguments that may have variables. */
const ranges = new Map<string, readonly number[]>([
  ...words(`root alias index try_files return error_page expires access_log log_format auth_basic auth_basic_user_file
    hash proxy_pass proxy_cache proxy_cache_key proxy_cache_bypass proxy_no_cache proxy_method proxy_set_body
    proxy_ssl_name sub_filter limit_req_zone limit_conn_zone limit_rate limit_rate_after charset`).map(
    (name) => [name, [0]] as const,
  ),
  ...words(`set rewrite add_header auth_request_set proxy_set_header proxy_redirect proxy_cookie_domain proxy_cookie_flags
    proxy_cookie_path fastcgi_param`).map((name) => [name, [1]] as const),
  ['map', [0, 1]],
]);

/** Throws NginxConfigError for a variable that nothing defines, or that the lab can't fill. Returns those in logs. */
export function* checkVariables(all: readonly Directive[]): Work<readonly string[]> {
  const used = new Map<string, Directive>();
  const defined = new Set(alwaysEmpty);
  for (const directive of all) {
    const { name, args, block = [] } = directive;
    const entries = name === 'map' ? block : [];
    const target = (args.at(name.endsWith('set') ? 0 : -1) ?? '').slice(1).toLowerCase();
    if (['set', 'map', 'geo', 'auth_request_set'].includes(name)) {
      if (
        hasValue(target) &&
        !/^(?:args$|http_|arg_|cookie_|sent_http_|upstream_(?:http|cookie)_|proxy_(?:host|port)$|limit_rate$|(?:is_)?request_port$)/.test(
          target,
        )
      )
        throw configError(`the duplicate "${target}" variable`, directive);
      defined.add(target);
    }
    for (const text of [...args, ...entries.map((entry) => entry.name)])
      for (const [, group = ''] of text.matchAll(/\(\?P?[<'](\w+)/g)) defined.add(group.toLowerCase());
    for (const text of [...templatesOf(directive), ...entries.flatMap((entry) => entry.args)])
      for (const variable of variablesIn(text, directive))
        if (!used.has(variable) || !harmlessUsers.includes(name)) used.set(variable, directive);
    yield;
  }
  const missing = [...used].filter(([name]) => !defined.has(name) && !hasValue(name) && !emptyFamilies.test(name));
  for (const [name, directive] of missing) {
    if (!unfilled.includes(name)) throw new NginxConfigError(`unknown "${name}" variable`);
    if (!harmlessUsers.includes(directive.name)) throw configError(unsupported(`$${name}`), directive);
  }
  return missing.map(([name]) => name);
}

function templatesOf({ name, args }: Directive): readonly string[] {
  if (name === 'if') return args.filter((_, index) => !/^!?~\*?$/.test(args[index - 1] ?? ''));
  const range = ranges.get(name);
  return range === undefined ? [] : args.slice(...range);
}

function* variablesIn(text: string, directive: Directive): Iterable<string> {
  for (const [, open, name = '', close] of text.matchAll(/\$(?![1-9])(\{?)(\w*)(\}?)/g)) {
    if (open && !close) throw configError(`the closing bracket in "${name}" variable is missing`, directive);
    if (name === '') throw configError('invalid variable name', directive);
    yield name.toLowerCase();
  }
}
