import type { Secret, ServiceAccount } from '../../../kubernetes/api/index.ts';
import { type DescribeContext, read, readList } from './context.ts';
import type { Description } from './description-writer.ts';
import { writeHead } from './metadata.ts';

/** Describes a service account with its secrets and its tokens. Kubernetes: ServiceAccountDescriber. */
export async function describeServiceAccount(
  out: Description,
  account: ServiceAccount,
  context: DescribeContext,
): Promise<void> {
  const { metadata, imagePullSecrets = [], secrets: mountable = [] } = account;
  // If the secrets can't be read, none is reported as missing.
  const secrets = await readList<Secret>(context, read.secrets, { namespace: metadata.namespace }).catch(
    () => undefined,
  );
  const existing = new Set(secrets?.map((secret) => secret.metadata.name));
  const tokens = (secrets ?? []).filter(
    ({ type, metadata: { annotations } }) =>
      type === 'kubernetes.io/service-account-token' &&
      annotations?.['kubernetes.io/service-account.name'] === metadata.name &&
      annotations['kubernetes.io/service-account.uid'] === metadata.uid,
  );
  writeHead(out, account);
  const lists = [
    ['Image pull secrets:', imagePullSecrets.map(({ name = '' }) => name)],
    ['Mountable secrets: ', mountable.map(({ name = '' }) => name)],
    ['Tokens:            ', tokens.map((token) => token.metadata.name)],
  ] as const;
  for (const [title, names] of lists) {
    if (names.length === 0) out.line(0, title, '<none>');
    for (const [index, name] of names.entries()) {
      const isMissing = secrets !== undefined && !existing.has(name);
      out.line(0, index === 0 ? title : ' '.repeat(title.length), isMissing ? `${name} (not found)` : name);
    }
  }
}
