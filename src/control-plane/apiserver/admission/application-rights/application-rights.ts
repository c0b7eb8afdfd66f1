import { applications, isResourcesFinalizer, type KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { jsonEqual, serverText } from '../../../../base/index.ts';
import type { Authorize, UserInfo } from '../../attributes.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { forbid } from '../forbidden.ts';

/**
 * The controller of Applications may do everything, and does what an Application says. So only users who may do
 * everything themselves can write one. Others may change its labels and annotations, and delete it, if RBAC allows.
 */
export function applicationRights(authorize: Authorize): AdmissionPlugin {
  return {
    name: 'ApplicationRights',
    handles: ({ group, resource }, operation) =>
      group === applications.group && resource === applications.resource && operation !== 'DELETE',
    validate(call, object, old) {
      if (object !== undefined && old !== undefined && givesNoOrder(object, old)) return;
      if (mayWriteApplications(authorize, call.user)) return;
      throw forbid(
        call,
        serverText(
          'an Application is synced with the rights of cluster-admin, so in this lab only users who may get, patch and delete all objects may write one',
        ),
      );
    },
  };
}

/**
 * True for whoever may get, patch and delete every object of the cluster, as Argo CD's server may. Such a user can take over
 * any pod and read any Secret, so an Application gives them nothing new.
 */
export function mayWriteApplications(authorize: Authorize, user: UserInfo): boolean {
  return ['get', 'patch', 'delete'].every((verb) => authorize(user, { verb, group: '*', resource: '*' }).allowed);
}

function givesNoOrder(next: KubernetesObject, old: KubernetesObject): boolean {
  const deletesObjects = ({ metadata }: KubernetesObject) => metadata.finalizers?.some(isResourcesFinalizer) === true;
  return (
    jsonEqual({ ...next, metadata: undefined }, { ...old, metadata: undefined }) &&
    (deletesObjects(old) || !deletesObjects(next))
  );
}
