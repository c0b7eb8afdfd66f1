import { hasReason, type Namespace, resourceRefs } from '../../../kubernetes/api/index.ts';
import { withLastApplied } from '../../../tools/kubectl/index.ts';
import type { ApplyCluster } from './apply-cluster.ts';

/** Creates a namespace unless it exists. As after `--save-config`, a later apply of its manifest gets no warning. */
export async function createNamespace({ client }: Pick<ApplyCluster, 'client'>, name: string): Promise<void> {
  const namespace = withLastApplied({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name },
  } as Namespace) as Namespace;
  try {
    await client.resource(resourceRefs.Namespace).create(namespace);
  } catch (error) {
    if (!hasReason(error, 'AlreadyExists')) throw error;
  }
}
