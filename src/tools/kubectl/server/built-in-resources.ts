import { apiVersionOf } from '../../../kubernetes/api/index.ts';
import type { Mapping } from './mapping.ts';

/**
 * Resources that every server since 1.21 has. With them, `get pods` needs one request instead of three. Other resources
 * are looked up on the server. A test compares this table with a server's discovery. Each line has: group (empty for
 * the core group), version, plural, kind, short names. `-` at the end: the resource has no namespaces.
 */
const lines = `
 v1 pods Pod po
 v1 services Service svc
 v1 configmaps ConfigMap cm
 v1 secrets Secret
 v1 events Event ev
 v1 endpoints Endpoints ep
 v1 replicationcontrollers ReplicationController rc
 v1 serviceaccounts ServiceAccount sa
 v1 persistentvolumeclaims PersistentVolumeClaim pvc
 v1 nodes Node no -
 v1 namespaces Namespace ns -
 v1 persistentvolumes PersistentVolume pv -
apps v1 deployments Deployment deploy
apps v1 replicasets ReplicaSet rs
apps v1 statefulsets StatefulSet sts
apps v1 daemonsets DaemonSet ds
batch v1 jobs Job
batch v1 cronjobs CronJob cj
`;

const verbs = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'];

const byName = new Map<string, Mapping>();
for (const line of lines.split('\n').slice(1, -1)) {
  const [group = '', version = '', resource = '', kind = '', ...rest] = line.split(' ');
  const mapping: Mapping = {
    group,
    version,
    resource,
    kind,
    namespaced: !rest.includes('-'),
    singular: kind.toLowerCase(),
    shortNames: rest.filter((word) => word !== '-'),
    categories: [],
    verbs,
    subresources: [],
  };
  for (const name of [resource, mapping.singular, ...mapping.shortNames, `${apiVersionOf(mapping)}/${kind}`])
    byName.set(name, mapping);
}

/** Finds a resource by its plural, singular or short name, or by apiVersion/Kind. */
export const wellKnown = (name: string): Mapping | undefined => byName.get(name);
