import type { Clock } from '../../platform/index.ts';
import { type ComponentLog, createComponentLog } from './component-log.ts';
import type { PlaneLogs } from './control-planes/index.ts';

/** The logs of the pods in kube-system. */
export interface ClusterLogs {
  readonly dns: ComponentLog;
  readonly proxy: ComponentLog;
  /** Returns the same logs each time for the number of a control plane. */
  readonly ofPlane: (number: number) => PlaneLogs;
}

/** Makes the logs. `onLine` also gets their lines, except those of the DNS. */
export function createClusterLogs(clock: Clock, onLine: (line: string) => void): ClusterLogs {
  const log = (component: string) => createComponentLog(component, clock, onLine);
  const planeLogs: PlaneLogs[] = [];
  return {
    dns: createComponentLog(undefined, clock, () => undefined), // its own format
    proxy: log('kube-proxy'),
    ofPlane(number) {
      const own = (component: string) => log(number === 1 ? component : `${component}-${number}`);
      return (planeLogs[number] ??= {
        etcd: own('etcd'),
        'kube-apiserver': own('kube-apiserver'),
        'kube-controller-manager': own('kube-controller-manager'),
        'kube-scheduler': own('kube-scheduler'),
      });
    },
  };
}
