import type { KubernetesObject, ResourceRef } from '../../../kubernetes/api/index.ts';
import { byLesson } from '../../lessons/index.ts';
import type { ServedResource } from '../connection/discovery.ts';
import type { ClusterSession } from '../connection/session.ts';

/** The manager that owns fields which were applied from the editor. */
const fieldManager = 'drydock';

/** The command of each change that a lesson's clean-up makes. */
export const lessonCleanUp = `${byLesson}clean up`;

/** An object with the place in the API where it belongs. */
export interface Target {
  readonly resource: ResourceRef<KubernetesObject>;
  readonly namespace: string | undefined;
  readonly body: KubernetesObject;
}

/** The place of an object whose kind the server has. An object without a namespace gets the one of the credentials. */
export function targetIn(
  session: ClusterSession,
  resource: ServedResource,
  body: KubernetesObject,
  fileNamespace?: string,
): Target {
  return {
    resource,
    namespace: resource.namespaced
      ? (body.metadata?.namespace ?? fileNamespace ?? session.credentials.namespace)
      : undefined,
    body,
  };
}

/**
 * Sends a manifest with server-side apply and strict field validation. Creates an object that has only a generateName.
 * command: what it would be in a terminal, for the cluster's time line.
 */
export function sendManifest(
  { transport }: Pick<ClusterSession, 'transport'>,
  { resource, namespace, body }: Target,
  options: { readonly force?: boolean; readonly dryRun?: 'All' },
  command?: string,
): Promise<KubernetesObject> {
  const place = {
    group: resource.group,
    version: resource.version,
    resource: resource.resource,
    ...(namespace === undefined ? {} : { namespace }),
    ...(command === undefined ? {} : { command }),
  };
  const query = { fieldManager, fieldValidation: 'Strict' as const, ...options };
  const { name } = body.metadata;
  if (name === undefined) {
    const { force: _, ...forCreate } = query;
    return transport.request({ verb: 'create', ...place, body, query: forCreate }) as Promise<KubernetesObject>;
  }
  return transport.request({
    verb: 'patch',
    ...place,
    name,
    patchType: 'application/apply-patch+yaml',
    body,
    query,
  }) as Promise<KubernetesObject>;
}
