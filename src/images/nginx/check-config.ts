// The checks that compare directives with each other, and the warnings about what the lab's nginx ignores.
import { serverText } from '../../base/index.ts';
import { words, type Work } from '../../linux/lib/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { checkVariables } from './check-variables.ts';
import { configError, located, NginxConfigError } from './config-error.ts';
import { isOlderThan } from './invocation.ts';
import { type Directive, flatten } from './parse.ts';
import { readListen } from './servers.ts';

/** These would change an answer, unless they are `off`. Directives that only tune nginx are not listed. */
const ignored =
  words(`add_after_body add_before_body add_header_inherit add_trailer auth_request autoindex_format charset
  dav_methods disable_symlinks early_hints empty_gif flv geo gunzip gzip_static http2 http3 least_time limit_conn
  limit_except limit_rate limit_req load_module mail mirror mp4 proxy_bind proxy_cache_background_update proxy_cache_lock
  proxy_cache_min_uses proxy_cache_revalidate proxy_cookie_domain proxy_cookie_flags proxy_cookie_path proxy_method
  proxy_pass_header proxy_set_body proxy_ssl_certificate proxy_ssl_name proxy_ssl_verify proxy_store random_index
  recursive_error_pages satisfy secure_link secure_link_secret server_name_in_redirect set_real_ip_from slice
  split_clients ssi ssl ssl_ciphers ssl_crl ssl_protocols ssl_reject_handshake ssl_dhparam ssl_trusted_certificate
  ssl_password_file stream sub_filter userid valid_referers`);
const ignoredWhenOff = words('etag merge_slashes proxy_pass_request_body proxy_pass_request_headers');
const warningsMax = 50;

/** Throws NginxConfigError. Returns the warnings for the log. */
export function* checkConfig(process: Process, top: readonly Directive[]): Work<readonly string[]> {
  const all = flatten(top);
  const named = (name: string) => all.filter((each) => each.name === name);
  const [unknown] = named(isOlderThan(process, 25, 1) ? 'http2' : 'ssl');
  if (unknown !== undefined) throw configError(`unknown directive "${unknown.name}"`, unknown);
  refuseRepeats(named('upstream'), 'duplicate upstream');
  refuseRepeats(named('log_format'), 'duplicate "log_format" name', ['combined']);
  for (const map of named('map')) checkMap(map);
  const conflicts = yield* checkServers(named('server').filter(({ block }) => block !== undefined));
  const emptyVariables = yield* checkVariables(all);
  checkLimits(all);
  const lacksHttp11 = isOlderThan(process, 29, 7) && !named('proxy_http_version').some(({ args }) => args[0] === '1.1');
  const upgrade = named('proxy_set_header').find(({ args }) => lacksHttp11 && args[0]?.toLowerCase() === 'upgrade');
  return [
    ...ignoredWarnings(all),
    ...(emptyVariables.length === 0
      ? []
      : [
          serverText(
            "the lab's nginx leaves ${0} empty. On a real cluster this would have a value.",
            emptyVariables.join(', $'),
          ),
        ]),
    ...(upgrade === undefined
      ? []
      : [
          serverText(
            '{0}. On a real cluster this would use HTTP/1.0, which many WebSocket servers refuse.',
            located('Upgrade without "proxy_http_version 1.1"', upgrade),
          ),
        ]),
    ...conflicts,
  ].slice(0, warningsMax);
}

function ignoredWarnings(all: readonly Directive[]): Iterable<string> {
  const warnings = new Map<string, string>();
  for (const directive of all) {
    const { name, args } = directive;
    const isIgnored = (args[0] === 'off' ? ignoredWhenOff : ignored).includes(name);
    const word =
      name === 'listen' ? args.find((arg) => /^(?:http2|quic|proxy_protocol|unix:.*)$/.test(arg)) : isIgnored && name;
    if (word && !warnings.has(word))
      warnings.set(
        word,
        serverText(
          '{0}. On a real cluster this would take effect.',
          located(serverText('the lab\'s nginx ignores "{0}"', word), directive),
        ),
      );
  }
  return warnings.values();
}

function checkLimits(all: readonly Directive[]): void {
  const zones = new Set(all.filter(({ name }) => /^limit_(?:req|conn)_zone$/.test(name)).map(zoneOf));
  for (const { block = [] } of all) {
    const seen = new Set<string>();
    for (const limit of block.filter(({ name }) => name === 'limit_req' || name === 'limit_conn')) {
      const zone = zoneOf(limit) ?? '';
      if (isRepeat(seen, zone)) throw configError(`"${limit.name}" directive is duplicate`, limit);
      if (!zones.has(zone)) throw new NginxConfigError(`zero size shared memory zone "${zone}"`);
    }
  }
}

function zoneOf({ args }: Directive): string | undefined {
  return args.find((arg) => arg.startsWith('zone='))?.split(/[=:]/)[1] ?? args[0];
}

/** Adds a key. True if the set had it already. */
function isRepeat(seen: Set<string>, key: string): boolean {
  return seen.size === seen.add(key).size;
}

function refuseRepeats(directives: readonly Directive[], message: string, taken: readonly string[] = []): void {
  const seen = new Set(taken);
  const repeat = directives.find(({ args }) => isRepeat(seen, args[0] ?? ''));
  if (repeat !== undefined) throw configError(`${message} "${repeat.args[0]}"`, repeat);
}

function checkMap({ block = [] }: Directive): void {
  const seen = new Set<string>();
  const repeat = block.find(({ name }) => !name.startsWith('~') && isRepeat(seen, name.toLowerCase()));
  if (repeat === undefined) return;
  throw configError(
    repeat.name === 'default' ? 'duplicate default map parameter' : `conflicting parameter "${repeat.name}"`,
    repeat,
  );
}

/** Returns a warning for each name that an earlier server has on the same first address. */
function* checkServers(servers: readonly Directive[]): Work<readonly string[]> {
  const defaults = new Set<string>();
  const taken = new Set<string>();
  const warnings: string[] = [];
  for (const { block = [] } of servers) {
    const addresses = new Set<string>();
    for (const listen of block.filter(({ name, args }) => name === 'listen' && !args.includes('quic'))) {
      const { host, port, isDefault } = readListen(listen);
      const address = `${host}:${port}`;
      if (isRepeat(addresses, address)) throw configError(`a duplicate listen ${address}`, listen);
      if (isDefault && isRepeat(defaults, address))
        throw configError(`a duplicate default server for ${address}`, listen);
    }
    const [address = '0.0.0.0:80'] = addresses;
    const names = block.flatMap(({ name, args }) => (name === 'server_name' ? args : []));
    for (const name of names.length > 0 ? names : [''])
      if (isRepeat(taken, `${address} ${name}`))
        warnings.push(`conflicting server name "${name}" on ${address}, ignored`);
    yield;
  }
  return warnings;
}
