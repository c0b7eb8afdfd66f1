import { afterEach, beforeEach, expect, it } from 'vitest';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import { startLoad, stopLoad } from '../../src/editor/extension/views/objects/service-load.ts';
import { type Fix, type Reason, viewedResources, withChanges } from '../../src/why/index.ts';
import { type Clinic, openClinic, tell } from './clinic.ts';

let clinic: Clinic;
beforeEach(async () => {
  clinic = await openClinic();
});
afterEach(() => clinic.close());

const app = (target: string, resources: string, more = '') => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: main, image: registry.k8s.io/hpa-example, resources: ${resources}}]}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: shop}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: ${target}}, maxReplicas: 1, ${more}}`;
const requests = '{requests: {cpu: 200m}}';

/** Presses the first button. Resolves with the reasons that appear in the next two minutes. */
async function fix({ fixes: [first] }: Reason): Promise<readonly string[]> {
  const { object, changes } = first as Extract<Fix, { kind: 'change' }>;
  const client = clinic.client.resource(viewedResources[object.kind as 'Deployment']);
  await clinic.lab.passUntil(client.get(object).then((old) => client.update(withChanges(old, changes))));
  await clinic.lab.advance(1000);
  const seen = new Set<string>();
  for (let step = 0; step < 24; step++) {
    for (const { id } of clinic.keeper.current) seen.add(id);
    await clinic.lab.advance(5000);
  }
  const { status } = await clinic.client
    .resource(resourceRefs.HorizontalPodAutoscaler)
    .get({ namespace: 'default', name: 'shop' });
  expect(status?.currentMetrics?.[0]?.resource?.current.averageUtilization).toBe(0);
  return [...seen];
}

it('an autoscaler whose pods have no request', async () => {
  await clinic.apply(app('shop', '{}'));
  const reason = await clinic.reason('autoscaler-requests');
  expect(tell(reason)).toMatchInlineSnapshot(`
    "warning HorizontalPodAutoscaler shop (no request)
    The autoscaler cannot calculate the pods’ utilization. Utilization is a percentage of the request, and the container main requests no cpu.
    Current / target: [cpu: <unknown>/80%]
    (Request cpu: 100m) Deployment shop: spec.template.spec.containers.0.resources.requests.cpu = "100m"
    (Open manifest) manifest of Deployment at spec.template.spec.containers.0.resources.requests.cpu"
  `);
  expect(await fix(reason)).toEqual([]);
});

it('an autoscaler with a misspelt target', async () => {
  await clinic.apply(app('shpo', requests));
  const reason = await clinic.reason('autoscaler-target');
  expect(tell(reason)).toMatchInlineSnapshot(`
    "warning HorizontalPodAutoscaler shop (target missing)
    The autoscaler cannot find Deployment “shpo”. Did you mean shop?
    It is set to: sh[po]
    (Change to shop) HorizontalPodAutoscaler shop: spec.scaleTargetRef.name = "shop"
    (Open manifest) manifest of HorizontalPodAutoscaler at spec.scaleTargetRef.name"
  `);
  expect(await fix(reason)).toEqual([]);
});

it.each([
  ['apiVersion: apps/v1, kind: Deploymnet', 'kind: Deployment'],
  ['apiVersion: extensions/v1beta1, kind: Deployment', 'apiVersion: apps/v1'],
  ['apiVersion: extensions/v1beta1, kind: DEPLOYMENT', 'apiVersion: apps/v1, kind: Deployment'],
])('an autoscaler whose target has %s', async (written, meant) => {
  await clinic.apply(app('shop', requests).replace('apiVersion: apps/v1, kind: Deployment', written));
  const reason = await clinic.reason('autoscaler-target');
  expect(tell(reason)).toContain(`Did you mean ${meant}?`);
  expect(await fix(reason)).toEqual([]);
});

it('an autoscaler with a metric that nobody serves', async () => {
  const metric = '{type: Pods, pods: {metric: {name: orders}, target: {type: AverageValue, averageValue: "1"}}}';
  await clinic.apply(app('shop', requests, `metrics: [${metric}]`));
  expect(tell(await clinic.reason('autoscaler-blind', 90_000))).toMatchInlineSnapshot(`
    "warning HorizontalPodAutoscaler shop (does not scale)
    The autoscaler cannot tell how many pods are needed.
    Kubernetes says: the HPA was unable to compute the replica count: unable to get metric orders: unable to fetch metrics from custom metrics API: the server could not find the metric orders for pods: the lab has only connections_per_second, for pods and services
    (Open manifest) manifest of HorizontalPodAutoscaler at spec.metrics"
  `);
});

it('an autoscaler at its maximum, for as long as the load runs', async () => {
  await clinic.apply(app('shop', '{requests: {cpu: 100m}, limits: {cpu: 100m}}'));
  const service = await clinic.client.resource(resourceRefs.Service).get({ namespace: 'default', name: 'shop' });
  const tools = { client: clinic.client, clock: clinic.lab.world.clock };
  await clinic.lab.passUntil(startLoad(tools, service, { url: 'http://shop', perSecond: 100 }, () => undefined));
  expect(tell(await clinic.reason('autoscaler-maximum')).replace(/\d+%\//, '…%/')).toMatchInlineSnapshot(`
    "warning HorizontalPodAutoscaler shop (at its maximum)
    More pods are needed, but the autoscaler’s maximum is 1.
    Current / target: cpu: …%/80%
    (Allow 2 pods) HorizontalPodAutoscaler shop: spec.maxReplicas = 2
    (Open manifest) manifest of HorizontalPodAutoscaler at spec.maxReplicas"
  `);
  expect(await clinic.lab.passUntil(stopLoad(clinic.client, service))).toBe(true);
  await clinic.lab.advance(35_000);
  expect(clinic.keeper.current).toEqual([]);
});
