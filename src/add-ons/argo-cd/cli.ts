import { serverText } from '../../base/index.ts';
import { hasReason, secrets } from '../../kubernetes/api/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { defineAddOn } from '../shared/define-add-on.ts';
import { connectInCluster } from '../shared/in-cluster.ts';
import { generatePassword, initialAdminSecretName, readSecretValue } from './secrets.ts';

/** The two commands of `argocd` that an installation needs. */
export const argoCdCli: Program = defineAddOn({
  name: 'argocd',
  flags: { namespace: '', n: '' },
  withoutEffect: /./,
  async start(context) {
    const { process, flags, operands } = context;
    const command = operands.join(' ');
    if (command !== 'admin initial-password' && command !== 'admin redis-initial-password')
      throw new Error(
        serverText(
          "the lab's argocd has only the commands admin initial-password and admin redis-initial-password. Use the web page of argocd-server, or kubectl with the kind Application.",
        ),
      );
    const connection = connectInCluster(context);
    const api = connection.client.resource(secrets);
    const namespace = flags.namespace || flags.n || connection.namespace;

    if (command === 'admin initial-password') {
      const secret = await api.get({ namespace, name: initialAdminSecretName });
      await process.print(`${readSecretValue(secret, 'password')}\n`);
      return 0;
    }
    await api
      .create({ metadata: { namespace, name: 'argocd-redis' }, stringData: { auth: generatePassword(process) } })
      .catch((error: unknown) => hasReason(error, 'AlreadyExists') || Promise.reject(error));
    context.log(`The Secret ${namespace}/argocd-redis exists.`);
    return 0;
  },
});
