import { clusterInfoName } from '../../../../control-plane/controllers/index.ts';
import { clusterRoles, configMaps, hasReason, roleBindings, roles } from '../../../../kubernetes/api/index.ts';
import { unlessGone } from '../../../../kubernetes/client/index.ts';
import { groupBinding } from '../../admin-binding.ts';
import { nodeKubeconfig } from '../credentials/credential-files.ts';
import { authorityBundle, withKeyPairs } from '../credentials/key-pairs.ts';
import { anonymousUser } from '../credentials/load-kubeconfig.ts';
import type { ClusterAccess } from '../types.ts';

/** Tokens in this group may join nodes. */
export const nodeTokenGroup = 'system:bootstrappers:kubeadm:default-node-token';

/**
 * Creates cluster-info and the permissions of bootstrap tokens, which `kubeadm init` would have made. A lab gets them when
 * it first needs them. Kubernetes: kubeadm's phase bootstrap-token.
 */
export async function installBootstrapObjects(cluster: ClusterAccess): Promise<void> {
  const client = cluster.labClient;
  const apiGroup = roles.group;
  const data = {
    kubeconfig: nodeKubeconfig(await withKeyPairs(cluster, (pairs) => authorityBundle(cluster, pairs))),
  };
  // After a restore, it may have another lab's authority.
  const existing = await unlessGone(client.resource(configMaps).patch(clusterInfoName, { data }));
  if (existing !== undefined) return;
  const reader = { namespace: clusterInfoName.namespace, name: 'kubeadm:bootstrap-signer-clusterinfo' };
  const getNodes = 'kubeadm:get-nodes';
  const get = { apiGroups: [''], verbs: ['get'] };
  const nodeClient = 'system:certificates.k8s.io:certificatesigningrequests:nodeclient';
  const creations = [
    client.resource(roles).create({
      metadata: reader,
      rules: [{ ...get, resources: ['configmaps'], resourceNames: [clusterInfoName.name] }],
    }),
    client.resource(roleBindings).create({
      metadata: reader,
      roleRef: { apiGroup, kind: roles.kind, name: reader.name },
      subjects: [{ apiGroup, kind: 'User', name: anonymousUser.name }],
    }),
    client.resource(clusterRoles).create({ metadata: { name: getNodes }, rules: [{ ...get, resources: ['nodes'] }] }),
    groupBinding(getNodes, getNodes, nodeTokenGroup).createIfMissing(client),
    groupBinding('kubeadm:kubelet-bootstrap', 'system:node-bootstrapper', nodeTokenGroup).createIfMissing(client),
    groupBinding('kubeadm:node-autoapprove-bootstrap', nodeClient, nodeTokenGroup).createIfMissing(client),
  ];
  await Promise.all(creations.map((creation) => creation.catch(ignoreExisting)));
  await client.resource(configMaps).create({ metadata: clusterInfoName, data }).catch(ignoreExisting);
}

function ignoreExisting(error: unknown): void {
  if (!hasReason(error, 'AlreadyExists')) throw error;
}
