import type { AddOnContext } from '../shared/define-add-on.ts';
import { generatePassword, initialAdminSecretName, readSecretValue } from './secrets.ts';
import type { InCluster } from '../shared/in-cluster.ts';
import { makeIdentity } from '../shared/serving.ts';
import { formatTime, hasReason, type Secret, secrets } from '../../kubernetes/api/index.ts';
import { hashPasswordLike, randomSalt } from '../../linux/lib/index.ts';

/** The Secret with the hash of the password, the session key and the certificate. */
export const serverSecretName = 'argocd-secret';

/** A random password needs no slow hash, and bcrypt runs in the thread that the whole lab shares. */
const bcryptPrefix = '$2a$06$';

/** Adds what argocd-secret lacks, and resolves with the result. Argo CD: util/settings, InitializeSettings. */
export async function completeServerSecret(
  { process, log }: AddOnContext,
  { client, namespace }: InCluster,
): Promise<Secret> {
  const api = client.resource(secrets);
  const secret = await api.get({ namespace, name: serverSecretName });
  const lacks = (key: string): boolean => readSecretValue(secret, key) === '';
  const password = generatePassword(process);
  const stringData: Record<string, string> = {};
  if (lacks('admin.password')) {
    stringData['admin.password'] =
      (await hashPasswordLike(process, bcryptPrefix + randomSalt(process, 22), password)) ?? '';
    stringData['admin.passwordMtime'] = formatTime(process.system.nowMs());
  }
  if (lacks('server.secretkey')) stringData['server.secretkey'] = generatePassword(process, 48);
  if (lacks('tls.crt') || lacks('tls.key')) {
    const service = `argocd-server.${namespace}.svc`;
    const identity = await makeIdentity(process, ['localhost', 'argocd-server', service, `${service}.cluster.local`]);
    stringData['tls.crt'] = identity.certificatePem;
    stringData['tls.key'] = identity.keyPem;
  }
  if (Object.keys(stringData).length === 0) return secret;

  // Of several replicas, only the one whose update succeeds publishes its password.
  const updated = await api
    .update({ ...secret, stringData })
    .catch((error: unknown) => (hasReason(error, 'Conflict') ? undefined : Promise.reject(error)));
  if (updated !== undefined && lacks('admin.password')) {
    const initial = { metadata: { namespace, name: initialAdminSecretName }, stringData: { password } };
    await api
      .create(initial)
      .catch((error: unknown) =>
        hasReason(error, 'AlreadyExists') ? api.patch(initial.metadata, initial) : Promise.reject(error),
      );
    log(`The password of the user admin is in the Secret ${initialAdminSecretName}.`);
  }
  return updated ?? api.get(secret.metadata);
}
