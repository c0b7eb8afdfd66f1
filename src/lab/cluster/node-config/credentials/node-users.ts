import {
  type AuthoritySigner,
  createCertificateSigner,
  verifyClientCertificate,
} from '../../../../control-plane/apiserver/http/index.ts';
import type { UserInfo } from '../../../../control-plane/apiserver/index.ts';
import { certificatePort, type KeyOwner, withKeyPairs } from './key-pairs.ts';

/** The user in a client certificate of the nodes' authority, or else undefined. Without nowMs, dates are not checked. */
export async function nodeCertificateUser(
  { disks }: Pick<KeyOwner, 'disks'>,
  certificate: string | Uint8Array,
  nowMs?: number,
): Promise<UserInfo | undefined> {
  const { pairs } = await disks.nodeSecrets.read();
  return verifyClientCertificate(certificate, pairs.get('ca')?.certificatePem ?? '', nowMs);
}

/** Signs requests with the nodes' authority. */
export async function nodeSigner(cluster: KeyOwner): Promise<AuthoritySigner> {
  const authority = await withKeyPairs(cluster, (pairs) => pairs.authority('ca'));
  return createCertificateSigner(authority, certificatePort(cluster.world));
}
