import { resourceRefs, StatusError } from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';

/** True for the answer of a lab whose static pod kube-apiserver or etcd does not run. It names the command that helps. */
export const isApiOutage = (error: unknown): boolean =>
  error instanceof StatusError && /repair-nodes|then kubeadm init/.test(error.message);

/** True while a lab serves only ssh and its computed resources. Never rejects. */
export const isApiDown = (client: Client): Promise<boolean> =>
  client
    .resource(resourceRefs.Namespace)
    .get({ name: 'default' })
    .then(() => false, isApiOutage);
