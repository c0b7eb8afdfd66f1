import { type Difference, objectDifferences, serverText } from '../base/index.ts';
import { parseIpv4 } from './ipv4.ts';
import { isDnsName, ttlDefault } from './dns-name.ts';

/** What the ConfigMap kube-system/coredns says at first. Kubernetes: kubeadm's Corefile. */
export const defaultCorefile = `# In this lab, a change takes effect at once. CoreDNS needs no restart.
.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30
    loop
    reload
    loadbalance
}
`;

/** One server block: what CoreDNS does with the names of some zones. Zones have no final dot, and the root is ''. */
export interface ServerBlock {
  readonly zones: readonly string[];
  logs: boolean;
  readonly rewrites: { readonly from: string; readonly to: string; readonly isSuffix: boolean }[];
  hosts?: { readonly addresses: ReadonlyMap<string, readonly string[]>; readonly fallsThrough: boolean };
  /** The first domain is the one in reverse answers. */
  kubernetes?: { readonly domains: readonly string[]; readonly ttl: number };
  /** No servers: those of /etc/resolv.conf, which are outside of the lab. */
  readonly forwards: { readonly zone: string; readonly servers: readonly { ip: string; port: number }[] }[];
}

/** A line with its words, and the lines between its braces. */
interface Directive {
  readonly line: number;
  readonly words: readonly string[];
  readonly inner: Directive[];
}

/** They make a real CoreDNS faster or easier to watch, but don't change what it answers. */
const withoutEffect = new Set('errors health ready prometheus cache loop reload loadbalance bufsize debug'.split(' '));
/** The options of `forward` that only choose how it reaches its servers. */
const tuningOptions = new Set('force_tcp prefer_udp expire max_fails policy health_check'.split(' '));
/** A range of addresses stands for its reverse zone. */
const reverseZone = /(?:in-addr|ip6)\.arpa\.?$|\/\d+$/i;
const blocksMax = 100;
/** A look-up may have to go through all of them. */
const wordsMax = 5_000;
/** For one forward, as in CoreDNS. */
const serversMax = 15;

class CorefileError extends Error {
  constructor(line: number, message: string) {
    super(`/etc/coredns/Corefile:${line} - Error during parsing: ${message}`);
  }
}

/** Reads CoreDNS's settings. Never throws. */
export function parseCorefile(
  text: string,
): { readonly blocks: readonly ServerBlock[] } | { readonly problem: string } {
  try {
    const directives = directivesOf(text);
    if (directives.length > blocksMax)
      throw new CorefileError(1, serverText('this lab takes {0} server blocks', blocksMax));
    return { blocks: directives.map(blockOf) };
  } catch (error) {
    if (error instanceof CorefileError) return { problem: error.message };
    throw error;
  }
}

/** Where a real CoreDNS would differ. Empty for a file that `parseCorefile` refuses. */
export function corefileDifferences(text: string): readonly Difference[] {
  if ('problem' in parseCorefile(text)) return [];
  const plugins = directivesOf(text).flatMap(({ inner }) => inner);
  const found = Object.entries({ health: 'liveness', ready: 'readiness' })
    .filter(([name]) => !plugins.some(({ words }) => words[0] === name))
    .map(([name, probe]) => objectDifferences.corefileWithoutProbe(name, probe));
  for (const {
    line,
    words: [plugin, , ...servers],
    inner,
  } of plugins) {
    if (plugin === 'forward' && servers.some((server) => /^(127\.[\d.]+|10\.96\.0\.10)(:53)?$/.test(server)))
      found.push(objectDifferences.corefileLoop(line));
    for (const option of plugin === 'forward' || plugin === 'kubernetes' ? inner : []) {
      const [name = ''] = option.words;
      if (tuningOptions.has(name)) found.push(objectDifferences.corefileTuning(option.line, name));
      else if (!/^(ttl|fallthrough|max_concurrent|pods insecure)( |$)/.test(option.words.join(' ')))
        found.push(objectDifferences.corefileOption(option.line, option.words.join(' ')));
    }
  }
  return found;
}

/** The settings of the default Corefile. */
export function defaultBlocks(): readonly ServerBlock[] {
  return directivesOf(defaultCorefile).map(blockOf);
}

function directivesOf(text: string): readonly Directive[] {
  const top: Directive[] = [];
  const open = [top];
  const lines = text.split('\n');
  let wordCount = 0;
  for (const [index, content] of lines.entries()) {
    let words: string[] = [];
    const finish = () => {
      const directive = { line: index + 1, words, inner: [] };
      if (words.length > 0) open.at(-1)?.push(directive);
      words = [];
      return directive;
    };
    for (const word of content.split('#', 1).join('').match(/\S+/g) ?? []) {
      if (++wordCount > wordsMax) throw new CorefileError(index + 1, serverText('this lab takes {0} words', wordsMax));
      if (word === '{') open.push(finish().inner);
      else if (word !== '}') words.push(word);
      else if (open.length === 1)
        throw new CorefileError(index + 1, "Unexpected '}' because no matching opening brace");
      else {
        finish();
        open.pop();
      }
    }
    finish();
  }
  if (open.length > 1) throw new CorefileError(lines.length, "Unexpected EOF, expecting '}'");
  return top;
}

function blockOf({ line, words, inner }: Directive): ServerBlock {
  const zones = words.map((word) => nameOf(line, word.replace(/^dns:\/\/|:53$/g, '')));
  if (zones.some((zone) => zone.includes(':')))
    throw new CorefileError(line, serverText("this lab's CoreDNS listens only on port 53"));
  const block: ServerBlock = { zones, logs: false, rewrites: [], forwards: [] };
  for (const plugin of inner) addPlugin(block, plugin);
  return block;
}

function addPlugin(block: ServerBlock, { line, words: [plugin = '', ...args], inner }: Directive): void {
  const option = (name: string) => inner.find(({ words }) => words[0] === name)?.words;
  switch (plugin) {
    case 'log':
      block.logs = true;
      return;
    case 'kubernetes': {
      const ttl = Number(option('ttl')?.[1] ?? ttlDefault);
      if (!Number.isInteger(ttl) || ttl < 0 || ttl > 3600)
        throw new CorefileError(line, 'ttl must be in range [0, 3600]');
      const zones = (args.length > 0 ? args : block.zones).filter((zone) => !reverseZone.test(zone));
      if (zones.length === 0) throw new CorefileError(line, 'non-reverse zone name must be used');
      block.kubernetes = { domains: zones.map((zone) => nameOf(line, zone)), ttl };
      return;
    }
    case 'hosts':
      block.hosts = { addresses: hostsOf(inner), fallsThrough: option('fallthrough') !== undefined };
      return;
    case 'forward': {
      const [zone, ...servers] = args;
      if (zone === undefined || servers.length === 0)
        throw new CorefileError(line, `Wrong argument count or unexpected line ending after '${zone ?? plugin}'`);
      if (servers.length > serversMax)
        throw new CorefileError(line, `more than ${serversMax} TOs configured: ${servers.length}`);
      block.forwards.push({ zone: nameOf(line, zone), servers: servers.flatMap((server) => serverOf(line, server)) });
      return;
    }
    case 'rewrite': {
      const [, kind, from, to] =
        /^(?:stop )?name (?:(exact|suffix) )?(\S+) (\S+)(?: answer auto)?$/.exec(args.join(' ')) ?? [];
      if (from === undefined || to === undefined)
        throw new CorefileError(line, serverText("this lab's CoreDNS knows only: rewrite name [exact|suffix] FROM TO"));
      const [source = '', target = ''] = [from, to].map((name) => name.toLowerCase().replace(/\.$/, ''));
      block.rewrites.push({ from: source, to: target, isSuffix: kind === 'suffix' });
      return;
    }
    default:
      if (!withoutEffect.has(plugin))
        throw new CorefileError(
          line,
          serverText("Unknown directive '{0}'. This lab has kubernetes, forward, hosts, rewrite and log", plugin),
        );
  }
}

function hostsOf(lines: readonly Directive[]): ReadonlyMap<string, readonly string[]> {
  const addresses = new Map<string, string[]>();
  for (const { line, words } of lines) {
    const [ip = '', ...names] = words;
    if (parseIpv4(ip) === undefined) continue;
    for (const name of names.map((word) => nameOf(line, word))) {
      if (!addresses.has(name)) addresses.set(name, []);
      addresses.get(name)?.push(ip);
    }
  }
  return addresses;
}

function serverOf(line: number, text: string): readonly { ip: string; port: number }[] {
  if (text === '/etc/resolv.conf') return [];
  const [, ip = '', port = '53'] = /^(?:dns:\/\/)?([\d.]+)(?::(\d{1,5}))?$/.exec(text) ?? [];
  if (parseIpv4(ip) === undefined) throw new CorefileError(line, `not an IP address or file: "${text}"`);
  return [{ ip, port: Number(port) }];
}

function nameOf(line: number, word: string): string {
  const name = word.toLowerCase().replace(/\.$/, '');
  if (!isDnsName(name)) throw new CorefileError(line, `zone is not a valid domain name: ${word}`);
  return name;
}
