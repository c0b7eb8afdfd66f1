import type { Disk } from '../../../../platform/index.ts';
import {
  createAuthority,
  issueClientCertificate,
  issueServerCertificate,
  type KeyPair,
  type Port,
  readAll,
  writeAll,
} from './certificates.ts';

/** etcd has its own authority, as with kubeadm. So no certificate of the cluster's authority gets in. */
export type EtcdCertificates = Readonly<Record<'ca' | 'server' | 'admin' | 'guest', KeyPair>>;

const files = Object.fromEntries(
  (['ca', 'server', 'admin', 'guest'] as const).flatMap((name) => [
    [`${name}.crt`, (all: EtcdCertificates) => all[name].certificatePem],
    [`${name}.key`, (all: EtcdCertificates) => all[name].keyPem],
  ]),
);

/** Reads etcd's certificates in a folder. If one is missing, broken or expires soon, makes all of them new. */
export async function loadOrCreateEtcdCertificates(disk: Disk, folder: string, port: Port): Promise<EtcdCertificates> {
  const text = await readAll(disk, folder, files, port.clock);
  if (text !== undefined) {
    const pair = (name: string) => ({ certificatePem: text(`${name}.crt`), keyPem: text(`${name}.key`) });
    return { ca: pair('ca'), server: pair('server'), admin: pair('admin'), guest: pair('guest') };
  }
  const ca = await createAuthority('etcd-ca', port);
  const created = {
    ca,
    server: await issueServerCertificate(ca, 'etcd', ['localhost'], ['127.0.0.1'], port),
    admin: await issueClientCertificate(ca, 'admin', ['system:masters'], port),
    guest: await issueClientCertificate(ca, 'guest', [], port),
  };
  await disk.remove(`${folder}/ca.crt`); // it is written last, so that a crash in between is noticed
  await writeAll(disk, folder, files, created);
  return created;
}
