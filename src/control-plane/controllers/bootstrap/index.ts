// Kubernetes: pkg/controller/bootstrap.
import { jsonEqual } from '../../../base/index.ts';
import { type ConfigMap, configMaps, type Secret, secrets } from '../../../kubernetes/api/index.ts';
import { reconciled, unlessGone } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import {
  clusterInfoName,
  detachedSignature,
  isBootstrapSecret,
  signatureKeyPrefix,
  tokenExpiryMs,
  tokenField,
  tokenInSecret,
  tokenNamespace,
} from './tokens.ts';

/** A token may outlast the longest timer. */
const waitMsMax = 24 * 60 * 60 * 1000;

/** True for kube-public/cluster-info. */
export const isClusterInfo = ({ metadata }: ConfigMap): boolean =>
  metadata.name === clusterInfoName.name && metadata.namespace === clusterInfoName.namespace;

/** Signs cluster-info with each bootstrap token, so that a node that has one can trust it. */
export const startBootstrapSigner: StartController = (context) => {
  const { client, clock, informers } = context;
  const loop = new ControlLoop(context);
  const secretInformer = informers.informer(secrets);
  const maySign = (secret: Secret) =>
    isBootstrapSecret(secret) &&
    tokenField(secret, 'usage-bootstrap-signing') === 'true' &&
    tokenExpiryMs(secret) > clock.nowMs();
  loop.onChange(secretInformer, (secret) => {
    if (isBootstrapSecret(secret)) loop.queue.add(`${clusterInfoName.namespace}/${clusterInfoName.name}`);
  });
  return loop.workOn(informers.informer(configMaps), isClusterInfo, sign, { concurrency: 1 });

  async function sign(info: ConfigMap): Promise<void> {
    const content = info.data?.['kubeconfig'];
    if (content === undefined) return;
    const entries = Object.entries(info.data ?? {}).filter(([key]) => !key.startsWith(signatureKeyPrefix));
    for (const token of secretInformer.lister.listNamespace(tokenNamespace, maySign).map(tokenInSecret))
      if (token !== undefined) entries.push([signatureKeyPrefix + token.id, detachedSignature(content, token)]);
    const data = Object.fromEntries(entries);
    if (!jsonEqual(data, info.data)) await client.resource(configMaps).update({ ...info, data });
  }
};

/** Deletes each bootstrap token when it expires. */
export const startBootstrapTokenCleaner: StartController = (context) => {
  const { client, clock, informers } = context;
  const expires = (secret: Secret) => isBootstrapSecret(secret) && tokenExpiryMs(secret) < Infinity;
  const clean = async (secret: Secret) => {
    const leftMs = tokenExpiryMs(secret) - clock.nowMs();
    if (leftMs > 0) return { requeueAfterMs: Math.min(leftMs, waitMsMax) };
    await unlessGone(client.resource(secrets).delete(secret.metadata, { preconditions: { uid: secret.metadata.uid } }));
    return reconciled;
  };
  return new ControlLoop(context).workOn(informers.informer(secrets), expires, clean, { concurrency: 1 });
};
