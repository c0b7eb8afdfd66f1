import { ControlLoop } from '../../control-plane/controllers/shared/index.ts';
import { type Secret, secrets, validatingWebhookConfigurations } from '../../kubernetes/api/index.ts';
import { ipAddressPools } from '../../kubernetes/api/metallb/index.ts';
import { ignoring, unlessGone } from '../../kubernetes/client/index.ts';
import type { TlsIdentity } from '../../platform/index.ts';
import { answerReview } from '../shared/admission-review.ts';
import { controllerContext } from '../shared/controller-context.ts';
import type { AddOnContext } from '../shared/define-add-on.ts';
import type { InCluster } from '../shared/in-cluster.ts';
import { makeIdentity, readRequiredFile } from '../shared/serving.ts';
import { validate } from './validation.ts';

type Context = AddOnContext<'cert-dir' | 'cert-service-name' | 'webhook-secret' | 'disable-cert-rotation'>;

/** The Secret's name in the manifests of 0.13. */
const formerSecretName = 'webhook-server-cert';
const collectMs = 100;

/** Serves the validating webhooks. MetalLB has no Job for their certificate: its controller makes it. */
export async function serveWebhooks(context: Context, cluster: InCluster): Promise<void> {
  const { process, flags } = context;
  const { informers, namespace } = cluster;
  const pools = informers.informer(ipAddressPools, { namespace });
  await pools.waitForSync();
  const read = (name: string): string => readRequiredFile(process, `${flags['cert-dir']}/${name}`);
  const identity =
    flags['disable-cert-rotation'] === 'true'
      ? { certificatePem: read('tls.crt'), keyPem: read('tls.key') }
      : await manageCertificate(context, cluster);
  context.listen(
    '9443',
    (request) => answerReview(request, (object) => validate(object, namespace, pools.lister.list())),
    { identity },
  );
}

/** Keeps the certificate's authority in the webhook configuration, which an upgrade may replace. */
async function manageCertificate(context: Context, cluster: InCluster): Promise<TlsIdentity> {
  const { client, informers, namespace } = cluster;
  const { data = {}, metadata } = await ensureSecret(context, cluster);
  const secret = informers.informer(secrets, { namespace, fieldSelector: `metadata.name=${metadata.name}` });
  const configurations = informers.informer(validatingWebhookConfigurations);
  const loop = context.disposables.add(new ControlLoop(controllerContext(context, cluster, 'metallb-controller')));
  await loop.runOnChange([configurations, secret], collectMs, async () => {
    // The Secret decides, so that replicas agree.
    const caBundle = secret.lister.list()[0]?.data?.['ca.crt'] ?? data['ca.crt'] ?? '';
    const found = configurations.lister.getByKey('metallb-webhook-configuration');
    const isOutdated = found?.webhooks?.some(
      ({ clientConfig }) => clientConfig.service?.namespace === namespace && (clientConfig.caBundle ?? '') !== caBundle,
    );
    if (found?.webhooks === undefined || !isOutdated) return;
    const webhooks = found.webhooks.map((webhook) => ({
      ...webhook,
      clientConfig: { ...webhook.clientConfig, caBundle },
    }));
    await unlessGone(client.resource(validatingWebhookConfigurations).update({ ...found, webhooks }));
  });
  return { certificatePem: atob(data['tls.crt'] ?? ''), keyPem: atob(data['tls.key'] ?? '') };
}

async function ensureSecret({ process, flags }: Context, { client, namespace }: InCluster): Promise<Secret> {
  const resource = client.resource(secrets);
  const find = (name: string): Promise<Secret | undefined> => unlessGone(resource.get({ namespace, name }));
  const found = (await find(flags['webhook-secret'])) ?? (await find(formerSecretName));
  if (found?.data?.['tls.key']) return found;
  const { certificatePem, keyPem } = await makeIdentity(process, [`${flags['cert-service-name']}.${namespace}.svc`]);
  const data = { 'ca.crt': btoa(certificatePem), 'tls.crt': btoa(certificatePem), 'tls.key': btoa(keyPem) };
  const metadata = { namespace, name: found?.metadata.name ?? flags['webhook-secret'] };
  const write = found
    ? resource.update({ ...found, data })
    : resource.create({ apiVersion: 'v1', kind: 'Secret', metadata, data });
  // Another replica may be faster.
  return (await ignoring(['Conflict', 'AlreadyExists'], write)) ?? resource.get(metadata);
}
