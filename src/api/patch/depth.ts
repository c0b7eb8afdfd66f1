import { newStatusError } from '../meta.ts';
import { depthMax } from '../schema/decode.ts';
import { exceedsDepth } from '../json-object.ts';

/** Throws 400 if a patch or its result nests too deeply for recursive code. */
export function checkPatchDepth(patch: unknown): void {
  if (exceedsDepth(patch, depthMax))
    throw newStatusError(400, 'BadRequest', 'error decoding patch: exceeded max depth');
}
