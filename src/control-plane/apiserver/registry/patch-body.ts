import {
  applyJsonPatch,
  applyMergePatch,
  applyStrategicMergePatch,
  type KubernetesObject,
  newStatusError,
  type ObjectSchema,
} from '../../../kubernetes/api/index.ts';
import type { PatchType } from '../../../kubernetes/client/index.ts';

/** Applies a patch. The result shares all unchanged parts. A strategic merge patch needs a schema. */
export function patched(
  current: KubernetesObject,
  schema: ObjectSchema | undefined,
  patchType: PatchType,
  patch: unknown,
): KubernetesObject {
  switch (patchType) {
    case 'application/json-patch+json':
      return applyJsonPatch(current, patch);
    case 'application/merge-patch+json':
      return applyMergePatch(current, patch);
    case 'application/strategic-merge-patch+json':
      if (schema === undefined) throw newUnsupportedPatch();
      return applyStrategicMergePatch(current, patch, schema);
    default:
      throw newUnsupportedPatch();
  }
}

/** The 415 error, with the accepted types. Kubernetes: negotiation.NewUnsupportedMediaTypeError. */
export function newUnsupportedPatch(): Error {
  return newStatusError(
    415,
    'UnsupportedMediaType',
    'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json, application/apply-patch+yaml',
    {},
  );
}
