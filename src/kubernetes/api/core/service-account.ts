import { defineResource } from '../define-resource.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, nameColumn } from '../printers/columns.ts';
import type { ServiceAccount } from '../types.ts';
import { mapShared, withFields } from '../with-fields.ts';

const enforceMountableSecrets = 'kubernetes.io/enforce-mountable-secrets';

/** Kubernetes: pkg/registry/core/serviceaccount. */
export const serviceAccounts = defineResource<ServiceAccount>({
  group: '',
  resource: 'serviceaccounts',
  kind: 'ServiceAccount',
  namespaced: true,
  shortNames: ['sa'],
  subresources: [
    { name: 'token', kind: 'TokenRequest', group: 'authentication.k8s.io', version: 'v1', verbs: ['create'] },
  ],
  columns: [nameColumn, ageColumn],
  strategy: {
    prepareForCreate: withPlainSecrets,
    prepareForUpdate: (next) => withPlainSecrets(next),
    validateCreate: (account) => validateObjectMeta(account.metadata, true, nameIsDnsSubdomain),
    validateUpdate: (next, old) => [
      ...validateObjectMetaUpdate(next.metadata, old.metadata),
      ...validateObjectMeta(next.metadata, true, nameIsDnsSubdomain),
    ],
    warnings(account) {
      if (account.metadata.annotations?.[enforceMountableSecrets] === undefined) return [];
      return [
        `metadata.annotations[${enforceMountableSecrets}]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets`,
      ];
    },
  },
});

/** Removes all fields except the name from references to secrets. Kubernetes: cleanSecretReferences. */
function withPlainSecrets(account: ServiceAccount): ServiceAccount {
  if (!account.secrets) return account;
  const secrets = mapShared(account.secrets, (secret) => {
    const isPlain = Object.keys(secret).every((key) => key === 'name');
    return isPlain ? secret : { ...(secret.name === undefined ? {} : { name: secret.name }) };
  });
  return withFields(account, { secrets });
}
