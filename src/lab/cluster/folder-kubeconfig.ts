import { folderGroup } from '../../kubernetes/api/index.ts';
import {
  issueClientCertificate,
  kubeconfigText,
  loadOrCreateCertificates,
} from '../../control-plane/apiserver/http/index.ts';
import { decodeText } from '../../base/index.ts';
import type { World } from '../../platform/index.ts';
import { refuseNewerData } from './format-version.ts';
import { portFile } from './host-port.ts';

/**
 * A kubeconfig for a folder that is not trusted. It has an administrator's rights, but Node.js programs that are
 * started with it wait until the folder is trusted. The world's disk is the lab's folder. Rejects if no cluster has run
 * there.
 */
export async function folderKubeconfig(world: World, folder: string): Promise<string> {
  await refuseNewerData(world.disk);
  const port = await world.disk.read(portFile);
  if (port === undefined) throw new Error('there is no saved cluster in this folder');
  const { authority } = await loadOrCreateCertificates(world.disk, 'pki', world);
  const groups = ['system:masters', folderGroup(folder)];
  return kubeconfigText({
    server: `https://127.0.0.1:${decodeText(port)}`,
    authorityPem: authority.certificatePem,
    client: await issueClientCertificate(authority, 'kubernetes-admin', groups, world),
  });
}
