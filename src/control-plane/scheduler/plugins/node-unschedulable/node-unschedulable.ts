import { serverText } from '../../../../base/index.ts';
import { taintUnschedulable, tolerates } from '../../../../kubernetes/api/index.ts';
import { eachRow, passesChangedNode, rejection, type SchedulerPlugin } from '../../framework/interface.ts';

const pluginName = 'NodeUnschedulable';
const unschedulable = rejection(pluginName, 'node(s) were unschedulable', false);

/** Rejects cordoned nodes. Kubernetes: plugins/nodeunschedulable. */
export const nodeUnschedulable: SchedulerPlugin = {
  name: pluginName,
  retryOn: ['NodeAdd', 'NodeTaint'],
  mayHelp: passesChangedNode,
  remedy(_info, table, [row = 0]) {
    const { name } = table.node(row).metadata;
    return serverText('{0} is cordoned. "kubectl uncordon {0}" opens it again.', name);
  },
  prepareFilter(info, table) {
    if (
      table.unschedulableCount === 0 ||
      tolerates(info.pod.spec.tolerations, { key: taintUnschedulable, effect: 'NoSchedule' })
    )
      return undefined;
    return eachRow((row) => (table.node(row).spec.unschedulable === true ? unschedulable : undefined));
  },
};
