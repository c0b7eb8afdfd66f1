import { type HostPort, podInfoOf } from '../../cache/pod-info.ts';
import { eachRow, passesChangedNode, rejection, type SchedulerPlugin } from '../../framework/interface.ts';

const pluginName = 'NodePorts';
const noFreePorts = rejection(pluginName, "node(s) didn't have free ports for the requested pod ports", true);

/** Rejects nodes on which another pod uses one of the pod's host ports. Kubernetes: plugins/nodeports. */
export const nodePorts: SchedulerPlugin = {
  name: pluginName,
  retryOn: ['NodeAdd', 'AssignedPodDelete'],
  mayHelp(info, table, change) {
    if (change.pod !== undefined) return anyConflict(podInfoOf(change.pod).hostPorts, info.hostPorts);
    return passesChangedNode.call(this, info, table, change);
  },
  remedy({ hostPorts }, table, [row = 0]) {
    const other = table.podsOn(row).find((placed) => anyConflict(placed.hostPorts, hostPorts));
    const taken = hostPorts.find((port) => anyConflict(other?.hostPorts ?? hostPorts, [port]));
    const owner = other === undefined ? 'A nominated pod' : `The pod ${other.key}`;
    return `${owner} has port ${taken?.port} of ${table.node(row).metadata.name}. Remove the hostPort, choose another, or add a node.`;
  },
  prepareFilter(info, table) {
    const wanted = info.hostPorts;
    if (wanted.length === 0) return undefined;
    return eachRow((row) => (anyConflict(table.hostPorts[row] ?? [], wanted) ? noFreePorts : undefined));
  },
};

const anyConflict = (taken: readonly HostPort[], wanted: readonly HostPort[]) =>
  taken.some((one) => wanted.some((other) => conflict(one, other)));

/** True if two host ports can't be used on the same node. 0.0.0.0 means all addresses. */
function conflict(a: HostPort, b: HostPort): boolean {
  return a.port === b.port && a.protocol === b.protocol && (a.ip === b.ip || a.ip === '0.0.0.0' || b.ip === '0.0.0.0');
}
