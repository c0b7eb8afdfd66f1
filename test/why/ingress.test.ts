import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Reason, viewedResources, withChanges } from '../../src/why/index.ts';
import { type Clinic, openClinic } from './clinic.ts';
import { awaitCause } from './expect-cause.ts';

let clinic: Clinic;
beforeEach(async () => {
  clinic = await openClinic(1);
});
afterEach(() => clinic.close());

/** Presses the first button. */
async function mend({ fixes: [fix] }: Reason): Promise<void> {
  const client = clinic.client.resource(viewedResources.Ingress);
  if (fix?.kind === 'change') await client.update(withChanges(await client.get(fix.object), fix.changes));
}

it('an Ingress with a wrong class, Service, port and Secret is mended step by step', async () => {
  await clinic.apply(`{apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {ports: [{port: 80, targetPort: 8080}]}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: door}
spec:
  ingressClassName: alb
  tls: [{secretName: cert}]
  rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shpo, port: {number: 8080}}}}]}}]`);
  await mend(
    await awaitCause(clinic, {
      id: 'ingress-class',
      health: 'warning',
      object: 'Ingress door',
      field: 'spec.ingressClassName',
      fixes: [{ change: 'Ingress door', set: { 'spec.ingressClassName': 'nginx' } }],
    }),
  );
  await mend(
    await awaitCause(clinic, {
      id: 'ingress-service',
      health: 'warning',
      object: 'Ingress door',
      field: 'spec.rules.0.http.paths.0.backend.service.name',
      fixes: [{ change: 'Ingress door', set: { 'spec.rules.0.http.paths.0.backend.service.name': 'shop' } }],
    }),
  );
  await mend(
    await awaitCause(clinic, {
      id: 'ingress-port',
      health: 'warning',
      object: 'Ingress door',
      field: 'spec.rules.0.http.paths.0.backend.service.port',
      fixes: [{ change: 'Ingress door', set: { 'spec.rules.0.http.paths.0.backend.service.port': { number: 80 } } }],
    }),
  );
  await awaitCause(clinic, {
    id: 'ingress-secret',
    health: 'warning',
    object: 'Ingress door',
    field: 'spec.tls.0.secretName',
  });
  await clinic.apply('{apiVersion: v1, kind: Secret, metadata: {name: cert}}');
  await clinic.lab.advance(15_000);
  expect(clinic.keeper.current.map(({ id }) => id)).toEqual(['ingress-certificate']);
});
