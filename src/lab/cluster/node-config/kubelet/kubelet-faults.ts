import { faults } from '../../../../kubernetes/api/index.ts';
import { unlessGone } from '../../../../kubernetes/client/index.ts';
import type { ClusterAccess } from '../types.ts';

/** A stopped kubelet is a Fault, so the graph and kubectl can show and repair what systemctl did, and the reverse. */
export async function createKubeletFault({ labClient }: ClusterAccess, node: string): Promise<void> {
  await labClient.resource(faults).create({
    apiVersion: 'lab.drydock.dev/v1alpha1',
    kind: 'Fault',
    metadata: { generateName: 'component-stopped-' },
    spec: { type: 'ComponentStopped', component: 'kubelet', node },
  });
}

/** Deletes the Faults that stop a node's kubelet. */
export async function deleteKubeletFaults({ labClient }: ClusterAccess, node: string): Promise<void> {
  const client = labClient.resource(faults);
  for (const { metadata, spec } of (await client.list()).items)
    if (spec.component === 'kubelet' && spec.node === node) await unlessGone(client.delete(metadata));
}
