import type { StatusCause, StatusError } from '../../../kubernetes/api/index.ts';
import type { AdmissionCall } from '../call.ts';
import { newForbidden } from '../errors.ts';

/** The 403 error of a plugin that only checks. Kubernetes: admission.NewForbidden. */
export function forbid(call: AdmissionCall, why: string, cause?: StatusCause): StatusError {
  return newForbidden(call.definition, call.objectName, why, cause);
}

/**
 * The same for plugins that may change the object. They run before a name is generated, so the message contains
 * generateName instead. Kubernetes: extractResourceName.
 */
export function forbidEarly(call: AdmissionCall, why: string, cause?: StatusCause): StatusError {
  return newForbidden(call.definition, earlyName(call), why, cause);
}

/** The name in the object that was sent, or in the URL. */
function earlyName({ verb, subresource, objectName, body }: AdmissionCall): string {
  if (verb !== 'create' || subresource !== undefined) return objectName;
  const { metadata } = (body ?? {}) as {
    readonly metadata?: { readonly name?: unknown; readonly generateName?: unknown };
  };
  if (typeof metadata?.name === 'string' && metadata.name !== '') return metadata.name;
  return typeof metadata?.generateName === 'string' && metadata.generateName !== '' ? metadata.generateName : 'Unknown';
}
