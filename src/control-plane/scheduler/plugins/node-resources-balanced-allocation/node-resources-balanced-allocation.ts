import { maxNodeScore, type SchedulerPlugin } from '../../framework/interface.ts';

/** Prefers nodes that use similar shares of CPU and memory. Kubernetes: plugins/noderesources, BalancedAllocation. */
export const nodeResourcesBalancedAllocation: SchedulerPlugin = {
  name: 'NodeResourcesBalancedAllocation',
  retryOn: [],
  score(info, table, rows) {
    const { cpuMilli, memoryBytes } = info.requests;
    if (cpuMilli === 0 && memoryBytes === 0) return undefined; // a pod without requests does not change the balance
    return table.loadScores.get('Balanced', cpuMilli, memoryBytes, rows, (row) => {
      const cpuHad = table.allocatableCpuMilli[row] as number;
      const memoryHad = table.allocatableMemoryBytes[row] as number;
      const cpu = share((table.requestedCpuMilli[row] as number) + cpuMilli, cpuHad);
      const memory = share((table.requestedMemoryBytes[row] as number) + memoryBytes, memoryHad);
      // The standard deviation of two values is half their difference. A resource that the node lacks is left out.
      const deviation = cpuHad === 0 || memoryHad === 0 ? 0 : Math.abs(cpu - memory) / 2;
      return ((1 - deviation) * maxNodeScore) | 0;
    });
  },
};

const share = (requested: number, allocatable: number) => (requested < allocatable ? requested / allocatable : 1);
