import { applications, customResourceDefinitions, type Namespace, namespaces } from '../../../kubernetes/api/index.ts';
import { argoCdLabel, argoCdNamespace, ownDefinitionLabel } from '../../../base/index.ts';
import { reconciled, type ReconcileResult, unlessGone } from '../../../kubernetes/client/index.ts';
import {
  ControlLoop,
  createUnlessThere,
  type StartController,
  whenNeeded,
} from '../../../control-plane/controllers/shared/index.ts';
import { applicationDefinition } from './definition.ts';

function asksForApplications({ metadata }: Namespace): boolean {
  return metadata.name === argoCdNamespace || metadata.labels?.[argoCdLabel] === 'on';
}

const startInstaller: StartController = (context) => {
  const { client, informers } = context;
  const loop = new ControlLoop(context);
  const informer = informers.informer(namespaces);
  loop.onChange(informer, (each) => asksForApplications(each) && loop.queue.add(''));
  loop.on(informers.informer(customResourceDefinitions), {
    onDelete: ({ metadata }) => metadata.name === applicationDefinition.metadata.name && loop.queue.add(''),
  });
  return loop.run(reconcile, { concurrency: 1 });

  async function reconcile(): Promise<ReconcileResult> {
    const definitions = client.resource(customResourceDefinitions);
    const there = await unlessGone(definitions.get(applicationDefinition.metadata));
    if (informer.lister.list(asksForApplications).length > 0) {
      if (there?.metadata.deletionTimestamp !== undefined) return { requeueAfterMs: 200 };
      if (there === undefined)
        await createUnlessThere(definitions.create(applicationDefinition as Parameters<typeof definitions.create>[0]));
    } else if (there?.metadata.labels?.[ownDefinitionLabel] !== undefined) {
      const { items } = await client.resource(applications).list({ limit: 1 });
      // An installer may replace the definition meanwhile, which keeps its uid.
      const preconditions = { resourceVersion: there.metadata.resourceVersion };
      if (items.length === 0) await unlessGone(definitions.delete(there.metadata, { preconditions }));
    }
    return reconciled;
  }
};

/**
 * Installs the kind Application as long as a namespace asks for it, and removes it with the last such namespace unless
 * it is in use. It changes no definition of somebody else.
 */
export const applicationInstaller: StartController = whenNeeded(namespaces, startInstaller, asksForApplications);
