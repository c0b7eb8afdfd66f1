import { customResourceDefinitions, type Namespace, namespaces } from '../../api/index.ts';
import { DisposableStore, gatewayApiLabel } from '../../base/index.ts';
import { onEveryChange, RateLimitedQueue, reconciled, type ReconcileResult } from '../../client/index.ts';
import type { StartController } from '../shared/context.ts';
import { createUnlessThere } from '../shared/retry.ts';
import { whenNeeded } from '../shared/when-needed.ts';
import { controllerName, gatewayGroup, gatewayResources, ownGatewayClass } from './gateway-api.ts';
import { gatewayDefinitions } from './gateway-definitions.ts';

function asksForGatewayApi({ metadata }: Namespace): boolean {
  return metadata.name === 'kube-system' && metadata.labels?.[gatewayApiLabel] === 'on';
}

const startInstaller: StartController = (context) => {
  const { client, clock, informers } = context;
  const disposables = new DisposableStore();
  const queue = new RateLimitedQueue<string>(clock);
  disposables.add(onEveryChange(informers.informer(namespaces), (each) => asksForGatewayApi(each) && queue.add('')));
  disposables.add(context.runWorkers({ queue, concurrency: 1, reconcile }));
  return disposables;

  /** The class can be made only when its definition is served. Until then, the pass fails and is tried again. */
  async function reconcile(): Promise<ReconcileResult> {
    const definitions = client.resource(customResourceDefinitions);
    for (const each of gatewayDefinitions)
      await createUnlessThere(definitions.create(each as Parameters<typeof definitions.create>[0]));
    const head = { apiVersion: `${gatewayGroup}/v1`, kind: 'GatewayClass', metadata: { name: ownGatewayClass } };
    await createUnlessThere(client.resource(gatewayResources.classes).create({ ...head, spec: { controllerName } }));
    return reconciled;
  }
};

/** Installs the Gateway API and a class when kube-system gets the label for it. It changes nothing that is there. */
export const gatewayInstaller: StartController = whenNeeded(namespaces, startInstaller, asksForGatewayApi);
