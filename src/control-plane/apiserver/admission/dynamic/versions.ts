import { messageOf } from '../../../../base/index.ts';
import {
  apiVersionOf,
  decodeStrict,
  type KubernetesObject,
  type ResourceDefinition,
  schemaOf,
} from '../../../../kubernetes/api/index.ts';
import type { AdmissionCall } from '../../call.ts';
import { newInternalError } from '../../errors.ts';
import { kindOf } from './kinds.ts';
import type { ReviewedObjects } from './review.ts';
import type { DynamicSources } from './sources.ts';

/** Converts an object of the request to the version that a rule names, or back. */
export async function converted(
  sources: DynamicSources,
  call: AdmissionCall,
  object: KubernetesObject | undefined,
  from: ResourceDefinition,
  to: ResourceDefinition,
): Promise<KubernetesObject | undefined> {
  return object === undefined || from === to || hasOwnKind(call) ? object : sources.convert(object, from, to);
}

/** Returns a function that gives the request's objects in each of these versions. */
export async function inVersions(
  sources: DynamicSources,
  call: AdmissionCall,
  objects: ReviewedObjects,
  versions: readonly ResourceDefinition[],
): Promise<(version: ResourceDefinition) => ReviewedObjects> {
  const found = new Map<ResourceDefinition, ReviewedObjects>();
  for (const version of new Set(versions)) {
    if (version === call.definition) continue;
    found.set(version, {
      object: await converted(sources, call, objects.object, call.definition, version),
      old: await converted(sources, call, objects.old, call.definition, version),
    });
  }
  return (version) => found.get(version) ?? objects;
}

/** Checks the types of a changed object and adds defaults. Throws 500 if a type is wrong. */
export function retyped(
  object: KubernetesObject,
  definition: ResourceDefinition,
  subresource: string | undefined,
): KubernetesObject {
  try {
    return decoded(object, definition, subresource);
  } catch (error) {
    throw newInternalError(messageOf(error));
  }
}

function decoded(
  object: KubernetesObject,
  definition: ResourceDefinition,
  subresource: string | undefined,
): KubernetesObject {
  const { group, version, kind } = kindOf(definition, subresource);
  const isOwn = kind === definition.kind && group === definition.group;
  if (isOwn && definition.custom !== undefined)
    return definition.strategy.defaults(definition.custom.decode(object).object);
  const schema = schemaOf(
    isOwn ? definition.schema : `io.k8s.api.${group === '' ? 'core' : (group.split('.')[0] ?? '')}.${version}.${kind}`,
  );
  const typed = schema === undefined ? object : (decodeStrict(object, schema).value as KubernetesObject);
  const whole = typed.kind === kind ? typed : { ...typed, apiVersion: apiVersionOf({ group, version }), kind };
  return isOwn ? definition.strategy.defaults(whole) : whole;
}

/** True for a subresource such as scale. Its object is the same for all versions of the resource. */
export function hasOwnKind({ definition, subresource }: AdmissionCall): boolean {
  return definition.subresources.some(({ name, kind }) => name === subresource && kind !== definition.kind);
}
