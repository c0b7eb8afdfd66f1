import { serverText } from '../../../../base/index.ts';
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
    const port = String(taken?.port);
    const node = table.node(row).metadata.name;
    return other === undefined
      ? serverText(
          'A nominated pod has port {0} of {1}. Remove the hostPort, choose another, or add a node.',
          port,
          node,
        )
      : serverText(
          'The pod {0} has port {1} of {2}. Remove the hostPort, choose another, or add a node.',
          other.key,
          port,
          node,
        );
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
