import { applications, customResourceDefinitions, type Namespace, namespaces } from '../../../kubernetes/api/index.ts';
import { argoCdLabel, argoCdNamespace, DisposableStore, ownDefinitionLabel } from '../../../base/index.ts';
import {
  onEveryChange,
  RateLimitedQueue,
  reconciled,
  type ReconcileResult,
  unlessGone,
} from '../../../kubernetes/client/index.ts';
import {
  createUnlessThere,
  type StartController,
  whenNeeded,
} from '../../../control-plane/controllers/shared/index.ts';
import { applicationDefinition } from './definition.ts';

function asksForApplications({ metadata }: Namespace): boolean {
  return metadata.name === argoCdNamespace || metadata.labels?.[argoCdLabel] === 'on';
}

const startInstaller: StartController = (context) => {
  const { client, clock, informers } = context;
  const disposables = new DisposableStore();
  const queue = new RateLimitedQueue<string>(clock);
  const informer = informers.informer(namespaces);
  disposables.add(onEveryChange(informer, (each) => asksForApplications(each) && queue.add('')));
  disposables.add(
    informers.informer(customResourceDefinitions).addEventHandler({
      onDelete: ({ metadata }) => metadata.name === applicationDefinition.metadata.name && queue.add(''),
    }),
  );
  disposables.add(context.runWorkers({ queue, concurrency: 1, reconcile }));
  return disposables;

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
