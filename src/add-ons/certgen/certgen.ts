import { encodeBase64, encodeText, ownValue } from '../../base/index.ts';
import {
  apiServices,
  mutatingWebhookConfigurations,
  type Secret,
  secrets,
  validatingWebhookConfigurations,
} from '../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../kubernetes/client/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { type AddOnContext, defineAddOn } from '../shared/define-add-on.ts';
import { connectInCluster } from '../shared/in-cluster.ts';
import { makeIdentity } from '../shared/serving.ts';

const defaults = {
  namespace: '',
  'secret-name': '',
  'secret-type': 'Opaque',
  host: '',
  'ca-name': 'ca',
  'cert-name': 'cert',
  'key-name': 'key',
  'webhook-name': '',
  'apiservice-name': '',
  'patch-validating': 'true',
  'patch-mutating': 'true',
  'patch-failure-policy': '',
};
type Context = AddOnContext<keyof typeof defaults>;

/** `create` saves a webhook's certificate in a Secret. `patch` tells the API server to trust that certificate. */
export const certgen: Program = defineAddOn({
  name: 'kube-webhook-certgen',
  flags: defaults,
  withoutEffect: /^(?:log-level|log-format|patch-mode)$/,
  async start(context) {
    const command = context.operands.join(' ');
    const run = ownValue({ create, patch }, command);
    if (run === undefined) throw new Error(`unknown command "${command}": use "create" or "patch"`);
    const required = [...(run === create ? (['host'] as const) : []), 'namespace', 'secret-name'] as const;
    const missing = required.filter((name) => context.flags[name] === '');
    if (missing.length > 0) throw new Error(`required flag(s) "${missing.join('", "')}" not set`);
    await run(context, connectInCluster(context).client);
    return 0;
  },
});

async function create({ process, flags, log }: Context, client: Client): Promise<void> {
  if ((await findSecret(flags, client)) !== undefined) return log('secret already exists');
  log('creating new secret');
  const { certificatePem, keyPem } = await makeIdentity(process, flags.host.split(','));
  const encode = (pem: string): string => encodeBase64(encodeText(pem));
  await client.resource(secrets).create({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { namespace: flags.namespace, name: flags['secret-name'] },
    type: flags['secret-type'],
    data: {
      [flags['ca-name']]: encode(certificatePem),
      [flags['cert-name']]: encode(certificatePem),
      [flags['key-name']]: encode(keyPem),
    },
  });
}

async function patch({ flags, log }: Context, client: Client): Promise<void> {
  const { 'webhook-name': name, 'apiservice-name': apiServiceName, 'patch-failure-policy': failurePolicy } = flags;
  if (!['', 'Ignore', 'Fail'].includes(failurePolicy))
    throw new Error(`patch-failure-policy ${failurePolicy} is not valid`);
  const kinds = [
    ...(name && flags['patch-validating'] === 'true' ? [validatingWebhookConfigurations] : []),
    ...(name && flags['patch-mutating'] === 'true' ? [mutatingWebhookConfigurations] : []),
  ] as (typeof validatingWebhookConfigurations)[];
  if (kinds.length === 0 && apiServiceName === '')
    throw new Error('nothing to patch: give --apiservice-name, or --webhook-name with at least one kind of webhook');
  const caBundle = ownValue((await findSecret(flags, client))?.data ?? {}, flags['ca-name']);
  if (caBundle === undefined)
    throw new Error(`no secret '${flags['secret-name']}' with the key '${flags['ca-name']}' in '${flags.namespace}'`);

  // The charts' roles allow `update`, and not `patch`.
  for (const kind of kinds) {
    const found = await client.resource(kind).get({ name });
    const webhooks = (found.webhooks ?? []).map((webhook) => ({
      ...webhook,
      clientConfig: { ...webhook.clientConfig, caBundle },
      ...(failurePolicy && { failurePolicy: failurePolicy as 'Ignore' | 'Fail' }),
    }));
    await client.resource(kind).update({ ...found, webhooks });
    log(`Patched ${kind.kind} ${name}`);
  }
  if (apiServiceName === '') return;
  const found = await client.resource(apiServices).get({ name: apiServiceName });
  const spec = { ...found.spec, caBundle, insecureSkipTLSVerify: false };
  await client.resource(apiServices).update({ ...found, spec });
  log(`Patched APIService ${apiServiceName}`);
}

function findSecret(flags: Context['flags'], client: Client): Promise<Secret | undefined> {
  return unlessGone(client.resource(secrets).get({ namespace: flags.namespace, name: flags['secret-name'] }));
}
