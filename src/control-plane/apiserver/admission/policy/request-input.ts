import type { KubernetesObject, Namespace, ResourceDefinition } from '../../../../kubernetes/api/index.ts';
import type { Authorize } from '../../../../kubernetes/cel/index.ts';
import type { AuthorizationAttributes, UserInfo } from '../../attributes.ts';
import type { AdmissionCall } from '../../call.ts';
import { newNotFound } from '../../errors.ts';
import { serviceAccountUser } from '../../well-known-users.ts';
import { namespaceOf, newReview, type ReviewedObjects } from '../dynamic/review.ts';
import type { PolicyInput } from './evaluation.ts';
import type { DynamicSources } from '../dynamic/sources.ts';

/** What the expressions of all policies can read of a request. Only the parameters are missing. */
export type RequestInput = Omit<PolicyInput, 'params'>;

/** Prepares a request for expressions. Its objects have the version that a policy names. */
export function requestInput(
  sources: DynamicSources,
  call: AdmissionCall,
  matched: ResourceDefinition,
  objects: ReviewedObjects,
): RequestInput {
  const { request } = newReview('v1', '', call, matched, objects) as {
    readonly request: { readonly object: KubernetesObject | null; readonly oldObject: KubernetesObject | null };
  };
  const { definition, subresource = '', objectName: name } = call;
  return {
    object: request.object,
    oldObject: request.oldObject,
    request,
    namespace: namespaceObject(sources, call),
    authorize: authorizeFor(sources, call.user),
    requestResource: {
      group: definition.group,
      resource: definition.resource,
      subresource,
      namespace: namespaceOf(call),
      name,
    },
  };
}

/** What expressions see of a namespace's metadata. */
const shownMetadata = [
  'name',
  'generateName',
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'labels',
  'annotations',
  'finalizers',
] as const;

/** The namespace that contains the object; a Namespace has none. Throws 404 if it does not exist. */
function namespaceObject(
  { namespaces }: DynamicSources,
  { definition, namespace }: AdmissionCall,
): Namespace | undefined {
  if (namespace === '' || (definition.resource === 'namespaces' && definition.group === '')) return undefined;
  const found = namespaces.objects.get('', namespace)?.object as Namespace | undefined;
  if (found === undefined) throw newNotFound({ group: '', resource: 'namespaces' }, namespace);
  const fields = shownMetadata.map((field) => [field, found.metadata[field]] as const);
  const metadata = Object.fromEntries(fields.filter(([, value]) => value !== undefined));
  return { metadata, spec: found.spec, status: found.status ?? {} } as unknown as Namespace;
}

/** Asks each question only once per request. Kubernetes: plugin/authorizer, cachingAuthorizer. */
function authorizeFor({ authorize }: DynamicSources, user: UserInfo): Authorize {
  const answers = new Map<string, ReturnType<Authorize>>();
  return (question) => {
    const key = JSON.stringify(question);
    let answer = answers.get(key);
    if (answer === undefined) {
      const { serviceAccount, verb, path, group, resource, subresource, namespace, name } = question;
      const who =
        serviceAccount === undefined ? user : serviceAccountUser(serviceAccount.namespace, serviceAccount.name);
      const attributes: AuthorizationAttributes =
        path === undefined ? { verb, group, resource, subresource, namespace, name } : { verb, path };
      const { allowed, reason } = authorize(who, attributes);
      answer = { allowed, reason, error: '' };
      answers.set(key, answer);
    }
    return answer;
  };
}
