import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { PatchType } from '../../../kubernetes/client/index.ts';
import type { Kubectl } from '../kubectl.ts';
import type { DryRun } from '../printers/name.ts';
import { type Mapping, pathOf } from './mapping.ts';

/** How the server treats fields that it does not know. */
export type FieldValidation = 'Strict' | 'Warn' | 'Ignore';

/** The object to change. */
export interface Place {
  readonly mapping: Mapping;
  /** '' if the kind has no namespaces. */
  readonly namespace: string;
  readonly name: string;
}

/** Options of a change. */
export interface ChangeOptions {
  readonly dryRun?: DryRun;
  readonly fieldManager?: string;
  readonly fieldValidation?: FieldValidation;
  readonly subresource?: string;
  /** For server-side apply: takes over fields that other managers own. */
  readonly force?: boolean;
}

/** The path of one object. Throws if the name is empty: a deletion at such a path would delete all objects. */
export function placePath({ mapping, namespace, name }: Place, subresource = ''): string {
  if (name === '') throw new Error('resource name may not be empty');
  return pathOf(mapping, namespace, name, subresource);
}

const queryOf = ({ dryRun, fieldManager, fieldValidation, force }: ChangeOptions) => ({
  dryRun: dryRun === 'server' ? 'All' : undefined,
  fieldManager: fieldManager || undefined,
  fieldValidation,
  force,
});

/** Creates the object. Resolves with the object as the server stored it. Kubernetes: resource.Helper.Create. */
export function createObject(
  { api }: Kubectl,
  { mapping, namespace }: Omit<Place, 'name'>,
  object: KubernetesObject,
  options: ChangeOptions = {},
): Promise<KubernetesObject> {
  return api.request('POST', pathOf(mapping, namespace), {
    query: queryOf(options),
    body: withResourceVersion(object, undefined),
  });
}

/**
 * Replaces the object, even if somebody has changed it meanwhile. An object with a resourceVersion is only replaced if
 * this is still the newest one. Kubernetes: resource.Helper.Replace.
 */
export async function replaceObject(
  { api }: Kubectl,
  place: Place,
  object: KubernetesObject,
  options: ChangeOptions = {},
): Promise<KubernetesObject> {
  const path = placePath(place, options.subresource);
  // If this read fails, the update below fails too, and reports the error.
  const current = object.metadata.resourceVersion ? undefined : await api.get(path).catch(() => undefined);
  return api.request('PUT', path, {
    query: queryOf(options),
    body: current === undefined ? object : withResourceVersion(object, current.metadata.resourceVersion),
  });
}

/** The types of patches, by the names that `patch --type` takes. */
export const patchTypes = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
} as const;

/** Sends a patch. A text is sent as it is, other values as JSON. */
export async function patchObject(
  { api }: Kubectl,
  place: Place,
  type: PatchType,
  patch: unknown,
  options: ChangeOptions = {},
): Promise<KubernetesObject> {
  return api.request('PATCH', placePath(place, options.subresource), {
    query: queryOf(options),
    contentType: type,
    body: patch,
  });
}

/** What happens to the dependents of a deleted object. */
export type Propagation = 'Background' | 'Foreground' | 'Orphan';

/** Deletes the object. Resolves with its UID if the server sends it. gracePeriodSeconds below 0: the object's own. */
export async function deleteObject(
  { api }: Kubectl,
  place: Place,
  gracePeriodSeconds: number,
  propagationPolicy: Propagation,
  dryRun: DryRun = 'none',
): Promise<string | undefined> {
  const answer = await api.request<KubernetesObject & { readonly details?: { readonly uid?: string } }>(
    'DELETE',
    placePath(place),
    {
      body: {
        kind: 'DeleteOptions',
        apiVersion: 'v1',
        ...(gracePeriodSeconds < 0 ? {} : { gracePeriodSeconds }),
        propagationPolicy,
        ...(dryRun === 'server' ? { dryRun: ['All'] } : {}),
      },
    },
  );
  return answer.kind === 'Status' ? answer.details?.uid : answer.metadata.uid;
}

function withResourceVersion(object: KubernetesObject, resourceVersion: string | undefined): KubernetesObject {
  const { resourceVersion: _, ...metadata } = object.metadata;
  return {
    ...object,
    metadata: (resourceVersion === undefined
      ? metadata
      : { ...metadata, resourceVersion }) as KubernetesObject['metadata'],
  };
}
