import { afterAll, beforeAll, expect, it } from 'vitest';
import { mutatingWebhookConfigurations, secrets } from '../../src/kubernetes/api/index.ts';
import { createClient } from '../../src/kubernetes/client/index.ts';
import { type MonitoringLab, startMonitoringLab } from '../monitoring/lab.ts';
import { account, manifest } from './manifests.ts';

const image = 'k8s.gcr.io/ingress-nginx/kube-webhook-certgen:v20221220-controller-v1.5.1-58-g787ea74b6';
let lab: MonitoringLab;
let runs = 0;
beforeAll(async () => {
  lab = await startMonitoringLab();
  const clientConfig = { service: { namespace: 'mine', name: 'hook' } };
  await lab.apply(
    manifest(...account('mine'), {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'MutatingWebhookConfiguration',
      metadata: { name: 'hook' },
      webhooks: [{ name: 'a.example.com', sideEffects: 'None', admissionReviewVersions: ['v1'], clientConfig }],
    }),
  );
});
afterAll(() => lab.stop());

async function certgen(line: string) {
  const metadata = { namespace: 'mine', name: `run-${runs++}` };
  const containers = [{ name: 'main', image, args: `${line} --namespace=mine --secret-name=tls`.split(' ') }];
  const spec = { serviceAccountName: 'add-on', restartPolicy: 'Never', containers };
  await lab.apply(manifest({ apiVersion: 'v1', kind: 'Pod', metadata, spec }));
  await lab.run('sleep 10s');
  return lab.run(`kubectl logs -n mine ${metadata.name}`);
}

it.each([
  ['create', 'required flag(s) "host" not set'],
  ['patch --webhook-name=hook', "no secret 'tls'"],
  ['patch --webhook-name=hook --patch-failure-policy=Maybe', 'patch-failure-policy Maybe is not valid'],
])('refuses `%s`', async (line, error) => expect(await certgen(line)).toMatch(error));

it('makes a certificate once, and gives it to the webhook', async () => {
  await certgen('create --host=hook,hook.mine.svc');
  expect(await certgen('create --host=other')).toMatch('secret already exists');
  await certgen('patch --webhook-name=hook --patch-validating=false --patch-failure-policy=Ignore');
  const client = createClient(lab.cluster.adminTransport);
  const { data = {} } = await client.resource(secrets).get({ namespace: 'mine', name: 'tls' });
  const certificate = lab.world.tls.readCertificate(atob(data['cert'] ?? ''));
  expect(certificate?.alternativeNames).toEqual(['DNS:hook', 'DNS:hook.mine.svc']);
  expect(await client.resource(mutatingWebhookConfigurations).get({ name: 'hook' })).toMatchObject({
    webhooks: [{ failurePolicy: 'Ignore', clientConfig: { caBundle: data['ca'] } }],
  });
});
