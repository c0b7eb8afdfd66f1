import {
  customResourceDefinitions,
  gatewayGroup,
  gatewayResources,
  type Namespace,
  namespaces,
} from '../../../kubernetes/api/index.ts';
import { gatewayApiLabel } from '../../../base/index.ts';
import { reconciled, type ReconcileResult } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { createUnlessThere } from '../shared/errors.ts';
import { whenNeeded } from '../shared/when-needed.ts';
import { controllerName, ownGatewayClass } from './gateway-api.ts';
import { gatewayDefinitions } from './gateway-definitions.ts';

function asksForGatewayApi({ metadata }: Namespace): boolean {
  return metadata.name === 'kube-system' && metadata.labels?.[gatewayApiLabel] === 'on';
}

const startInstaller: StartController = (context) => {
  const { client, informers } = context;
  const loop = new ControlLoop(context);
  loop.onChange(informers.informer(namespaces), (each) => asksForGatewayApi(each) && loop.queue.add(''));
  return loop.run(reconcile, { concurrency: 1 });

  /** The class can be made only when its definition is served. Until then, the pass fails and is tried again. */
  async function reconcile(): Promise<ReconcileResult> {
    const definitions = client.resource(customResourceDefinitions);
    const existing = informers.informer(customResourceDefinitions);
    await existing.waitForSync();
    // The official definitions come with a policy that denies the request, even if the name is taken.
    for (const each of gatewayDefinitions.filter(({ metadata }) => !existing.lister.getByKey(metadata.name)))
      await createUnlessThere(definitions.create(each as Parameters<typeof definitions.create>[0]));
    const head = { apiVersion: `${gatewayGroup}/v1`, kind: 'GatewayClass', metadata: { name: ownGatewayClass } };
    await createUnlessThere(client.resource(gatewayResources.classes).create({ ...head, spec: { controllerName } }));
    return reconciled;
  }
};

/** Installs the Gateway API and a class when kube-system gets the label for it. It changes nothing that is there. */
export const gatewayInstaller: StartController = whenNeeded(namespaces, startInstaller, asksForGatewayApi);
