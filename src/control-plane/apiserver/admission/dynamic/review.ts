import { apiVersionOf, type KubernetesObject, type ResourceDefinition } from '../../../../kubernetes/api/index.ts';
import type { AdmissionCall, AdmissionOperation } from '../../call.ts';
import { type GroupVersionKind, kindOf } from './kinds.ts';

/** The objects that a webhook or policy sees. They have the version that its rule names, if they can be converted. */
export interface ReviewedObjects {
  readonly object: KubernetesObject | undefined;
  readonly old: KubernetesObject | undefined;
}

/** The objects of the admission chain. A DELETE has only the old one. */
export function reviewedObjects(
  { operation }: AdmissionCall,
  object: KubernetesObject | undefined,
  old: KubernetesObject | undefined,
): ReviewedObjects {
  return { object: operation === 'DELETE' ? undefined : object, old };
}

/** The review that is sent. v1beta1 has the same fields. Kubernetes: webhook/request, CreateV1AdmissionReview. */
export function newReview(
  version: 'v1' | 'v1beta1',
  uid: string,
  call: AdmissionCall,
  rule: ResourceDefinition,
  objects: ReviewedObjects,
): object {
  const { definition, subresource, operation, user, dryRun } = call;
  const name = nameOf(call);
  const namespace = namespaceOf(call);
  const kind = kindOf(rule, subresource);
  const subresources = subresource === undefined ? {} : { subResource: subresource };
  return {
    kind: 'AdmissionReview',
    apiVersion: `admission.k8s.io/${version}`,
    request: {
      uid,
      kind,
      resource: resourceOf(rule),
      ...subresources,
      requestKind: kindOf(definition, subresource),
      requestResource: resourceOf(definition),
      ...(subresource === undefined ? {} : { requestSubResource: subresource }),
      ...(name === '' ? {} : { name }),
      ...(namespace === '' ? {} : { namespace }),
      operation,
      userInfo: {
        ...(user.name === '' ? {} : { username: user.name }),
        ...(user.uid === undefined || user.uid === '' ? {} : { uid: user.uid }),
        ...(user.groups.length === 0 ? {} : { groups: user.groups }),
        ...(user.extra === undefined || Object.keys(user.extra).length === 0 ? {} : { extra: user.extra }),
      },
      object: typed(objects.object, kind),
      oldObject: typed(objects.old, kind),
      dryRun,
      options: optionsOf(call),
    },
  };
}

/** Adds the kind, which may be missing in the body of a subresource. */
function typed(
  object: KubernetesObject | undefined,
  { group, version, kind }: GroupVersionKind,
): KubernetesObject | null {
  if (object === undefined) return null;
  return object.kind === kind ? object : { ...object, kind, apiVersion: apiVersionOf({ group, version }) };
}

/** The namespace that contains the object. For a Namespace, it is its own name. Kubernetes: RequestInfoFactory. */
export function namespaceOf({ definition, namespace, objectName: name }: AdmissionCall): string {
  return definition.resource === 'namespaces' && definition.group === '' ? name : namespace;
}

/** A request that deletes many objects has no name. */
function nameOf({ verb, objectName }: AdmissionCall): string {
  return verb === 'deletecollection' ? '' : objectName;
}

function resourceOf({ group, version, resource }: ResourceDefinition) {
  return { group, version, resource };
}

const optionsKinds: Readonly<Record<AdmissionOperation, string | undefined>> = {
  CREATE: 'CreateOptions',
  UPDATE: 'UpdateOptions',
  DELETE: 'DeleteOptions',
  CONNECT: undefined,
};

/** The options of the request. A patch has those of the update or creation that it causes. */
function optionsOf({ operation, body, query, dryRun }: AdmissionCall): object | null {
  const kind = optionsKinds[operation];
  if (kind === undefined) return null;
  const typeMeta = { kind, apiVersion: 'meta.k8s.io/v1' };
  const dry = dryRun ? { dryRun: ['All'] } : {};
  if (operation === 'DELETE') return { ...(body as object | undefined), ...typeMeta, ...dry };
  const { fieldManager, fieldManagerImplied, fieldValidation } = query;
  return {
    ...typeMeta,
    ...dry,
    ...(fieldManager === undefined || fieldManagerImplied ? {} : { fieldManager }),
    ...(fieldValidation === undefined ? {} : { fieldValidation }),
  };
}
