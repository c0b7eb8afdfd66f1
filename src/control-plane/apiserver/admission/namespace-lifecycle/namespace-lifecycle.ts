import type { Namespace } from '../../../../kubernetes/api/index.ts';
import type { AdmissionCall } from '../../call.ts';
import { newNotFound } from '../../errors.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { forbid, forbidEarly } from '../forbidden.ts';

/** Namespaces that can't be deleted. */
const immortal: ReadonlySet<string> = new Set(['default', 'kube-system', 'kube-public']);
const namespacesResource = { group: '', resource: 'namespaces' } as const;

/** Refuses new objects in a missing or ending namespace. Kubernetes: admission/plugin/namespace/lifecycle. */
export function namespaceLifecycle(namespaces: ResourceCache): AdmissionPlugin {
  return {
    name: 'NamespaceLifecycle',
    handles: (definition, operation) => {
      if (definition.kind === 'Namespace' && definition.group === '') return operation === 'DELETE';
      // Access reviews ask about a namespace; they are not stored in it.
      return (
        (operation === 'CREATE' || operation === 'UPDATE') &&
        definition.namespaced &&
        definition.resource !== 'localsubjectaccessreviews'
      );
    },
    admit(call, object) {
      if (call.operation !== 'DELETE') checkNamespace(call, namespaces);
      return object;
    },
    validate(call) {
      if (call.operation === 'DELETE' && immortal.has(call.objectName))
        throw forbid(call, 'this namespace may not be deleted');
    },
  };
}

function checkNamespace(call: AdmissionCall, namespaces: ResourceCache): void {
  const { namespace } = call;
  const object = namespaces.objects.get('', namespace)?.object;
  if (object === undefined) throw newNotFound(namespacesResource, namespace);
  if (call.operation !== 'CREATE' || (object as Namespace).status?.phase !== 'Terminating') return;
  throw forbidEarly(call, `unable to create new content in namespace ${namespace} because it is being terminated`, {
    reason: 'NamespaceTerminating',
    message: `namespace ${namespace} is being terminated`,
    field: 'metadata.namespace',
  });
}
