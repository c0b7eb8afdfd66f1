import { createCertificateRequest, type KeyPair } from '../../../../control-plane/apiserver/http/index.ts';
import { approvalOf, certificateSigningRequests, signerNames } from '../../../../kubernetes/api/index.ts';
import type { Client } from '../../../../kubernetes/client/index.ts';
import type { Process } from '../../../../linux/kernel/index.ts';
import { loaded } from '../../../../linux/lib/index.ts';
import { toBase64 } from '../credentials/credential-files.ts';
import { kubeletLeaf } from '../credentials/layout.ts';
import { nodeCertificateUser } from '../credentials/node-users.ts';
import { fromBase64 } from '../credentials/read-kubeconfig.ts';
import { KubeadmError, type KubeadmHost, poll } from './host.ts';

const approvalWaitMs = 5 * 60 * 1000;

/**
 * Gets the kubelet's certificate with a CertificateSigningRequest. Upstream, the kubelet does this, from a file with the
 * token. Here the token never reaches the node's disk.
 */
export async function requestKubeletCertificate(host: KubeadmHost, process: Process, client: Client): Promise<KeyPair> {
  const { cluster } = host;
  const leaf = kubeletLeaf(host.node.name);
  const { requestPem, keyPem } = await loaded(process, createCertificateRequest(leaf));
  const requests = client.resource(certificateSigningRequests);
  const { metadata } = await requests.create({
    metadata: { generateName: 'csr-' },
    spec: {
      request: toBase64(requestPem),
      signerName: signerNames.apiServerClientKubelet,
      usages: ['digital signature', 'client auth'],
    },
  });
  await process.print(`[kubelet-start] Waiting for the TLS Bootstrap: certificate signing request ${metadata.name}\n`);
  const certificate = await poll(host, process, approvalWaitMs, async () => {
    const request = await requests.get(metadata);
    if (approvalOf(request).denied) throw new KubeadmError('certificate signing request is denied');
    return request.status?.certificate;
  });
  if (certificate === undefined) throw new KubeadmError('timed out waiting for the condition');
  const pair = { certificatePem: fromBase64(certificate), keyPem };
  // A repair will restore this pair, so it must be one that works.
  const user = await nodeCertificateUser(cluster, pair.certificatePem);
  if (user?.name !== leaf.commonName || !user.groups.includes('system:nodes') || cluster.world.tls.checkIdentity(pair))
    throw new KubeadmError(`the certificate in ${metadata.name} does not fit the request`);
  await process.block(cluster.disks.nodeSecrets.update(async (pairs) => pairs.set(leaf.commonName, pair)));
  return pair;
}
