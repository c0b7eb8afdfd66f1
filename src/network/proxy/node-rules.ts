import type { World } from '../../world/index.ts';
import type { Arrival, Packet, Trace, Translation, Translator } from '../packet.ts';
import { emptyRuleTable, judge, type RuleEndpoint, type RuleTable } from '../service-rules.ts';
import { createAffinityTable } from '../session-affinity.ts';

/** The Service rules of one node. */
export class NodeRules implements Translator {
  table: RuleTable = emptyRuleTable;
  private readonly nodeName: string;
  private readonly world: Pick<World, 'clock' | 'random'>;
  private readonly affinity = createAffinityTable();

  constructor(nodeName: string, world: Pick<World, 'clock' | 'random'>) {
    this.nodeName = nodeName;
    this.world = world;
  }

  translate(packet: Packet, { client, isToNode }: Arrival, _trace: Trace | undefined): Translation | undefined {
    if (packet.protocol !== 'TCP') return undefined;
    const rule =
      this.table.byAddress.get(`${packet.destinationIp}:${packet.destinationPort}`) ??
      (isToNode ? this.table.byNodePort.get(packet.destinationPort) : undefined);
    if (rule === undefined) return undefined;
    const { target } = rule;
    const { servicePortName } = target;
    const verdict = judge(rule, this.nodeName, client !== 'outside');
    if (verdict.kind !== 'forward') return { kind: verdict.kind, servicePortName };
    const pick = () => verdict.choices[Math.floor(this.world.random.next() * verdict.choices.length)] as RuleEndpoint;
    const { ip, port } =
      target.affinitySeconds > 0
        ? this.affinity.choose(target, packet.sourceIp, verdict.choices, this.world.clock.nowMs(), pick)
        : pick();
    const isHairpin = ip === packet.sourceIp;
    const keepsSource = rule.kind === 'ClusterIP' ? client === 'pod' : rule.local && client === 'outside';
    return { kind: 'forward', servicePortName, ip, port, masquerade: isHairpin || !keepsSource };
  }
}
