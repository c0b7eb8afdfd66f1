import {
  clusterRoleBindings,
  clusterRoles,
  csiDrivers,
  labDriver,
  labDriverAccount,
  labStorageClass,
  storageClasses,
} from '../../kubernetes/api/index.ts';
import type { Client } from '../../kubernetes/client/index.ts';
import { builtInObject } from './built-in-object.ts';

const rule = (group: string, resources: string, verbs: string) => ({
  apiGroups: [group],
  resources: resources.split(' '),
  verbs: verbs.split(' '),
});

/**
 * Installs the lab's CSI driver, as an administrator installs one in other clusters. A default class that the learner
 * has deleted stays away, unless the CSIDriver is deleted too.
 */
export async function installStorage(client: Client): Promise<void> {
  const { items } = await client.resource(csiDrivers).list({ fieldSelector: `metadata.name=${labDriver}` });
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
  const subjects = [{ kind: 'ServiceAccount', namespace: 'kube-system', name }];
  const objects = [
    builtInObject(clusterRoles, { metadata: { name }, rules }),
    builtInObject(clusterRoleBindings, { metadata: { name }, roleRef, subjects }),
  ];
  if (items.length === 0)
    objects.push(builtInObject(storageClasses, { metadata: { name: labStorageClass, annotations }, ...standard }));
  await Promise.all(objects.map((object) => object.createIfMissing(client)));
  const spec = { attachRequired: true, fsGroupPolicy: 'File' };
  await builtInObject(csiDrivers, { metadata: { name: labDriver }, spec }).createIfMissing(client);
}
