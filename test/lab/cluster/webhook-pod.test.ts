import {
  AdmissionregistrationV1Api,
  ApiregistrationV1Api,
  CoreV1Api,
  CustomObjectsApi,
  KubeConfig,
} from '@kubernetes/client-node';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { newTestCertificate, type TestCertificate } from '../../control-plane/apiserver/http/outbound/tls-server.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { buildProgram, type Program } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Labels every object, and serves metrics.k8s.io. */
const webhookProgram = `
const https = require('node:https'), fs = require('node:fs');
const METRICS = 'metrics.k8s.io/v1beta1';
const patch = Buffer.from(JSON.stringify([{ op: 'add', path: '/metadata/labels', value: { hooked: 'yes' } }])).toString('base64');
https.createServer({ key: fs.readFileSync('/certs/tls.key'), cert: fs.readFileSync('/certs/tls.crt') }, (request, response) => {
  let text = '';
  request.on('data', (chunk) => { text += chunk; });
  request.on('end', () => {
    response.setHeader('content-type', 'application/json');
    if (request.url.startsWith('/mutate')) {
      const { apiVersion, request: { uid } } = JSON.parse(text);
      response.end(JSON.stringify({ apiVersion, kind: 'AdmissionReview', response: { uid, allowed: true, patchType: 'JSONPatch', patch } }));
    } else if (request.url === '/apis/' + METRICS) {
      response.end(JSON.stringify({ kind: 'APIResourceList', apiVersion: 'v1', groupVersion: METRICS, resources: [{ name: 'nodes', singularName: '', namespaced: false, kind: 'NodeMetrics', verbs: ['list'] }] }));
    } else {
      response.end(JSON.stringify({ kind: 'NodeMetricsList', apiVersion: METRICS, metadata: {}, items: [], asked: request.headers['x-remote-user'] }));
    }
  });
}).listen(8443);
`;

describe('a Node.js pod behind a Service', () => {
  let program: Program;
  const folder = temporaryFolder();
  let cluster: Awaited<ReturnType<typeof spawnLab>> | undefined;
  let config: KubeConfig;
  let core: CoreV1Api;
  let certificate: TestCertificate;
  const namespace = 'default';

  beforeAll(async () => {
    program = await buildProgram();
    cluster = await spawnLab(program, folder);
    config = new KubeConfig();
    config.loadFromFile(cluster.kubeconfig);
    core = config.makeApiClient(CoreV1Api);
    certificate = await newTestCertificate(['hook.default.svc']);
    await core.createNamespacedConfigMap({
      namespace,
      body: { metadata: { name: 'program' }, data: { 'app.js': webhookProgram } },
    });
    await core.createNamespacedSecret({
      namespace,
      body: {
        metadata: { name: 'certs' },
        stringData: { 'tls.crt': certificate.certificatePem, 'tls.key': certificate.keyPem },
      },
    });
    await core.createNamespacedPod({
      namespace,
      body: {
        metadata: { name: 'hook', labels: { app: 'hook' } },
        spec: {
          containers: [
            {
              name: 'c',
              image: 'node:22',
              command: ['node', '/app/app.js'],
              readinessProbe: { tcpSocket: { port: 8443 }, periodSeconds: 1 },
              volumeMounts: [
                { name: 'program', mountPath: '/app' },
                { name: 'certs', mountPath: '/certs' },
              ],
            },
          ],
          volumes: [
            { name: 'program', configMap: { name: 'program' } },
            { name: 'certs', secret: { secretName: 'certs' } },
          ],
        },
      },
    });
    await core.createNamespacedService({
      namespace,
      body: {
        metadata: { name: 'hook' },
        spec: { selector: { app: 'hook' }, ports: [{ port: 443, targetPort: 8443 }] },
      },
    });
    await vi.waitFor(
      async () => {
        const { status } = await core.readNamespacedPod({ namespace, name: 'hook' });
        if (status?.conditions?.find(({ type }) => type === 'Ready')?.status !== 'True')
          throw new Error(JSON.stringify(status));
      },
      { timeout: 20_000, interval: 100 },
    );
  }, 90_000);

  it("has a neighbour that verifies its token with the issuer's published keys", async () => {
    const script = `
      token=/var/run/secrets/kubernetes.io/serviceaccount/token issuer=https://kubernetes.default.svc.cluster.local
      verify() { /agnhost test-service-account-issuer-discovery --token-path=$1 --audience=$2; }
      echo "$(cut -d. -f1,2 $token).AAAA" > /tmp/damaged
      verify $token $issuer; verify /tmp/damaged $issuer; verify $token vault`;
    const image = 'registry.k8s.io/e2e-test-images/agnhost:2.40';
    const spec = { restartPolicy: 'Never', containers: [{ name: 'c', image, command: ['sh', '-c', script] }] };
    await core.createNamespacedPod({ namespace, body: { metadata: { name: 'oidc' }, spec } });
    await expect
      .poll(() => core.readNamespacedPodLog({ namespace, name: 'oidc' }), { timeout: 20_000, interval: 100 })
      .toMatch(/OK: the token is valid.*\n.*none of the issuer's keys has signed the token\n.*not "vault"\n$/);
  }, 30_000);

  it("can be an API server behind the cluster's own", async () => {
    const name = 'v1beta1.metrics.k8s.io';
    const services = config.makeApiClient(ApiregistrationV1Api);
    const { metadata = {} } = await services.readAPIService({ name }); // that of the lab's own metrics server
    await services.replaceAPIService({
      name,
      body: {
        metadata,
        spec: {
          group: 'metrics.k8s.io',
          version: 'v1beta1',
          groupPriorityMinimum: 100,
          versionPriority: 100,
          service: { namespace, name: 'hook' },
          caBundle: Buffer.from(certificate.certificatePem).toString('base64'),
        },
      },
    });
    await expect
      .poll(async () => (await services.readAPIService({ name })).status?.conditions?.[0]?.reason, {
        timeout: 20_000,
        interval: 100,
      })
      .toBe('Passed');
    const metrics = config.makeApiClient(CustomObjectsApi);
    expect(
      await metrics.listClusterCustomObject({ group: 'metrics.k8s.io', version: 'v1beta1', plural: 'nodes' }),
    ).toMatchObject({ kind: 'NodeMetricsList', asked: 'kubernetes-admin' });

    await services.deleteAPIService({ name });
    await expect
      .poll(async () => (await services.readAPIService({ name })).status?.conditions?.[0]?.reason)
      .toBe('Local');
  }, 30_000);

  it('can be an admission webhook, and is missed once it has gone', async () => {
    await config.makeApiClient(AdmissionregistrationV1Api).createMutatingWebhookConfiguration({
      body: {
        metadata: { name: 'hook' },
        webhooks: [
          {
            name: 'hook.example.com',
            sideEffects: 'None',
            admissionReviewVersions: ['v1'],
            rules: [{ apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'], operations: ['CREATE'] }],
            clientConfig: {
              service: { namespace, name: 'hook', path: '/mutate' },
              caBundle: Buffer.from(certificate.certificatePem).toString('base64'),
            },
          },
        ],
      },
    });
    expect(
      (await core.createNamespacedConfigMap({ namespace, body: { metadata: { name: 'seen' } } })).metadata?.labels,
    ).toEqual({ hooked: 'yes' });
    await core.deleteNamespacedPod({ namespace, name: 'hook', gracePeriodSeconds: 0 });
    const { clusterIP } = (await core.readNamespacedService({ namespace, name: 'hook' })).spec ?? {};
    const create = (name: string) =>
      core.createNamespacedConfigMap({ namespace, body: { metadata: { name } } }).then(
        () => '',
        (error: { readonly body?: unknown }) => String(error.body),
      );
    await expect
      .poll(() => create('missed'), { interval: 100 })
      .toContain(
        `failed calling webhook \\"hook.example.com\\": failed to call webhook: Post \\"https://hook.default.svc:443/mutate?timeout=10s\\": dial tcp ${String(clusterIP)}:443: connect: connection refused`,
      );
  }, 30_000);
});
