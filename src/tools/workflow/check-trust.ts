import { workflowText } from '../../base/index.ts';
import { type Folder, foldersOfGroups } from '../../kubernetes/api/index.ts';
import { readJsonAnswer } from '../docker/index.ts';
import type { Lab } from './container/step-docker.ts';

/** Rejects unless the lab says that the user trusts the folder of this terminal's window. */
export async function checkTrust({ machine, access }: Lab): Promise<void> {
  const client = machine.connect(access.apiServer);
  const headers = { accept: 'application/json', 'content-type': 'application/json' };
  try {
    const body = JSON.stringify({ apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' });
    const path = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
    const { status, message } = await readJsonAnswer<{
      status?: { userInfo?: { groups?: string[] } };
      message?: string;
    }>(await client.send({ method: 'POST', path, headers, body }));
    if (status?.userInfo?.groups === undefined)
      throw new Error(workflowText('The lab does not say who you are: {0}', message));
    for (const name of foldersOfGroups(status.userInfo.groups)) {
      const request = { method: 'GET', path: `/apis/lab.drydock.dev/v1alpha1/folders/${name}`, headers };
      if ((await readJsonAnswer<Partial<Folder>>(await client.send(request))).spec?.trusted !== true)
        throw new Error(
          workflowText(
            'Workflows run only in a folder that you trust. In VS Code, run "Workspaces: Manage Workspace Trust", and try again.',
          ),
        );
    }
  } finally {
    client.dispose();
  }
}
