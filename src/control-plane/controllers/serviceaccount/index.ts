import { type Namespace, namespaces, serviceAccounts } from '../../../kubernetes/api/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { createUnlessThere } from '../shared/errors.ts';
import { isNamespaceActive } from '../shared/namespaces.ts';

export { type SecretTokens, serviceAccountTokens } from './tokens.ts';

/** Creates the ServiceAccount default in each namespace. Kubernetes: serviceaccounts_controller.go. */
export const startServiceAccountController: StartController = (context) => {
  const { client, informers } = context;
  const loop = new ControlLoop(context);
  const namespaceInformer = informers.informer(namespaces);
  const accountInformer = informers.informer(serviceAccounts);

  loop.on(accountInformer, { onDelete: (account) => loop.queue.add(account.metadata.namespace ?? '') });
  return loop.workOn(namespaceInformer, isNamespaceActive, createDefault, { concurrency: 1 });

  async function createDefault({ metadata: { name } }: Namespace): Promise<void> {
    if (accountInformer.lister.get(name, 'default') !== undefined) return;
    await createUnlessThere(
      client.resource(serviceAccounts).create({ metadata: { namespace: name, name: 'default' } }),
    );
  }
};
