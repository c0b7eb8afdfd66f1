import {
  type AuthoritySigner,
  createCertificateSigner,
  verifyClientCertificate,
} from '../../../../control-plane/apiserver/http/index.ts';
import { speakingFor, type UserInfo } from '../../../../control-plane/apiserver/index.ts';
import { certificatePort, type KeyOwner, withKeyPairs } from './key-pairs.ts';

/** The untrusted folders that could read a node's files. Whoever uses a key of the nodes acts for all of them. */
export async function readerFolders({ disks }: Pick<KeyOwner, 'disks'>): Promise<readonly string[]> {
  return (await disks.nodeSecrets.read()).readers;
}

/** The user in a client certificate of the nodes' authority, or else undefined. Without nowMs, dates are not checked. */
export async function nodeCertificateUser(
  { disks }: Pick<KeyOwner, 'disks'>,
  certificate: string | Uint8Array,
  nowMs?: number,
): Promise<UserInfo | undefined> {
  const { pairs, readers } = await disks.nodeSecrets.read();
  const user = verifyClientCertificate(certificate, pairs.get('ca')?.certificatePem ?? '', nowMs);
  return user && speakingFor(user, readers);
}

/** Signs requests with the nodes' authority. */
export async function nodeSigner(cluster: KeyOwner): Promise<AuthoritySigner> {
  const authority = await withKeyPairs(cluster, (pairs) => pairs.authority('ca'));
  return createCertificateSigner(authority, certificatePort(cluster.world));
}
