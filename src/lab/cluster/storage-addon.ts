import {
  clusterRoleBindings,
  clusterRoles,
  csiDrivers,
  hasReason,
  type KubernetesObject,
  labDriver,
  labDriverAccount,
  labStorageClass,
  type ResourceRef,
  storageClasses,
} from '../../kubernetes/api/index.ts';
import type { Client } from '../../kubernetes/client/index.ts';

const rule = (group: string, resources: string, verbs: string) => ({
  apiGroups: [group],
  resources: resources.split(' '),
  verbs: verbs.split(' '),
});

/**
 * Installs the lab's CSI driver, as an administrator installs one in other clusters. It happens once: a default class
 * that the learner has deleted stays away. Deleting the CSIDriver brings everything back at the next start.
 */
export async function installStorage(client: Client): Promise<void> {
  const create = (ref: ResourceRef<KubernetesObject>, metadata: object, rest: object) =>
    client
      .resource(ref)
      .create({ apiVersion: `${ref.group}/${ref.version}`, kind: ref.kind, metadata, ...rest })
      .catch((error: unknown) => {
        if (!hasReason(error, 'AlreadyExists', 'StorageReadError', 'NotFound')) throw error; // see installNetwork
      });
  const { items } = await client.resource(csiDrivers).list({ fieldSelector: `metadata.name=${labDriver}` });
  if (items.length > 0) return;
  const name = labDriverAccount;
  const rules = [
    rule('', 'persistentvolumes', 'create delete patch update'),
    rule('', 'persistentvolumeclaims/status', 'patch'),
    rule('', 'events', 'create patch update'),
    rule('storage.k8s.io', 'csinodes', 'create'),
    rule('storage.k8s.io', 'volumeattachments/status', 'update'),
  ];
  const roleRef = { apiGroup: clusterRoles.group, kind: clusterRoles.kind, name };
  const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
  const standard = { provisioner: labDriver, volumeBindingMode: 'WaitForFirstConsumer', allowVolumeExpansion: true };
  await Promise.all([
    create(clusterRoles, { name }, { rules }),
    create(
      clusterRoleBindings,
      { name },
      { roleRef, subjects: [{ kind: 'ServiceAccount', namespace: 'kube-system', name }] },
    ),
    create(storageClasses, { name: labStorageClass, annotations }, standard),
  ]);
  await create(csiDrivers, { name: labDriver }, { spec: { attachRequired: true, fsGroupPolicy: 'File' } });
}
