import { fieldErrorBody } from '../field-error.ts';
import type { JsonObject } from '../json-object.ts';
import type { KubernetesObject } from '../meta.ts';
import { undecodableError } from '../schema/decode-body.ts';
import { DecodeError, depthMax } from '../schema/decode.ts';
import { coerceEmbedded, decodeMetadata } from './structural/embedded.ts';
import { prune, pruneNulls } from './structural/prune.ts';
import type { JsonSchemaProps } from './types.ts';

export interface DecodedCustomResource {
  readonly object: KubernetesObject;
  readonly unknownFields: readonly string[];
}

/**
 * Prepares a custom resource's object for the store: decodes its metadata, and removes unknown fields and nulls that
 * the schema does not allow. Throws 400 if the metadata is invalid. Kubernetes: customresource_handler.go,
 * unstructuredSchemaCoercer.
 */
export function decodeCustomResource(
  body: JsonObject,
  kind: string,
  version: string,
  schema: JsonSchemaProps | undefined,
  preserves: boolean,
): DecodedCustomResource {
  const refuse = (why: string): Error => undecodableError(kind, version, why);
  if (isTooDeep(body, depthMax)) throw refuse('exceeded max depth');
  const { metadata = {}, ...rest } = body;
  try {
    const meta = decodeMetadata(metadata, 'metadata');
    const pruned = preserves ? { value: rest, unknownFields: [] } : prune(rest, schema, true);
    const withoutNulls = preserves ? pruned.value : pruneNulls(pruned.value, schema);
    const coerced =
      schema === undefined ? { value: withoutNulls, unknownFields: [] } : coerceEmbedded(withoutNulls, schema, false);
    if ('type' in coerced) throw refuse(`${coerced.field}: ${fieldErrorBody(coerced)}`);
    const object = { ...(coerced.value as JsonObject), metadata: meta.metadata } as unknown as KubernetesObject;
    return { object, unknownFields: [...meta.unknownFields, ...pruned.unknownFields, ...coerced.unknownFields] };
  } catch (error) {
    if (error instanceof DecodeError) throw refuse(error.message);
    throw error;
  }
}

function isTooDeep(value: unknown, depthLeft: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (depthLeft === 0) return true;
  for (const item of Array.isArray(value) ? (value as readonly unknown[]) : Object.values(value))
    if (isTooDeep(item, depthLeft - 1)) return true;
  return false;
}
