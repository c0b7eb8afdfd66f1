import { decodeBase64, encodeBase64, encodeText } from '../../../base/index.ts';
import { type Secret, secrets, type ServiceAccount, serviceAccounts } from '../../../kubernetes/api/index.ts';
import { reconciled, type ReconcileResult, ignoring, unlessGone } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { annotated } from '../shared/patch-options.ts';

const type = 'kubernetes.io/service-account-token';
const nameAnnotation = 'kubernetes.io/service-account.name';
const uidAnnotation = 'kubernetes.io/service-account.uid';
/** Kubernetes: pkg/serviceaccount, LegacyIssuer. */
const issuer = 'kubernetes/serviceaccount';

/** What is needed to make the tokens of Secrets. */
export interface SecretTokens {
  /** Returns a signed JWT with these claims. */
  readonly sign: (claims: Readonly<Record<string, unknown>>) => string;
  readonly rootCertificatePem: string;
}

/** A Secret and the account that it names. It says what to check even if both no longer exist. */
interface SecretKey {
  readonly namespace: string;
  /** If undefined, all Secrets of the account are checked. */
  readonly name?: string;
  readonly account: string;
  readonly accountUid: string;
}

/**
 * Puts a token, the namespace and the authority's certificate into Secrets of type kubernetes.io/service-account-token.
 * Deletes such Secrets when their account is gone. Kubernetes: pkg/controller/serviceaccount, tokens_controller.go.
 */
export function serviceAccountTokens({ sign, rootCertificatePem }: SecretTokens): StartController {
  const authority = rootCertificatePem === '' ? '' : encodeBase64(encodeText(rootCertificatePem));
  return (context) => {
    const { client, informers } = context;
    const loop = new ControlLoop(context);
    const secretInformer = informers.informer(secrets);
    const accountInformer = informers.informer(serviceAccounts);
    const addSecret = (secret: Secret) => {
      if (isTokenSecret(secret)) loop.queue.add(JSON.stringify(keyOf(secret)));
    };
    loop.onChange(secretInformer, addSecret);
    loop.on(accountInformer, {
      onDelete: ({ metadata: { namespace = '', name, uid } }) =>
        loop.queue.add(JSON.stringify({ namespace, account: name, accountUid: uid })),
    });
    return loop.run(reconcile, { concurrency: 1 });

    async function reconcile(text: string): Promise<ReconcileResult> {
      const key = JSON.parse(text) as SecretKey;
      if (key.name === undefined) await deleteSecretsOf(key);
      else await reconcileSecret(key, key.name);
      return reconciled;
    }

    async function reconcileSecret(
      { namespace, account: accountName, accountUid }: SecretKey,
      name: string,
    ): Promise<void> {
      const secret = secretInformer.lister.get(namespace, name);
      const account =
        accountInformer.lister.get(namespace, accountName) ??
        (await unlessGone(client.resource(serviceAccounts).get({ namespace, name: accountName })));
      const isTheirs = account !== undefined && (accountUid === '' || account.metadata.uid === accountUid);
      if (secret === undefined) {
        if (isTheirs) await removeReference(account, name);
      } else if (!isTheirs) {
        await deleteSecret(secret);
      } else {
        await fill(secret, account);
      }
    }

    async function deleteSecretsOf({ namespace, account, accountUid }: SecretKey): Promise<void> {
      const current = accountInformer.lister.get(namespace, account);
      if (current?.metadata.uid === accountUid) return;
      for (const secret of secretInformer.lister.listNamespace(namespace)) {
        const { account: name, accountUid: uid } = keyOf(secret);
        if (secret.type === type && name === account && (uid === '' || uid === accountUid)) await deleteSecret(secret);
      }
    }

    function deleteSecret({ metadata }: Secret): Promise<unknown> {
      const options = { preconditions: { uid: metadata.uid } };
      return ignoring(['NotFound', 'Conflict'], client.resource(secrets).delete(metadata, options));
    }

    async function fill(secret: Secret, account: ServiceAccount): Promise<void> {
      const { metadata, data = {} } = secret;
      const namespace = metadata.namespace ?? '';
      const needsAuthority = authority !== '' && data['ca.crt'] !== authority;
      const needsNamespace = (decodeBase64(data['namespace'] ?? '') ?? []).length === 0;
      const needsToken = (decodeBase64(data['token'] ?? '') ?? []).length === 0;
      if (!needsAuthority && !needsNamespace && !needsToken) return;
      const next: Secret = {
        ...annotated(secret, { [nameAnnotation]: account.metadata.name, [uidAnnotation]: account.metadata.uid }),
        data: {
          ...data,
          ...(needsAuthority ? { 'ca.crt': authority } : {}),
          ...(needsNamespace ? { namespace: encodeBase64(encodeText(namespace)) } : {}),
          ...(needsToken ? { token: encodeBase64(encodeText(sign(claimsOf(account, metadata.name)))) } : {}),
        },
      };
      // If somebody else has written the Secret, their change starts another pass.
      await ignoring(['NotFound', 'Conflict'], client.resource(secrets).update(next));
    }

    async function removeReference(account: ServiceAccount, name: string): Promise<void> {
      const { secrets: references = [] } = account;
      if (!references.some((reference) => reference.name === name)) return;
      const others = references.filter((reference) => reference.name !== name);
      await unlessGone(client.resource(serviceAccounts).update({ ...account, secrets: others }));
    }
  };
}

/** True if the Secret holds the token of a ServiceAccount. */
export function isTokenSecret(secret: Secret): boolean {
  return secret.type === type;
}

function keyOf({ metadata: { namespace = '', name, annotations = {} } }: Secret): SecretKey {
  return {
    namespace,
    name,
    account: annotations[nameAnnotation] ?? '',
    accountUid: annotations[uidAnnotation] ?? '',
  };
}

/** Kubernetes: serviceaccount.LegacyClaims. */
function claimsOf(
  { metadata: { namespace = '', name, uid } }: ServiceAccount,
  secretName: string,
): Readonly<Record<string, unknown>> {
  return {
    iss: issuer,
    'kubernetes.io/serviceaccount/namespace': namespace,
    'kubernetes.io/serviceaccount/secret.name': secretName,
    'kubernetes.io/serviceaccount/service-account.name': name,
    'kubernetes.io/serviceaccount/service-account.uid': uid,
    sub: `system:serviceaccount:${namespace}:${name}`,
  };
}
