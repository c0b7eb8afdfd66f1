import { workflowText } from '../../../base/index.ts';
import { readJsonAnswer } from '../../docker/index.ts';
import { type ClusterAccess, fileEntry } from './job-container.ts';
import type { Lab } from './step-docker.ts';

const [namespace, name] = ['default', 'workflow'];
const folder = '/var/run/secrets/kubernetes.io/serviceaccount';
const apiIp = '10.96.0.1';
/** As long as a job may run. */
const tokenSeconds = 6 * 3600;

/** Tells the user as whom the steps act. */
export const serviceAccountText: string = workflowText(
  'kubectl and helm act as the ServiceAccount {0} of the namespace {1}.',
  name,
  namespace,
);

/** Tells the user how to let the steps into the cluster. */
export const noServiceAccountLines: readonly string[] = [
  workflowText(
    'The job has no access to the cluster. To grant it, create the ServiceAccount {0} with the permissions that it needs:',
    name,
  ),
  `  kubectl -n ${namespace} create serviceaccount ${name}`,
  `  kubectl -n ${namespace} create rolebinding ${name} --clusterrole=edit --serviceaccount=${namespace}:${name}`,
];

/** Gets a token of the jobs' ServiceAccount. Resolves with undefined if the user has not created that account. */
export async function requestClusterAccess({ machine, access }: Lab): Promise<ClusterAccess | undefined> {
  const client = machine.connect(access.apiServer);
  try {
    const spec = { expirationSeconds: tokenSeconds };
    const answer = await client.send({
      method: 'POST',
      path: `/api/v1/namespaces/${namespace}/serviceaccounts/${name}/token`,
      headers: { accept: 'application/json', 'content-type': 'application/json' },
      body: JSON.stringify({ apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec }),
    });
    const { status, message } = await readJsonAnswer<{ status?: { token?: string }; message?: string }>(answer);
    if (answer.status === 404) return undefined;
    const token = status?.token;
    if (token === undefined)
      throw new Error(workflowText('The lab gives no token for the ServiceAccount {0}: {1}', name, message));
    const contents = { token, namespace, 'ca.crt': access.apiServer.certificateAuthority ?? '' };
    return {
      token,
      files: Object.entries(contents).map(([file, text]) => fileEntry(`${folder}/${file}`, text)),
      variables: [`KUBERNETES_SERVICE_HOST=${apiIp}`, 'KUBERNETES_SERVICE_PORT=443'],
      extraHosts: [`kubernetes.default.svc:${apiIp}`],
    };
  } finally {
    client.dispose();
  }
}
