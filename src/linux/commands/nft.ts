import { serverText } from '../../base/index.ts';
import { type BaseChain, type Chain, reachableChains } from '../kernel/net/netfilter.ts';
import { formatNftablesEntry, formatNftablesRule } from '../kernel/net/nftables-text.ts';
import { refuseChange } from '../lib/error-messages.ts';
import { printLines } from '../lib/output.ts';
import { trimSpace } from '../lib/white-space.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

const works = 'nft list ruleset | tables | table ip kube-proxy | chain, map or set ip kube-proxy NAME';
const priorityNames: Readonly<Record<string, string>> = {
  'prerouting -110': 'dstnat - 10',
  'prerouting -100': 'dstnat',
  'postrouting 100': 'srcnat',
};

/** A chain, a map or a set. */
interface Block {
  readonly kind: 'chain' | 'map' | 'set';
  readonly name: string;
  readonly lines: readonly string[];
}

/** Lists the table of kube-proxy's mode nftables. */
export const nft = defineCommand({
  summary: 'Show the nftables rules, which only kube-proxy can change',
  usage: 'list WHAT',
  helpFlags: '-h',
  details: works,
  flags: {
    numeric: flag.noEffect('-n --numeric', 'addresses and ports are always numbers'),
    stateless: flag.noEffect('-s --stateless', 'the rules have no counters'),
    layout: flag.notSimulated('-a --handle, -t --terse'),
    numbers: flag.notSimulated('-y --numeric-priority, -p --numeric-protocol, -T --numeric-time'),
    names: flag.notSimulated('-N --reversedns, -S --service, -u --guid'),
  },
  async run(process, _, operands) {
    const words = operands.flatMap((arg) => trimSpace(arg).split(/[ \t-\r]+/));
    const [verb, kind = '', table, name] = words.filter((word) => word !== 'ip');
    if (verb !== 'list') return refuseChange(process, works);
    if (!/^(?:ruleset|tables?|chain|map|set)$/.test(kind))
      return process.complain(serverText('nft: this lab knows: {0}', works));
    const { rules } = process.system.network;
    const isForAll = kind === 'ruleset' || kind === 'tables';
    const isWhole = isForAll || kind === 'table';
    const bases = rules?.mode === 'nftables' && (isForAll || table === 'kube-proxy') ? rules.baseChains() : [];
    const blocks = blocksOf(bases).filter((block) => isWhole || (block.kind === kind && block.name === name));
    if (blocks.length === 0) return isForAll ? 0 : process.complain('Error: No such file or directory');
    await printLines(process, kind === 'tables' ? ['table ip kube-proxy'] : tableLines(blocks, isWhole));
    return 0;
  },
});

function* tableLines(blocks: readonly Block[], isWhole: boolean): Iterable<string> {
  yield 'table ip kube-proxy {';
  if (isWhole) yield '\tcomment "rules for kube-proxy"';
  for (const block of blocks) {
    if (block !== blocks[0]) yield '';
    yield `\t${block.kind} ${block.name} {`;
    for (const line of block.lines) yield `\t\t${line}`;
    yield '\t}';
  }
  yield '}';
}

/** The sets and maps that rules name, and then the chains. */
function blocksOf(bases: readonly BaseChain[]): readonly Block[] {
  const chains = reachableChains(bases);
  const named = new Map<string, Block>();
  const declare = (kind: Block['kind'], name: string, ...lines: readonly string[]) =>
    named.set(name, { kind, name, lines });
  for (const { set, target, rememberIn } of chains.flatMap((chain) => chain.rules())) {
    if (set !== undefined)
      declare('set', set.name, 'type ipv4_addr', ...commentOf(set), ...elementLines(set.elements?.() ?? []));
    if (target?.kind === 'map') {
      const { map, key } = target;
      const type = `type ${key === 'address' ? 'ipv4_addr . ' : ''}inet_proto . inet_service : verdict`;
      declare('map', map.name, type, ...commentOf(map), ...elementLines(map.rules().map(formatNftablesEntry)));
    }
    if (rememberIn !== undefined) {
      const timeout = `timeout ${duration(rememberIn.port.affinitySeconds)}`;
      declare('set', rememberIn.name, 'type ipv4_addr', 'size 65535', 'flags dynamic,timeout', timeout);
    }
  }
  return [...named.values(), ...chains.map((chain, index) => chainBlock(chain, bases[index]))];
}

function chainBlock(chain: Chain, base: BaseChain | undefined): Block {
  const priority = base && (priorityNames[`${base.hook} ${base.priority}`] ?? (base.priority || 'filter'));
  const head = base ? [`type ${base.table} hook ${base.hook} priority ${priority}; policy accept;`] : commentOf(chain);
  return { kind: 'chain', name: chain.name, lines: [...head, ...chain.rules().map(formatNftablesRule)] };
}

const commentOf = ({ comment }: { readonly comment?: string }) => (comment ? [`comment "${comment}"`] : []);

function elementLines(elements: readonly string[]): string[] {
  return elements.map(
    (element, index) =>
      `${index === 0 ? 'elements = { ' : '\t     '}${element}${index < elements.length - 1 ? ',' : ' }'}`,
  );
}

/** e.g. 1h30m */
function duration(seconds: number): string {
  const parts = { d: seconds / 86_400, h: (seconds / 3_600) % 24, m: (seconds / 60) % 60, s: seconds % 60 };
  return Object.entries(parts)
    .map(([unit, count]) => (count >= 1 ? `${Math.floor(count)}${unit}` : ''))
    .join('');
}
