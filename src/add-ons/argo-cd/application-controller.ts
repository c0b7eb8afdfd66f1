import { createMutexByKey } from '../../base/index.ts';
import { applicationController } from './controller/index.ts';
import { connectInCluster } from '../shared/in-cluster.ts';
import { defineAddOn } from '../shared/define-add-on.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { controllerContext } from '../shared/controller-context.ts';
import { createLabAccess, type LabServices } from './lab-access.ts';
import { flagsWithoutEffect, logUnreadVariables } from './settings.ts';

const name = 'argocd-application-controller';

/** Argo CD gives each cluster to one replica. Here, that is the first one of its namespace to start. */
const replicaMutexes = new WeakMap<LabServices, ReturnType<typeof createMutexByKey>>();

/** Syncs the Applications of its pod's namespace, as its pod's ServiceAccount. */
export function argoCdController(cluster: LabServices): Program {
  const mutex = replicaMutexes.get(cluster) ?? createMutexByKey();
  replicaMutexes.set(cluster, mutex);
  return defineAddOn({
    name,
    flags: { 'metrics-port': '8082' },
    withoutEffect: flagsWithoutEffect,
    async start(context) {
      const { process, disposables, log } = context;
      logUnreadVariables(context);
      const connection = connectInCluster(context);
      const { namespace } = connection;
      const lab = createLabAccess(cluster, process);
      await lab.checkRights();

      context.listen(context.flags['metrics-port'], () => ({
        status: 200,
        body: `# The lab's ${name} has no metrics.\n`,
      }));
      return mutex(namespace, async () => {
        if (disposables.isDisposed) return undefined;
        log(`This replica syncs the Applications of the namespace ${namespace}.`);
        const start = applicationController(lab.served, lab.repoServer, namespace);
        disposables.add(start(controllerContext(context, connection, name)));
        return process.exited;
      });
    },
  });
}
