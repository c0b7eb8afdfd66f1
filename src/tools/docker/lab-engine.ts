import { decodeBase64, decodeText, messageOf, serverText, type Translate } from '../../base/index.ts';
import {
  connectToLab,
  clusterServer,
  isLabCluster,
  isLabServer,
  LabUnreachable,
  loadKubeconfig,
  type Machine,
  noLabError,
  type ServerAddress,
} from '../shared/index.ts';
import { readJsonAnswer } from './engine-client.ts';

/** The lab's API server, and the folder that takes the place of ~/.docker. */
export interface LabAccess {
  readonly apiServer: ServerAddress;
  readonly configFolder: string;
}

const notRunning = (error: unknown, t: Translate) =>
  new Error(
    error instanceof LabUnreachable
      ? t('Cannot connect to the Docker daemon of Drydock. {0}', error.message)
      : t('Cannot connect to the Docker daemon of Drydock ({0}). Is the cluster running?', messageOf(error)),
  );

/** Reads the lab's own cluster and user from KUBECONFIG. The current context does not count: lessons change it. */
export async function findLabAccess(machine: Machine & { readonly labAccess?: LabAccess }): Promise<LabAccess> {
  if (machine.labAccess !== undefined) return machine.labAccess; // a step of a workflow has no kubeconfig
  if (machine.isContainer === true)
    throw new Error(serverText("a container can't reach the lab's registry. Use a chart in a folder or a .tgz file"));
  const pem = (base64 = '') => decodeText(decodeBase64(base64) ?? new Uint8Array());
  const loaded = await loadKubeconfig(machine, '');
  for (const { path, config } of loaded.files) {
    const cluster = config?.clusters.find(({ name, cluster }) => isLabCluster(name, cluster.server ?? ''))?.cluster;
    const user = config?.users.find(({ name }) => name === 'kubernetes-admin')?.user;
    if (cluster?.server === undefined || user === undefined) continue;
    if (machine.guard && !isLabServer(clusterServer(cluster), machine.guard.authorities)) continue;
    return {
      apiServer: {
        url: cluster.server,
        certificateAuthority: pem(cluster['certificate-authority-data']),
        clientCertificate: pem(user['client-certificate-data']),
        clientKey: pem(user['client-key-data']),
      },
      configFolder: `${machine.files.resolve(path)}.docker`,
    };
  }
  throw notRunning(noLabError(loaded, machine.errors.t), machine.errors.t);
}

/** Asks the API server where the engine listens. The engine accepts the same certificates. */
export async function findEngine(machine: Machine): Promise<ServerAddress> {
  const { apiServer } = await findLabAccess(machine);
  const client = connectToLab(machine, apiServer);
  try {
    const path = '/apis/lab.drydock.dev/v1alpha1/dockerengines/local';
    const { status, message } = await readJsonAnswer<{ status?: { host?: string }; message?: string }>(
      await client.send({ method: 'GET', path, headers: { accept: 'application/json' } }),
    );
    if (!status?.host?.startsWith('tcp://127.0.0.1:')) throw new Error(message ?? 'it has no address');
    return { ...apiServer, url: status.host.replace('tcp:', 'https:') };
  } catch (error) {
    throw notRunning(error, machine.errors.t);
  } finally {
    client.dispose();
  }
}
