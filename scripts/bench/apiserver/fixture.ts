import type { ObjectMeta, Pod } from '../../../src/kubernetes/api/index.ts';
import type { Transport } from '../../../src/kubernetes/client/index.ts';

export const pods = { group: '', version: 'v1', resource: 'pods', namespace: 'default' } as const;

/** A user who gets its rights from RBAC. For system:masters, RBAC would not be used. */
export const controllerUser = {
  name: 'system:serviceaccount:kube-system:statefulset-controller',
  groups: ['system:serviceaccounts', 'system:authenticated'],
} as const;
export const adminUser = { name: 'admin', groups: ['system:masters', 'system:authenticated'] } as const;

/** A pod as people write them: one container, a port, requests and limits, a probe, two environment variables. */
export function podBody(name: string): { readonly metadata: Partial<ObjectMeta>; readonly spec: Partial<Pod['spec']> } {
  return {
    metadata: { name, labels: { app: 'web', tier: 'front' } },
    spec: {
      containers: [
        {
          name: 'web',
          image: 'nginx:1.27',
          ports: [{ containerPort: 80 }],
          env: [
            { name: 'MODE', value: 'production' },
            { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
          ],
          resources: { requests: { cpu: '100m', memory: '64Mi' }, limits: { cpu: '200m', memory: '128Mi' } },
          readinessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 5 },
        },
      ],
    },
  };
}

/** Creates the namespace's service account, which pods need. */
export async function prepareNamespace(admin: Transport): Promise<void> {
  await admin.request({
    ...pods,
    resource: 'serviceaccounts',
    verb: 'create',
    body: { metadata: { name: 'default' } },
  });
}

/** Creates pods name-0, name-1, … in batches of a size that suits the store. */
export async function createPods(admin: Transport, name: string, count: number): Promise<void> {
  for (let start = 0; start < count; start += 1000) {
    await Promise.all(
      Array.from({ length: Math.min(1000, count - start) }, (_, index) =>
        admin.request({ ...pods, verb: 'create', body: podBody(`${name}-${start + index}`) }),
      ),
    );
  }
}

/** The value below which the given share of the values lies. Sorts the values in place. */
export function percentile(values: Float64Array, share: number): number {
  values.sort();
  return values[Math.min(values.length - 1, Math.floor(values.length * share))] ?? 0;
}
