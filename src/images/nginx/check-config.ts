// The checks that compare directives with each other, and the warnings about what the lab's nginx ignores.
import { nginxDifferences, type DifferenceNote } from '../../base/index.ts';
import type { Work } from '../../linux/lib/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { checkVariables } from './check-variables.ts';
import { configError, type ConfigWarning, located, NginxConfigError } from './config-error.ts';
import { isOlderThan } from './invocation.ts';
import { type Directive, flatten } from './parse.ts';
import { readListen } from './servers.ts';
import { notedDirectives } from './support.ts';

const warningsMax = 50;
const deprecatedHttp2 = 'the "listen ... http2" directive is deprecated, use the "http2" directive instead';

/** Throws NginxConfigError. Returns the warnings for the log. */
export function* checkConfig(process: Process, top: readonly Directive[]): Work<readonly ConfigWarning[]> {
  const all = flatten(top);
  const named = (name: string) => all.filter((each) => each.name === name);
  refuseRepeats(named('upstream'), 'duplicate upstream');
  refuseRepeats(named('log_format'), 'duplicate "log_format" name', ['combined']);
  for (const map of named('map')) checkMap(map);
  const conflicts = yield* checkServers(named('server').filter(({ block }) => block !== undefined));
  const emptyVariables = yield* checkVariables(all);
  checkLimits(all);
  const lacksHttp11 = isOlderThan(process, 29, 7) && !named('proxy_http_version').some(({ args }) => args[0] === '1.1');
  const upgrade = named('proxy_set_header').find(({ args }) => lacksHttp11 && args[0]?.toLowerCase() === 'upgrade');
  return [
    ...named('listen')
      .filter(({ args }) => args.includes('http2') && !isOlderThan(process, 25, 1))
      .map((listen) => located(deprecatedHttp2, listen)),
    ...ignoredWarnings(all),
    ...(emptyVariables.length === 0 ? [] : [nginxDifferences.emptyLogVariables(emptyVariables)]),
    ...(upgrade === undefined ? [] : [nginxDifferences.upgradeOverHttp10((text) => located(text, upgrade))]),
    ...conflicts,
  ].slice(0, warningsMax);
}

function ignoredWarnings(all: readonly Directive[]): Iterable<DifferenceNote> {
  const warnings = new Map<string, DifferenceNote>();
  for (const directive of all) {
    const { name, args } = directive;
    const isIgnored = args[0] !== 'off' && notedDirectives.includes(name);
    const word = name === 'listen' ? args.find((arg) => arg === 'http2' || arg === 'quic') : isIgnored && name;
    if (word && !warnings.has(word))
      warnings.set(
        word,
        nginxDifferences.ignoredDirective(word, (text) => located(text, directive)),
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
