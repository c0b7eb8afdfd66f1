import { expect, it } from 'vitest';
import type { KubernetesObject } from '../../src/kubernetes/api/index.ts';
import { outsideAddresses } from '../../src/why/index.ts';

it.each([
  [8080, 30_001, 'localhost:8080'],
  [6000, 30_001, 'localhost:30001'],
  [6000, undefined, 'localhost:6000'],
])('prefers a port that browsers open: %s with the node port %s', (port, nodePort, address) => {
  const service = {
    spec: { type: 'LoadBalancer', ports: [{ port, nodePort }] },
    status: { loadBalancer: { ingress: [{ ports: [{ port, protocol: 'TCP' }] }] } },
  };
  expect(outsideAddresses(service as unknown as KubernetesObject, 'Service')).toEqual([address]);
});
