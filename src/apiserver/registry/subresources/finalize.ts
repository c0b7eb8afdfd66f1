import { type Namespace, prepareNamespaceFinalize, validateNamespaceFinalize } from '../../../api/index.ts';
import { newNotFound } from '../../errors.ts';
import { checkName, objectFromBody } from '../body.ts';
import type { SubresourceHandler } from '../handlers.ts';
import { guaranteedUpdate, type UpdateRules } from '../update.ts';

const finalizeRules: UpdateRules = {
  prepare: (next, old) => prepareNamespaceFinalize(next as Namespace, old as Namespace),
  validate: (next, old) => validateNamespaceFinalize(next as Namespace, old as Namespace),
};

/** PUT namespaces/…/finalize. A deleted namespace goes when it loses its last finalizer. */
export const namespaceFinalize: SubresourceHandler = {
  update(deps, call, name) {
    const body = objectFromBody(call, call.body);
    checkName(name, body);
    const existing = call.endpoint.cache.objects.get('', name);
    if (existing === undefined) throw newNotFound(call.definition, name);
    return guaranteedUpdate(deps, call, name, existing, () => body, finalizeRules);
  },
};
