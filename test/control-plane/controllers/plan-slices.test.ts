import { describe, expect, it } from 'vitest';
import { portsKey } from '../../../src/control-plane/controllers/endpointslice/desired.ts';
import { planSlices } from '../../../src/control-plane/controllers/endpointslice/plan-slices.ts';
import type { EndpointSlice } from '../../../src/kubernetes/api/index.ts';

describe('the plan for the EndpointSlices of a Service', () => {
  const ports = [{ name: '', port: 80, protocol: 'TCP' as const }];
  const endpoint = { addresses: ['10.244.1.2'], targetRef: { name: 'web' } };
  const groups = new Map([[portsKey(ports), { ports, endpoints: new Map([['web', endpoint]]) }]]);

  it.each([
    ['is empty', [], []],
    ['has other ports', [{ ...ports[0], port: 81 }], [endpoint]],
  ])('reuses a slice that %s, so that it keeps its name', (_, oldPorts, endpoints) => {
    const slice = { metadata: { name: 'web-abcde' }, ports: oldPorts, endpoints } as unknown as EndpointSlice;
    expect(planSlices(groups, [slice], () => false)).toEqual({
      create: [],
      update: [{ slice, ports, endpoints: [endpoint] }],
      remove: [],
    });
  });
});
