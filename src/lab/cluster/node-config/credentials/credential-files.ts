import { encodeBase64, encodeText } from '../../../../base/index.ts';
import { type KeyPair, publicKeyPem } from '../../../../control-plane/apiserver/http/index.ts';
import { toYaml } from '../../../../formats/index.ts';
import type { NodeFile, NodeIdentity } from '../types.ts';
import {
  authorities,
  authorityBundle,
  type AuthorityName,
  type KeyOwner,
  type KeyPairs,
  withKeyPairs,
} from './key-pairs.ts';
import {
  apiEndpoint,
  caPath,
  kubeconfigs,
  kubeletConfPath,
  kubeletLeaf,
  kubeletPemPath,
  kubeletPkiFolder,
  kubernetesFolder,
  leaves,
  pkiFolder,
} from './layout.ts';

/** A node's certificates, keys and kubeconfigs. They are the same at each call, until a certificate is renewed. */
export function credentialFiles(cluster: KeyOwner, node: NodeIdentity): Promise<NodeFile[]> {
  return withKeyPairs(cluster, async (pairs) => {
    const bundle = await authorityBundle(cluster, pairs);
    const kubelet = kubeletLeaf(node.name);
    return [
      ...kubeletCredentialFiles(node.name, bundle, await pairs.leaf(kubelet.commonName, 'ca', kubelet)),
      ...(await kubeletServingFiles(pairs, node.name)),
      ...(node.isControlPlane ? await controlPlaneFiles(cluster, pairs, bundle) : []),
    ];
  });
}

/** The credentials that every node of the cluster has. */
export function kubeletCredentialFiles(node: string, bundle: string, pair: KeyPair): NodeFile[] {
  const user = { 'client-certificate': kubeletPemPath, 'client-key': kubeletPemPath };
  return [
    publicFile(caPath, bundle),
    privateFile(kubeletPemPath, pair.certificatePem + pair.keyPem),
    privateFile(kubeletConfPath, nodeKubeconfig(bundle, kubeletLeaf(node).commonName, user)),
  ];
}

/** Nothing reads these, because the lab's API server calls a kubelet without TLS. */
export async function kubeletServingFiles(pairs: KeyPairs, node: string): Promise<NodeFile[]> {
  const { certificatePem, keyPem } = await pairs.selfSigned(node);
  return [
    publicFile(`${kubeletPkiFolder}/kubelet.crt`, certificatePem),
    privateFile(`${kubeletPkiFolder}/kubelet.key`, keyPem),
  ];
}

async function controlPlaneFiles(cluster: KeyOwner, pairs: KeyPairs, bundle: string): Promise<NodeFile[]> {
  const files: NodeFile[] = [];
  const addPair = (name: string, { certificatePem, keyPem }: KeyPair) => {
    if (name !== 'ca') files.push(publicFile(`${pkiFolder}/${name}.crt`, certificatePem));
    files.push(privateFile(`${pkiFolder}/${name}.key`, keyPem));
  };
  for (const name of Object.keys(authorities) as AuthorityName[]) addPair(name, await pairs.authority(name));
  for (const [name, signer, spec] of leaves) addPair(name, await pairs.leaf(name, signer, spec));
  // Only the key is used, and it signs nothing: a token would not say who could read the key.
  const { keyPem } = await pairs.leaf('sa', 'front-proxy-ca', { commonName: 'sa', purpose: 'server' });
  files.push(privateFile(`${pkiFolder}/sa.key`, keyPem), privateFile(`${pkiFolder}/sa.pub`, publicKeyPem(keyPem)));
  for (const [name, spec] of kubeconfigs) {
    const pair = await pairs.leaf(name, 'ca', spec);
    const user = { 'client-certificate-data': toBase64(pair.certificatePem), 'client-key-data': toBase64(pair.keyPem) };
    const text = nodeKubeconfig(bundle, spec.commonName, user);
    files.push(privateFile(`${kubernetesFolder}/${name}`, text));
    if (name === 'admin.conf' && !cluster.spec.emptyMachines) files.push(privateFile('/root/.kube/config', text));
  }
  return files;
}

/** A kubeconfig as kubeadm writes it. Without a user, it is that of cluster-info. */
export function nodeKubeconfig(bundle: string, userName = '', user: object | null = null): string {
  const [name, context] = user ? ['kubernetes', `${userName}@kubernetes`] : ['', ''];
  const cluster = { 'certificate-authority-data': toBase64(bundle), server: `https://${apiEndpoint}` };
  return toYaml({
    apiVersion: 'v1',
    clusters: [{ cluster, name }],
    contexts: user && [{ context: { cluster: name, user: userName }, name: context }],
    'current-context': context,
    kind: 'Config',
    users: user && [{ name: userName, user }],
  });
}

/** A string in base64, as in a kubeconfig or a Secret. */
export const toBase64 = (text: string): string => encodeBase64(encodeText(text));
const publicFile = (path: string, text: string): NodeFile => ({ path, text, mode: 0o644 });
const privateFile = (path: string, text: string): NodeFile => ({ path, text, mode: 0o600 });
