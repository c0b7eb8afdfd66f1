import { defineResource, statusSubresource } from '../core/define.ts';
import type { NameRule } from '../core/object-meta.ts';
import type { KubernetesObject } from '../meta.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { addSchema, schemaFromOpenApi } from '../schema/index.ts';
import { nodeCountMax, nodeNumber } from './node-names.ts';
import { labStrategy } from './strategy.ts';

/** A simulated machine that was added to the cluster. Its kubelet registers the Node with the same name. */
export interface Machine extends KubernetesObject {
  readonly status?: { readonly phase: 'Running' | 'Failed'; readonly message?: string };
}

const nameIsNode: NameRule = (name) =>
  nodeNumber(name) === undefined ? [`must be the name of a node, from node-1 to node-${nodeCountMax}`] : [];

const phaseText = 'Running once its kubelet has been started. Failed if the cluster has no addresses for it.';

const schema = addSchema(
  schemaFromOpenApi(
    'dev.drydock.lab.v1alpha1.Machine',
    { group: 'lab.drydock.dev', version: 'v1alpha1', kind: 'Machine' },
    {
      description:
        'Machine adds a simulated machine to the cluster. Its kubelet registers a Node with the same name, for example node-4. Deleting the Machine removes the Node, and its pods are replaced elsewhere.',
      type: 'object',
      properties: {
        status: {
          description: 'The state of the machine. The lab writes it.',
          type: 'object',
          properties: {
            phase: { type: 'string', description: phaseText },
            message: { type: 'string', description: 'Why it has failed.' },
          },
        },
      },
    },
  ),
);

/** Machines that were added to those with which the cluster starts. */
export const machines = defineResource<Machine>({
  group: 'lab.drydock.dev',
  version: 'v1alpha1',
  resource: 'machines',
  kind: 'Machine',
  namespaced: false,
  schema: schema.name,
  subresources: [statusSubresource('Machine')],
  columns: [nameColumn, column('Phase', 'string', phaseText, ({ status }) => status?.phase ?? 'Pending'), ageColumn],
  strategy: labStrategy<Machine>({ name: nameIsNode, validateSpec: () => [], canChange: true }),
});
