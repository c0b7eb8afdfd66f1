import { afterAll } from 'vitest';
import { parse } from 'yaml';
import { startLabInProcess } from '../../../../support/in-process-lab.ts';
import { createHome } from './home.ts';

/** Starts a lab of one node in this process, which ends with the test file. */
export async function startLabServer() {
  const home = createHome();
  const host = await startLabInProcess(home.folder);
  afterAll(() => host.stop());
  const { clusters, users } = parse(host.kubeconfig);
  return { home, host, admin: { cluster: clusters[0].cluster, user: users[0].user } };
}
