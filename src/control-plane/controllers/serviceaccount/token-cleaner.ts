import { formatTime, type Pod, pods, type Secret, secrets, serviceAccounts } from '../../../kubernetes/api/index.ts';
import { reconciled, type ReconcileResult, unlessGone } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { isTokenSecret } from './tokens.ts';

const dayMs = 24 * 60 * 60 * 1000;
/** Kubernetes: --legacy-service-account-token-clean-up-period. */
const unusedMs = 365 * dayMs;
const lastUsedLabel = 'kubernetes.io/legacy-token-last-used';
const invalidSinceLabel = 'kubernetes.io/legacy-token-invalid-since';

/**
 * Looks once a day at the token Secrets that their ServiceAccount lists. One that nobody has used for a year is marked
 * invalid, and deleted after another year. Kubernetes: LegacySATokenCleaner.
 */
export const startLegacyTokenCleaner: StartController = (context) => {
  const { client, clock, informers } = context;
  const loop = new ControlLoop(context);
  const informer = informers.informer(secrets);
  const accounts = informers.informer(serviceAccounts).lister;
  const podLister = informers.informer(pods).lister;
  loop.on(informer, { onAdd: (secret) => isTokenSecret(secret) && loop.enqueue(secret) });
  return loop.run(reconcile, { concurrency: 1 });

  async function reconcile(key: string): Promise<ReconcileResult> {
    const secret = informer.lister.getByKey(key);
    if (secret === undefined) return reconciled;
    const { metadata } = secret;
    const invalidSince = metadata.labels?.[invalidSinceLabel];
    if (!isAbandoned(secret)) return { requeueAfterMs: dayMs };
    if (invalidSince === undefined) {
      const labels = { [invalidSinceLabel]: formatTime(clock.nowMs()).slice(0, 10) };
      await unlessGone(client.resource(secrets).patch(metadata, { metadata: { uid: metadata.uid, labels } }));
    } else if (isLongAgo(invalidSince))
      await unlessGone(client.resource(secrets).delete(metadata, { preconditions: { uid: metadata.uid } }));
    return { requeueAfterMs: dayMs };
  }

  function isAbandoned({ metadata }: Secret): boolean {
    const { namespace = '', name, labels, annotations, creationTimestamp = '' } = metadata;
    if (!isLongAgo(creationTimestamp) || !isLongAgo(labels?.[lastUsedLabel] ?? creationTimestamp)) return false;
    const account = accounts.get(namespace, annotations?.['kubernetes.io/service-account.name'] ?? '');
    const mounts = (pod: Pod) => pod.spec.volumes?.some(({ secret }) => secret?.secretName === name) === true;
    const isListed = account?.secrets?.some((each) => each.name === name) === true;
    return isListed && podLister.listNamespace(namespace, mounts).length === 0;
  }

  function isLongAgo(time: string): boolean {
    return clock.nowMs() - Date.parse(time) > unusedMs;
  }
};
