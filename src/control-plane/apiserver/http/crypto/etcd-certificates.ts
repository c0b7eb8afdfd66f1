import type { Disk } from '../../../../platform/index.ts';
import { issueClientCertificate, issueServerCertificate, type KeyPair, type Port } from './certificates.ts';
import { KeyFiles } from './key-files.ts';

/** etcd has its own authority, as with kubeadm. So no certificate of the cluster's authority gets in. */
export type EtcdCertificates = Readonly<Record<'ca' | 'server' | 'admin', KeyPair>>;

/** Reads etcd's certificates in a folder. Makes those anew that are missing, damaged or expire soon, and logs the damaged ones. */
export async function loadOrCreateEtcdCertificates(
  disk: Disk,
  folder: string,
  port: Port,
  log?: (line: string) => void,
): Promise<EtcdCertificates> {
  const { pair, leaf } = await new KeyFiles(disk, folder, port, log).authority(
    'ca',
    'etcd-ca',
    "Copies of etcd's certificates no longer work.",
  );
  return {
    ca: pair,
    server: await leaf('server', (ca) => issueServerCertificate(ca, 'etcd', ['localhost'], ['127.0.0.1'], port)),
    admin: await leaf('admin', (ca) => issueClientCertificate(ca, 'admin', ['system:masters'], port)),
  };
}
