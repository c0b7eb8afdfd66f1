import { afterEach, beforeEach, expect, it } from 'vitest';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import { startLoad, stopLoad } from '../../src/editor/extension/views/objects/service-load.ts';
import { type Fix, type Reason, viewedResources, withChanges } from '../../src/why/index.ts';
import { type Clinic, openClinic, tell } from './clinic.ts';
import { awaitCause, expectCause } from './expect-cause.ts';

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
  const reason = await awaitCause(clinic, {
    id: 'autoscaler-requests',
    health: 'warning',
    object: 'HorizontalPodAutoscaler shop',
    field: 'Deployment shop: spec.template.spec.containers.0.resources.requests.cpu',
    fixes: [{ change: 'Deployment shop', set: { 'spec.template.spec.containers.0.resources.requests.cpu': '100m' } }],
  });
  expect(await fix(reason)).toEqual([]);
});

it('an autoscaler with a misspelt target', async () => {
  await clinic.apply(app('shpo', requests));
  const reason = await awaitCause(clinic, {
    id: 'autoscaler-target',
    health: 'warning',
    object: 'HorizontalPodAutoscaler shop',
    field: 'spec.scaleTargetRef.name',
    fixes: [{ change: 'HorizontalPodAutoscaler shop', set: { 'spec.scaleTargetRef.name': 'shop' } }],
  });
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
  await awaitCause(
    clinic,
    { id: 'autoscaler-blind', health: 'warning', object: 'HorizontalPodAutoscaler shop', field: 'spec.metrics' },
    90_000,
  );
});

it('an autoscaler at its maximum, for as long as the load runs', async () => {
  await clinic.apply(app('shop', '{requests: {cpu: 100m}, limits: {cpu: 100m}}'));
  const service = await clinic.client.resource(resourceRefs.Service).get({ namespace: 'default', name: 'shop' });
  const tools = { client: clinic.client, clock: clinic.lab.world.clock };
  await clinic.lab.passUntil(startLoad(tools, service, { url: 'http://shop', perSecond: 100 }, () => undefined));
  const reason = await clinic.reason('autoscaler-maximum');
  expectCause(
    reason,
    {
      id: 'autoscaler-maximum',
      health: 'warning',
      object: 'HorizontalPodAutoscaler shop',
      field: 'spec.maxReplicas',
      fixes: [{ change: 'HorizontalPodAutoscaler shop', set: { 'spec.maxReplicas': 2 } }],
    },
    tell(reason).replace(/\d+%\//, '…%/'),
  );
  expect(await clinic.lab.passUntil(stopLoad(clinic.client, service))).toBe(true);
  await clinic.lab.advance(35_000);
  expect(clinic.keeper.current).toEqual([]);
});
