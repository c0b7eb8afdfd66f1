import { exceedsDepth, isJsonObject, type JsonObject } from '../json-object.ts';
import { newStatusError, StatusError } from '../meta.ts';
import { depthMax } from '../schema/decode.ts';

/** Throws 400 if a patch or its result nests too deeply for recursive code. */
export function checkPatchDepth(patch: unknown): void {
  if (exceedsDepth(patch, depthMax)) badRequest('error decoding patch: exceeded max depth');
}

/** Throws 400 if a merge patch is not an object, or nests too deeply. */
export function checkMergePatch(patch: unknown): asserts patch is JsonObject {
  if (!isJsonObject(patch)) undecodable(patch, 'map[string]interface {}');
  checkPatchDepth(patch);
}

/** Throws 400 for a patch of the wrong JSON type. */
export function undecodable(patch: unknown, goType: string): never {
  const kind = Array.isArray(patch) ? 'array' : typeof patch;
  badRequest(`error decoding patch: json: cannot unmarshal ${kind} into Go value of type ${goType}`);
}

/** Throws 400. */
export function badRequest(message: string): never {
  throw newStatusError(400, 'BadRequest', message);
}

/** Throws 422 for a patch that does not fit the object. As upstream, the message has no details. */
export function unprocessable(): never {
  const message = 'the server rejected our request due to an error in our request';
  throw new StatusError({ status: 'Failure', code: 422, reason: 'Invalid', details: {}, message });
}
