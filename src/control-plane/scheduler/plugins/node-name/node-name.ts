import { eachRow, rejection, type SchedulerPlugin } from '../../framework/interface.ts';

const pluginName = 'NodeName';
const anotherNode = rejection(pluginName, "node(s) didn't match the requested node name", false);

/** Rejects all nodes except the one in spec.nodeName. Kubernetes: plugins/nodename. */
export const nodeName: SchedulerPlugin = {
  name: pluginName,
  retryOn: ['NodeAdd'],
  prepareFilter(info, table) {
    const wanted = info.pod.spec.nodeName ?? '';
    if (wanted === '') return undefined;
    return eachRow((row) => (table.node(row).metadata.name === wanted ? undefined : anotherNode));
  },
};
