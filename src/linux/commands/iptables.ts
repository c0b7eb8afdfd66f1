/** iptables and iptables-save. They read the chains that packets walk. */
import { type Chain, reachableChains, type Rule } from '../kernel/net/netfilter.ts';
import { formatIptablesRule, iptablesColumns } from '../kernel/net/iptables-text.ts';
import type { Process } from '../kernel/process/process.ts';
import { printLines, printResult } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { refusingChanges } from './refusing-changes.ts';

const works = 'iptables -t nat -L [CHAIN] -n [-v], iptables -t nat -S [CHAIN], iptables-save';
const changingFlags = /^(?:-[ADIRFXNPE]|--(?:append|delete|insert|replace|flush|new|policy).*)$/;
const version = 'v1.8.11 (nf_tables)';
/** Only the first packet of a connection is counted. This is the size of a SYN. */
const packetBytes = 60;
const builtIn = new Map([
  ['filter', ['INPUT', 'FORWARD', 'OUTPUT']],
  ['nat', ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING']],
  ['mangle', ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING']],
  ['raw', ['PREROUTING', 'OUTPUT']],
]);

interface ListStyle {
  readonly isVerbose: boolean;
  readonly isNumeric: boolean;
  readonly numbersLines: boolean;
}

interface ShownChain {
  readonly name: string;
  readonly isBuiltIn: boolean;
  readonly rules: readonly Rule[];
}

export const iptablesSave = defineCommand({
  summary: 'Print the packet rules of all tables',
  flags: {
    only: flag.text('-t --table TABLE', 'Only this table'),
    withCounters: flag.boolean('-c --counters', 'Add the packets and bytes of each rule'),
  },
  async run(process, { only, withCounters }) {
    if (only !== undefined && !builtIn.has(only))
      return process.complain(`iptables-save ${version}: Table \`${only}' does not exist`);
    for (const table of only === undefined ? builtIn.keys() : [only]) {
      const chains = chainsOf(process, table);
      if (chains.some(({ rules }) => rules.length > 0)) await printLines(process, saved(table, chains, withCounters));
    }
    return 0;
  },
});

export const iptables = refusingChanges(
  changingFlags,
  works,
  defineCommand({
    summary: 'Show the packet rules, which only kube-proxy can change',
    usage: '[CHAIN]',
    helpFlags: '-h',
    usageExitCode: 2,
    flags: {
      tableName: flag.text('-t --table TABLE', `One of ${[...builtIn.keys()].join(', ')} (default: filter)`),
      listsColumns: flag.boolean('-L --list', 'List the rules in columns'),
      listsCommands: flag.boolean('-S --list-rules', 'List the rules as the commands that add them'),
      resetsCounters: flag.boolean('-Z --zero', 'Reset the counters'),
      isNumeric: flag.boolean('-n --numeric', 'Print 0.0.0.0/0 in place of anywhere'),
      isVerbose: flag.boolean('-v --verbose', 'Add counters and interfaces'),
      numbersLines: flag.boolean('--line-numbers --line', 'Number the rules'),
      showsVersion: flag.boolean('-V --version', 'Print the version'),
      exact: flag.noEffect('-x --exact', 'counters are never rounded'),
      wait: flag.noEffect('-w --wait', 'the rules have no lock to wait for'),
    },
    async run(
      process,
      { tableName, listsColumns, listsCommands, resetsCounters, isNumeric, isVerbose, numbersLines, showsVersion },
      operands,
    ) {
      if (showsVersion) return printResult(process, `iptables ${version}`);
      const isListing = listsColumns || listsCommands;
      if (!isListing && !resetsCounters)
        return process.complain(`iptables ${version}: no command specified\nTry: ${works}`, 2);
      const table = tableName ?? 'filter';
      if (!builtIn.has(table)) return process.complain(`iptables ${version}: table '${table}' does not exist`, 3);
      const all = chainsOf(process, table);
      const [name] = operands;
      const chains = name === undefined ? all : all.filter((chain) => chain.name === name);
      if (chains.length === 0) return process.complain('iptables: No chain/target/match by that name.');
      if (isListing)
        await printLines(
          process,
          listsCommands ? specifications(chains) : listing(chains, all, { isVerbose, isNumeric, numbersLines }),
        );
      if (resetsCounters) for (const { rules } of chains) for (const rule of rules) rule.packets = 0;
      return 0;
    },
  }),
);

/** The built-in chains, and then the others by name. A pod has its own network namespace, where all are empty. */
function chainsOf(process: Process, table: string): readonly ShownChain[] {
  const { rules } = process.system.network;
  const bases = rules?.mode === 'nftables' ? [] : (rules?.baseChains() ?? []).filter((each) => each.table === table);
  const own = reachableChains(bases).slice(bases.length);
  const show = (name: string, chain: Chain | undefined, isBuiltIn: boolean) => ({
    name,
    isBuiltIn,
    rules: chain?.rules() ?? [],
  });
  const baseNamed = (name: string) => bases.find((each) => each.name === name);
  return [
    ...(builtIn.get(table) ?? []).map((name) => show(name, baseNamed(name), true)),
    ...own.map((chain) => show(chain.name, chain, false)).sort((a, b) => (a.name < b.name ? -1 : 1)),
  ];
}

function* saved(table: string, chains: readonly ShownChain[], withCounters: boolean): Iterable<string> {
  yield `# Generated by iptables-save ${version}, as simulated by Drydock`;
  yield `*${table}`;
  for (const { name, isBuiltIn } of chains) yield `:${name} ${isBuiltIn ? 'ACCEPT' : '-'} [0:0]`;
  for (const { name, rules } of chains)
    for (const rule of rules)
      yield (withCounters ? `[${countersOf(rule).join(':')}] ` : '') + formatIptablesRule(name, rule);
  yield 'COMMIT';
}

function* specifications(chains: readonly ShownChain[]): Iterable<string> {
  for (const { name, isBuiltIn } of chains) yield isBuiltIn ? `-P ${name} ACCEPT` : `-N ${name}`;
  for (const { name, rules } of chains) for (const rule of rules) yield formatIptablesRule(name, rule);
}

function* listing(
  chains: readonly ShownChain[],
  all: readonly ShownChain[],
  { isVerbose, isNumeric, numbersLines }: ListStyle,
): Iterable<string> {
  const references = new Map<string, number>();
  for (const { target } of all.flatMap(({ rules }) => rules))
    if (target?.kind === 'jump') references.set(target.chain.name, (references.get(target.chain.name) ?? 0) + 1);
  const [anywhere, any] = isNumeric ? ['0.0.0.0/0', '*'] : ['anywhere', 'any'];
  const address = (text: string) => text.replace('0.0.0.0/0', anywhere).padEnd(21);
  for (const chain of chains) {
    if (chain !== chains[0]) yield '';
    const policy = `policy ACCEPT${isVerbose ? ' 0 packets, 0 bytes' : ''}`;
    yield `Chain ${chain.name} (${chain.isBuiltIn ? policy : `${references.get(chain.name)} references`})`;
    yield `${numbersLines ? 'num  ' : ''}${isVerbose ? ' pkts bytes ' : ''}target     prot opt ${
      isVerbose ? 'in     out     ' : ''
    }source               destination         `;
    for (const [index, rule] of chain.rules.entries()) {
      const { target, protocol, source, destination, details } = iptablesColumns(rule);
      yield [
        numbersLines ? `${index + 1}`.padEnd(5) : '',
        ...(isVerbose ? countersOf(rule).map((count) => `${shortCount(count).padStart(5)} `) : []),
        `${target.padEnd(9)}  ${protocol.padEnd(5)}-- `,
        isVerbose ? ` ${any.padEnd(7)}${any.padEnd(7)}` : '',
        address(source),
        address(` ${destination}`),
        details.length === 0 ? '' : ` ${details.join(' ')}`,
      ].join('');
    }
  }
}

const countersOf = ({ packets = 0 }: Rule) => [packets, packets * packetBytes];

function shortCount(count: number): string {
  if (count <= 99_999) return `${count}`;
  return count < 9_999_500 ? `${Math.round(count / 1e3)}K` : `${Math.round(count / 1e6)}M`;
}
