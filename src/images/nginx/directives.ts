// Where nginx allows each directive, and with which arguments.
import type { Process } from '../../linux/kernel/index.ts';
import { words } from '../../linux/lib/index.ts';
import { isOlderThan } from './invocation.ts';

/** How a directive is written in some contexts. */
export interface Syntax {
  readonly contexts: readonly string[];
  readonly argsMin: number;
  readonly argsMax: number;
  /** `block`, `flag`, `number`, `size`, `offset`, `time`, `buffers`, `string`, or choices such as `all|any`. */
  readonly type: string;
  readonly mayRepeat: boolean;
}

const protocols = 'SSLv2|SSLv3|TLSv1|TLSv1.1|TLSv1.2|TLSv1.3';
const failures =
  'error|timeout|invalid_header|non_idempotent|http_500|http_502|http_503|http_504|http_403|http_404|http_429|updating|off';

/** By contexts, then by the number of arguments, their type, and `*` if a block may have the directive twice. */
const table: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  main: {
    '0 block': 'events http stream mail',
    '1 flag': 'daemon master_process pcre_jit quic_bpf ssl_object_cache_inheritable',
    '1 time': 'timer_resolution worker_shutdown_timeout',
    '1 number': 'worker_rlimit_nofile',
    '1 string': 'pid lock_file working_directory worker_processes worker_priority worker_rlimit_core ssl_engine',
    '1 stop|abort': 'debug_points',
    '1 string *': 'env load_module',
    '1-2 string': 'user',
    '1- string *': 'error_log worker_cpu_affinity thread_pool',
  },
  events: {
    '1 flag': 'accept_mutex multi_accept',
    '1 time': 'accept_mutex_delay',
    '1 string': 'use worker_connections worker_aio_requests epoll_events',
    '1 string *': 'debug_connection',
  },
  http: {
    '0 block *': 'server',
    '1 block *': 'upstream',
    '1-2 block *': 'geo',
    '2 block *': 'map split_clients charset_map',
    '1 flag': 'lab_check_endpoints lab_stand_in',
    '1 size': 'http2_recv_buffer_size',
    '1 number': `map_hash_bucket_size map_hash_max_size server_names_hash_bucket_size server_names_hash_max_size
      variables_hash_bucket_size variables_hash_max_size`,
    '2 string *': 'limit_conn_zone',
    '3 string *': 'limit_req_zone',
    '2- string *': 'log_format proxy_cache_path',
  },
  'http server': {
    '1 flag': `http2 http3 quic_retry quic_gso ignore_invalid_headers merge_slashes underscores_in_headers ssl
      ssl_early_data ssl_prefer_server_ciphers ssl_reject_handshake ssl_session_tickets ssl_stapling ssl_stapling_verify
      ssl_certificate_compression http3_hq`,
    '1 time': 'client_header_timeout ssl_session_timeout http2_idle_timeout http2_recv_timeout',
    '1 number': `ssl_verify_depth http2_max_concurrent_streams http2_max_requests max_headers http2_max_concurrent_pushes
      http2_streams_index_size http3_max_concurrent_streams quic_active_connection_id_limit`,
    '1 size': `client_header_buffer_size connection_pool_size request_pool_size ssl_buffer_size http2_max_field_size
      http2_max_header_size http2_body_preread_size http2_pool_size http3_stream_buffer_size`,
    '1 string': `ssl_ciphers ssl_client_certificate ssl_crl ssl_dhparam ssl_ecdh_curve ssl_ocsp ssl_ocsp_cache
      ssl_ocsp_responder ssl_password_file ssl_stapling_file ssl_stapling_responder ssl_trusted_certificate
      quic_host_key`,
    '1 string *': 'ssl_certificate ssl_certificate_key ssl_session_ticket_key ssl_ech_file',
    '1 off|on|optional|optional_no_ca': 'ssl_verify_client',
    [`1- ${protocols} *`]: 'ssl_protocols',
    '1-2 string *': 'ssl_session_cache',
    '1-3 string': 'ssl_certificate_cache',
    '2 string *': 'ssl_conf_command',
    '2 buffers': 'large_client_header_buffers',
  },
  'http server location': {
    '0 block *': 'types',
    '1 flag': `absolute_redirect aio_write autoindex autoindex_exact_size autoindex_localtime chunked_transfer_encoding
      client_body_in_single_buffer create_full_put_path etag fastcgi_keep_conn gunzip gzip_vary limit_conn_dry_run
      limit_req_dry_run log_not_found log_subrequest mirror_request_body msie_padding msie_refresh open_file_cache_errors
      port_in_redirect proxy_buffering proxy_cache_background_update proxy_cache_convert_head proxy_cache_lock
      proxy_cache_revalidate proxy_force_ranges proxy_ignore_client_abort proxy_intercept_errors proxy_pass_request_body
      proxy_pass_request_headers proxy_pass_trailers proxy_request_buffering proxy_socket_keepalive proxy_ssl_server_name
      proxy_ssl_session_reuse proxy_ssl_verify real_ip_recursive recursive_error_pages reset_timedout_connection
      server_name_in_redirect ssi_last_modified ssi_silent_errors sub_filter_last_modified sub_filter_once tcp_nodelay
      tcp_nopush http2_push_preload gzip_no_buffer mp4_start_key_frame open_file_cache_events ssi_ignore_recycled_buffers`,
    '1 time': `auth_delay client_body_timeout keepalive_min_timeout keepalive_time lingering_time lingering_timeout
      open_file_cache_valid proxy_cache_lock_age proxy_cache_lock_timeout proxy_connect_timeout
      proxy_next_upstream_timeout proxy_read_timeout proxy_send_timeout resolver_timeout send_timeout`,
    '1 number': `gzip_comp_level keepalive_requests limit_conn_status limit_req_status max_ranges open_file_cache_min_uses
      proxy_cache_min_uses proxy_headers_hash_bucket_size proxy_headers_hash_max_size proxy_next_upstream_tries
      proxy_ssl_verify_depth types_hash_bucket_size types_hash_max_size min_delete_depth userid_service uwsgi_modifier1
      uwsgi_modifier2 memcached_gzip_flag`,
    '1 offset': 'client_max_body_size directio_alignment proxy_cache_max_range_offset',
    '1 size': `client_body_buffer_size gzip_min_length http2_chunk_size mp4_buffer_size mp4_max_buffer_size postpone_output
      proxy_buffer_size proxy_busy_buffers_size proxy_max_temp_file_size proxy_temp_file_write_size read_ahead send_lowat
      sendfile_max_chunk slice subrequest_output_buffer_size gzip_window gzip_hash postpone_gzipping proxy_socket_rcvbuf
      proxy_socket_sndbuf proxy_send_lowat ssi_min_file_chunk ssi_value_length`,
    '1 string': `add_after_body add_before_body aio auth_request default_type directio fastcgi_index
      fastcgi_split_path_info proxy_cache proxy_cache_key proxy_limit_rate proxy_method proxy_set_body proxy_ssl_certificate
      proxy_ssl_certificate_key proxy_ssl_ciphers proxy_ssl_crl proxy_ssl_name proxy_ssl_password_file
      proxy_ssl_trusted_certificate proxy_store real_ip_header secure_link secure_link_md5 secure_link_secret userid
      userid_name userid_domain userid_path userid_expires userid_p3p userid_mark modern_browser_value ancient_browser_value
      uwsgi_string`,
    '1 string *': 'mirror proxy_hide_header proxy_pass_header set_real_ip_from http2_push fastcgi_catch_stderr',
    '1 1.0|1.1': 'gzip_http_version',
    '1 1.0|1.1|2': 'proxy_http_version',
    '1 all|any': 'satisfy',
    '1 html|json|jsonp|xml': 'autoindex_format',
    '1 info|notice|warn|error': 'limit_conn_log_level limit_req_log_level',
    '1 off|exact|before': 'if_modified_since',
    '1 off|on|always': 'gzip_static lingering_close',
    '1 off|on|build': 'server_tokens',
    '1 off|on|clean': 'client_body_in_file_only',
    '1- string': 'resolver',
    '1- string *': `addition_types charset_types dav_access dav_methods early_hints error_log gzip_disable gzip_types index
      proxy_cache_bypass proxy_cache_valid proxy_cookie_flags proxy_no_cache ssi_types sub_filter_types ancient_browser`,
    '1- GET|HEAD|POST *': 'proxy_cache_methods',
    '1- X-Accel-Redirect|X-Accel-Expires|X-Accel-Limit-Rate|X-Accel-Buffering|X-Accel-Charset|Expires|Cache-Control|Set-Cookie|Vary *':
      'proxy_ignore_headers',
    [`1- ${protocols} *`]: 'proxy_ssl_protocols',
    [`1- ${failures} *`]: 'proxy_cache_use_stale proxy_next_upstream',
    '1- off|expired|no-cache|no-store|private|no_last_modified|no_etag|auth|any *': 'gzip_proxied',
    '1-2 time': 'keepalive_timeout',
    '1-2 string': 'disable_symlinks open_file_cache proxy_bind',
    '1-2 string *': 'keepalive_disable proxy_cookie_domain proxy_cookie_path proxy_redirect modern_browser',
    '1-3 string': 'proxy_store_access proxy_ssl_certificate_cache userid_flags',
    '1-3 string *': 'limit_req',
    '1-4 string': 'client_body_temp_path proxy_temp_path open_log_file_cache',
    '2 string *': 'auth_request_set limit_conn sub_filter proxy_set_header proxy_ssl_conf_command',
    '2 buffers': 'gunzip_buffers gzip_buffers output_buffers proxy_buffers',
    '2-3 string *': 'fastcgi_param uwsgi_param scgi_param',
  },
  'http server location location-if': {
    '1 flag': 'gzip override_charset sendfile ssi',
    '1 string':
      'root charset source_charset limit_rate limit_rate_after add_header_inherit add_trailer_inherit post_action',
    '1-2 string': 'expires',
    '2- string *': 'error_page',
    '2-3 string *': 'add_header add_trailer',
  },
  'http server location location-if limit_except': { '1- string *': 'access_log' },
  'http server location limit_except': { '1 string': 'auth_basic auth_basic_user_file', '1 string *': 'allow deny' },
  'http server server-if location location-if': { '1 flag': 'rewrite_log uninitialized_variable_warn' },
  server: { '1- string *': 'listen server_name', '1 string': 'lab_ssl_passthrough' },
  'server location': {
    '1-2 block *': 'location',
    '1- block *': 'if',
    '0-1 string *': 'stub_status',
    '1- string *': 'valid_referers',
    '2- string': 'try_files',
    '1 number': 'referer_hash_max_size referer_hash_bucket_size',
  },
  'server location location-if': { '0-1 string': 'tunnel_pass' },
  'server server-if location location-if': {
    '0 string *': 'break',
    '1-2 string *': 'return',
    '2 string *': 'set',
    '2-3 string *': 'rewrite',
  },
  location: {
    '0 string': 'internal empty_gif flv mp4',
    '1 string': 'alias',
    '1 flag': 'random_index',
    '1- block': 'limit_except',
  },
  'location location-if limit_except': { '1 string': 'proxy_pass' },
  upstream: {
    '0 string *': 'ip_hash least_conn',
    '0-2 string *': 'random',
    '1 time': 'keepalive_time keepalive_timeout resolver_timeout',
    '1 number': 'keepalive_requests',
    '1-2 string': 'keepalive',
    '1-2 string *': 'hash least_time zone',
    '1- string *': 'server resolver',
    '2- string': 'sticky',
  },
};

const connectionSettings = `bind socket_keepalive connect_timeout send_timeout buffer_size read_timeout next_upstream
  next_upstream_tries next_upstream_timeout`;
const httpSettings = `${connectionSettings} pass socket_rcvbuf socket_sndbuf intercept_errors pass_header hide_header
  ignore_headers`;
const cgiSettings = `${httpSettings} store store_access buffering request_buffering ignore_client_abort pass_request_headers
  pass_request_body buffers busy_buffers_size force_ranges limit_rate cache cache_key cache_path cache_bypass no_cache
  cache_valid cache_min_uses cache_max_range_offset cache_use_stale cache_methods cache_lock cache_lock_timeout
  cache_lock_age cache_revalidate cache_background_update temp_path max_temp_file_size temp_file_write_size`;
const tlsSettings = `ssl_session_reuse ssl_protocols ssl_ciphers ssl_name ssl_server_name ssl_verify ssl_verify_depth
  ssl_trusted_certificate ssl_crl ssl_certificate ssl_certificate_key ssl_certificate_cache ssl_password_file
  ssl_conf_command`;

/** The settings that the other upstream modules share with `proxy`. */
const likeProxy: Readonly<Record<string, string>> = {
  fastcgi: `${cgiSettings} send_lowat`,
  scgi: cgiSettings,
  uwsgi: `${cgiSettings} ${tlsSettings}`,
  grpc: `${httpSettings} ${tlsSettings} set_header`,
  memcached: `${connectionSettings} pass`,
  tunnel: `${connectionSettings} socket_rcvbuf socket_sndbuf send_lowat`,
};

/** By release, from 1.19 on: the directives that it has added. */
const addedIn: Readonly<Record<string, string>> = {
  '1.19.0': 'ssl_ocsp ssl_ocsp_cache ssl_ocsp_responder',
  '1.19.3': 'proxy_cookie_flags userid_flags',
  '1.19.4': 'proxy_ssl_conf_command ssl_conf_command ssl_reject_handshake',
  '1.19.10': 'keepalive_time',
  '1.21.4': 'mp4_start_key_frame',
  '1.25.0': `http3 http3_hq http3_max_concurrent_streams http3_stream_buffer_size quic_active_connection_id_limit quic_bpf
    quic_gso quic_host_key quic_retry`,
  '1.25.1': 'http2',
  '1.27.2': 'proxy_pass_trailers',
  '1.27.4': 'keepalive_min_timeout proxy_ssl_certificate_cache ssl_certificate_cache ssl_object_cache_inheritable',
  '1.29.0': 'early_hints',
  '1.29.1': 'ssl_certificate_compression',
  '1.29.3': 'add_header_inherit add_trailer_inherit',
  '1.29.4': 'ssl_ech_file',
  '1.29.6': 'sticky',
  '1.29.8': 'max_headers',
  '1.31.0': 'least_time tunnel_pass',
  '1.31.3': 'proxy_socket_rcvbuf proxy_socket_sndbuf',
};
const firstReleases = new Map(
  Object.entries(addedIn).flatMap(([release, names]) => words(names).map((name) => [name, release] as const)),
);

let syntaxes: ReadonlyMap<string, readonly Syntax[]> | undefined;

/** The forms of a directive. None if the image's nginx does not know it. */
export function syntaxesOf(process: Process, name: string): readonly Syntax[] {
  const [, minor = 0, patch = 0] = firstReleases.get(name)?.split('.').map(Number) ?? [];
  if (isOlderThan(process, minor, patch) || (name === 'ssl' && !isOlderThan(process, 25, 1))) return [];
  syntaxes ??= readTable();
  return syntaxes.get(name) ?? [];
}

function readTable(): ReadonlyMap<string, readonly Syntax[]> {
  const byName = new Map<string, readonly Syntax[]>();
  for (const [contexts, forms] of Object.entries(table))
    for (const [form, names] of Object.entries(forms)) {
      const [count = '', type = '', star] = words(form);
      const [min, max = min] = count.split('-');
      const syntax = {
        contexts: words(contexts),
        argsMin: Number(min),
        argsMax: max ? Number(max) : Infinity,
        type,
        mayRepeat: star === '*',
      };
      for (const name of words(names)) byName.set(name, [...(byName.get(name) ?? []), syntax]);
    }
  for (const [module, settings] of Object.entries(likeProxy))
    for (const name of words(settings)) byName.set(`${module}_${name}`, byName.get(`proxy_${name}`) ?? []);
  return byName;
}
