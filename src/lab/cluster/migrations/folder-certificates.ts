import { etcdCertificatesFolder, serverText } from '../../../base/index.ts';
import type { Disk } from '../../../platform/index.ts';

const groupPrefix = 'lab.drydock.dev:folder:';
const guest = `${etcdCertificatesFolder}/guest`;

/** Refuses the certificate of a folder's kubeconfig. It is an administrator's, and nothing limits it any more. */
export function folderCertificateRefusal(groups: readonly string[]): string | undefined {
  if (!groups.some((group) => group.startsWith(groupPrefix))) return undefined;
  return serverText(
    "an earlier Drydock made this certificate for an untrusted folder. Use the kubeconfig in the lab's folder",
  );
}

/** True if a release with marks has run since the certificate was removed: each of them makes it again. */
export async function hasGuestCertificate(disk: Disk): Promise<boolean> {
  return (await disk.read(`${guest}.crt`)) !== undefined;
}

/** Removes the certificate with which untrusted folders used etcd. */
export async function removeGuestCertificate(disk: Disk): Promise<void> {
  if (!(await hasGuestCertificate(disk))) return;
  await disk.remove(`${guest}.key`);
  await disk.remove(`${guest}.crt`);
}
