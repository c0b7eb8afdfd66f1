import type { World } from '../../../platform/index.ts';
import {
  addressRange,
  AffinityTable,
  type BaseChain,
  type Cidr,
  formatIptablesRule,
  formatNftablesEntry,
  formatNftablesRule,
  type Hook,
  isLoopback,
  type ShownRules,
  type Step,
  type Verdict,
  type VirtualServer,
  type Walk,
  walkChain,
} from '../../../linux/kernel/net/index.ts';
import type { Arrival, Packet, Trace, Translation, Translator } from '../packet.ts';
import type { ProxyConfig } from './config.ts';
import { iptablesRuleset } from './iptables.ts';
import { IpvsRuleset } from './ipvs.ts';
import { nftablesRuleset } from './nftables.ts';
import { emptyRuleTable, type RuleTable } from './rule-table.ts';
import type { ProxyNode, Ruleset } from './ruleset.ts';
import type { ProxiedPort } from './service-ports.ts';
import { type UsableEndpoints, usableEndpoints } from './usable-endpoints.ts';
import { userspaceRuleset } from './userspace.ts';

export interface NodeRulesOptions {
  readonly name: string;
  readonly ip: string;
  readonly clusterCidr: Cidr;
  readonly serviceCidr: Cidr;
  readonly world: Pick<World, 'clock' | 'random'>;
  /** True if an interface of the node has the address. */
  readonly hasAddress: (ip: string) => boolean;
}

const rulesets = {
  iptables: (node) => iptablesRuleset(node),
  ipvs: (node) => new IpvsRuleset(node),
  nftables: (node) => nftablesRuleset(node),
  userspace: (node) => userspaceRuleset(node),
} as const satisfies Record<ProxyConfig['mode'], (node: ProxyNode) => Ruleset>;

/** The Service rules of one node. Nothing is made until a packet or a tool needs it. */
export class NodeRules implements Translator, ShownRules {
  table = emptyRuleTable;
  /** Only the mode userspace needs the process for packets. */
  isProxyRunning = true;
  private options: NodeRulesOptions;
  private made: { readonly node: ProxyNode; readonly ruleset: Ruleset } | undefined;

  constructor(options: NodeRulesOptions) {
    this.options = options;
  }

  /** Replaces the rules in one step. Another mode starts with nothing remembered. */
  setTable(table: RuleTable): void {
    const { name } = this.options;
    if (table.config.mode !== this.mode || table.zones.get(name) !== this.table.zones.get(name)) this.made = undefined;
    this.table = table;
    this.made?.ruleset.tableChanged?.();
  }

  setClusterCidr(clusterCidr: Cidr): void {
    this.options = { ...this.options, clusterCidr };
    this.made = undefined;
  }

  get mode(): ProxyConfig['mode'] {
    return this.table.config.mode;
  }

  baseChains(): readonly BaseChain[] {
    return this.current().ruleset.baseChains;
  }

  virtualServers(): readonly VirtualServer[] {
    const { ruleset } = this.current();
    return ruleset instanceof IpvsRuleset ? ruleset.list() : [];
  }

  ipvsAddresses(): readonly string[] | undefined {
    return this.mode === 'ipvs'
      ? this.table.byIp
          .keys()
          .filter((ip) => !this.options.hasAddress(ip))
          .sort()
      : undefined;
  }

  translate(
    sent: Packet,
    { isToNode, isQuestion = false }: Arrival,
    trace: Trace | undefined,
  ): Translation | undefined {
    const { protocol, sourceIp, destinationIp: ip, destinationPort: port } = sent;
    if (!isToNode && isLoopback(ip)) return undefined;
    const { node, ruleset } = this.current();
    const packet: Walk = {
      protocol,
      sourceIp,
      ip,
      port,
      isQuestion,
      isMarked: false,
      isMasqueraded: false,
      servicePortName: undefined,
      steps: trace && [],
    };
    const pass = (hook: Hook): Verdict => {
      for (const chain of ruleset.baseChains) {
        const verdict = chain.hook === hook ? walkChain(chain, packet, node) : undefined;
        if (verdict === 'reject' || verdict === 'drop') return verdict;
      }
      return 'accept';
    };
    const isOwn = node.isLocal(sourceIp);
    let verdict = pass(isOwn ? 'output' : 'prerouting');
    const isLocal = node.isLocal(packet.ip) || (this.mode === 'ipvs' && this.table.byIp.has(packet.ip));
    if (verdict === 'accept' && (isLocal || !isOwn)) verdict = pass(isLocal ? 'input' : 'forward');
    const served = verdict === 'accept' && isLocal ? ruleset.serve?.(packet) : undefined;
    verdict = served?.verdict ?? verdict;
    if (verdict === 'accept') pass('postrouting');

    const masqueradedBy = trace && this.tell(trace, sent, packet.steps ?? [], verdict);
    const { servicePortName } = packet;
    if (verdict !== 'accept') return { kind: verdict, servicePortName };
    if (servicePortName === undefined || (served === undefined && packet.ip === ip && packet.port === port))
      return undefined;
    return {
      kind: 'forward',
      servicePortName,
      ip: packet.ip,
      port: packet.port,
      masquerade: packet.isMasqueraded,
      ...(masqueradedBy && { masqueradedBy }),
      ...(served?.release && { onClose: served.release }),
    };
  }

  /** Tells the trace each step but the masquerading, which it returns: only the route knows the new source. */
  private tell(trace: Trace, sent: Packet, steps: readonly Step[], verdict: Verdict) {
    let before = sent;
    for (const step of steps) {
      const decision = { place: step.chain.name, rule: this.textOf(step) };
      if (step.isMasquerading) return decision;
      const after = { ...before, destinationIp: step.ip, destinationPort: step.port };
      const ends = step === steps.at(-1) && verdict !== 'accept';
      const end = ends && ({ verdict: verdict === 'reject' ? 'refused' : 'dropped' } as const);
      trace({ node: this.options.name, ...decision, before, after, ...end });
      before = after;
    }
    return undefined;
  }

  private textOf({ chain, rule, entry }: Step): string {
    if (typeof rule === 'string') return rule;
    if (this.mode !== 'nftables') return formatIptablesRule(chain.name, rule);
    return (
      formatNftablesRule(rule) + (entry && rule.target?.kind === 'map' ? ` { ${formatNftablesEntry(entry)} }` : '')
    );
  }

  private current() {
    if (this.made !== undefined) return this.made;
    const { name, ip, clusterCidr, serviceCidr, world, hasAddress } = this.options;
    const usable = new WeakMap<ProxiedPort, UsableEndpoints>();
    const node: ProxyNode = {
      ip,
      clusterCidr: addressRange(clusterCidr),
      serviceCidr: addressRange(serviceCidr),
      affinity: new AffinityTable(world.clock),
      isLocal: (address) => isLoopback(address) || hasAddress(address),
      random: () => world.random.next(),
      nowMs: () => world.clock.nowMs(),
      table: () => this.table,
      isProxyRunning: () => this.isProxyRunning,
      usable: (port) => {
        if (!usable.has(port)) usable.set(port, usableEndpoints(port, name, this.table.zones.get(name)));
        return usable.get(port) as UsableEndpoints;
      },
    };
    this.made = { node, ruleset: rulesets[this.mode](node) };
    return this.made;
  }
}
