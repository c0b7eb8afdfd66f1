import { encodeBase64 } from '../../base/index.ts';
import { deployments, secrets } from '../../kubernetes/api/index.ts';
import { ignoring } from '../../kubernetes/client/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { text } from '../../images/apps/index.ts';
import { type AddOnContext, defineAddOn } from '../shared/define-add-on.ts';
import { connectInCluster, type InCluster } from '../shared/in-cluster.ts';
import { assignAddresses } from './assign-addresses.ts';
import { serveWebhooks } from './webhook.ts';

const defaults = {
  port: '7472',
  'health-probe-port': '17472',
  namespace: '',
  'lb-class': '',
  'ml-secret-name': '',
  deployment: '',
  'webhook-mode': 'enabled',
  'webhook-secret': 'metallb-webhook-cert',
  'cert-service-name': 'metallb-webhook-service',
  'cert-dir': '/tmp/k8s-webhook-server/serving-certs',
  'disable-cert-rotation': 'false',
};

/** Gives Services addresses from IPAddressPools, and validates MetalLB's objects. */
export const metalLbController: Program = defineAddOn({
  name: "MetalLB's controller",
  flags: defaults,
  withoutEffect:
    /^(?:config|log-level|enable-pprof|pprof-bind-address|disable-epslices|pod-name|webhook-http2|metrics-cert-dir|tls-.+)$/,
  async start(context) {
    const { process, flags } = context;
    if (process.args.some((word) => /^--?config(?:=|$)/.test(word)))
      throw new Error("the lab's MetalLB reads IPAddressPools, and no ConfigMap. Install version 0.13 or later");
    const mode = flags['webhook-mode'];
    if (!['enabled', 'disabled', 'onlywebhook'].includes(mode)) throw new Error(`invalid webhookmode value: ${mode}`);
    const own = connectInCluster(context);
    const cluster = { ...own, namespace: flags.namespace || process.variable('METALLB_NAMESPACE') || own.namespace };

    await createMemberlistSecret(context, cluster);
    if (mode !== 'disabled') await serveWebhooks(context, cluster);
    if (mode !== 'onlywebhook') await assignAddresses(context, cluster);
    context.listen(flags.port, () => text("# The lab's MetalLB has no metrics.\n"));
    context.listen(flags['health-probe-port'], () => text('ok'));
    return undefined;
  },
});

/** The speakers cannot start until they can mount this Secret. It is deleted with the controller's Deployment. */
async function createMemberlistSecret(
  { process, flags }: AddOnContext<keyof typeof defaults>,
  { client, namespace }: InCluster,
): Promise<void> {
  const name = flags['ml-secret-name'] || process.variable('METALLB_ML_SECRET_NAME');
  if (!name) return;
  const ownerName = flags.deployment || process.variable('METALLB_DEPLOYMENT');
  const owners = ownerName ? [(await client.resource(deployments).get({ namespace, name: ownerName })).metadata] : [];
  const ownerReferences = owners.map((owner) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    name: owner.name,
    uid: owner.uid,
  }));
  const data = { secretkey: btoa(encodeBase64(process.system.host.random.bytes(128))) };
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { namespace, name, ownerReferences }, data };
  await ignoring(['AlreadyExists'], client.resource(secrets).create(secret));
}
