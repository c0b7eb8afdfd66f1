/**
 * Explains why a directive of nginx is refused, if the lab's server would do something else than the directive says.
 * Returns undefined if it is not refused.
 */
export function refusal(name: string, args: readonly string[]): string | undefined {
  const reason = refused.get(name);
  if (reason !== undefined && args[0] !== 'off') return `"${name}" is not available in the lab's nginx: ${reason}`;
  return name === 'listen' && args.includes('ssl')
    ? `"listen ${args.join(' ')}" is not available in the lab's nginx: it has no TLS, use plain HTTP`
    : undefined;
}

const refused: ReadonlyMap<string, string> = new Map([
  ['if', 'use "location" blocks'],
  ['auth_basic', 'it does not check passwords'],
  ['fastcgi_pass', 'it speaks only HTTP, use "proxy_pass"'],
  ['uwsgi_pass', 'it speaks only HTTP, use "proxy_pass"'],
  ['grpc_pass', 'it speaks only HTTP, use "proxy_pass"'],
  ['ssl_certificate', 'it has no TLS, use plain HTTP'],
]);

/** More accepted directives. They tune limits, buffers, TLS and FastCGI, which have no effect in the lab. */
export const withoutEffect =
  /^(?:ssl_|limit_|fastcgi_|proxy_(?:ssl_|buffer|cache|next_upstream|intercept_errors|hide_header|busy_buffers|temp)|client_|large_client_|chunked_transfer_encoding$|port_in_redirect$|absolute_redirect$|reset_timedout_connection$|keepalive$|zone$|least_conn$|auth_basic_user_file$|open_file_cache|server_names_hash|real_ip|set_real_ip_from$|gzip_|resolver_timeout$|send_timeout$|underscores_in_headers$|log_not_found$)/;
