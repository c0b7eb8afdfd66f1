import { readFile } from 'node:fs/promises';
import { isJsonObject } from '../../../kubernetes/api/index.ts';
import { decodeTextFile, readYaml } from '../../../formats/index.ts';

/** The server and certificates of a kubeconfig's current context, for a TLS connection. */
export interface ClusterCredentials {
  /** e.g. https://127.0.0.1:6443 */
  readonly server: string;
  /** PEM. */
  readonly certificateAuthority?: string;
  /** PEM. */
  readonly clientCertificate?: string;
  /** PEM. */
  readonly clientKey?: string;
  readonly token?: string;
  /** The namespace of the context. */
  readonly namespace: string;
  readonly context: string;
}

/** The text of a kubeconfig, which the user may have saved anew in an editor. */
export async function readKubeconfigText(file: string): Promise<string> {
  return decodeTextFile(await readFile(file), file);
}

/**
 * Reads the current context of a kubeconfig. Its certificates must be in the file itself, as the cluster host writes
 * them. Throws if the context is incomplete.
 */
export function parseKubeconfig(text: string): ClusterCredentials {
  const config: unknown = readYaml(text);
  const contextName = textOf(config, 'current-context') ?? '';
  const context = named(config, 'contexts', contextName, 'context');
  const cluster = named(config, 'clusters', textOf(context, 'cluster') ?? '', 'cluster');
  const user = named(config, 'users', textOf(context, 'user') ?? '', 'user');
  const server = textOf(cluster, 'server');
  if (server === undefined) throw new Error('the kubeconfig names no server');
  const ca = decoded(cluster, 'certificate-authority-data');
  const certificate = decoded(user, 'client-certificate-data');
  const key = decoded(user, 'client-key-data');
  const token = textOf(user, 'token');
  return {
    server,
    context: contextName,
    namespace: textOf(context, 'namespace') ?? 'default',
    ...(ca !== undefined && { certificateAuthority: ca }),
    ...(certificate !== undefined && { clientCertificate: certificate }),
    ...(key !== undefined && { clientKey: key }),
    ...(token !== undefined && { token }),
  };
}

/**
 * Makes a kubeconfig to put before another one in KUBECONFIG. It has the same contexts, but all in one namespace.
 * It has no credentials. `kubectl config set-context` writes its changes there.
 */
export function inNamespace(text: string, namespace: string): string {
  const config: unknown = readYaml(text);

  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': textOf(config, 'current-context'),
    contexts: listOf(config, 'contexts').map((entry) => ({
      name: textOf(entry, 'name'),
      context: { ...(fieldOf(entry, 'context') as object), namespace },
    })),
  });
}

/** Gives the only cluster, user and context of a kubeconfig another name, so that it can stand beside the lab's. */
export function withName(text: string, name: string): string {
  const config: unknown = readYaml(text);
  const first = (list: string) => ({ ...(listOf(config, list)[0] as object | undefined), name });
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [first('clusters')],
    users: [first('users')],
    contexts: [{ name, context: { cluster: name, user: name } }],
  });
}

function decoded(from: unknown, field: string): string | undefined {
  const text = textOf(from, field);
  return text && Buffer.from(text, 'base64').toString('utf8');
}

function named(config: unknown, list: string, name: string, field: string): unknown {
  const item = listOf(config, list).find((each) => textOf(each, 'name') === name);
  return fieldOf(item, field);
}

const fieldOf = (value: unknown, field: string): unknown => (isJsonObject(value) ? value[field] : undefined);
const listOf = (value: unknown, field: string): readonly unknown[] => {
  const items = fieldOf(value, field);
  return Array.isArray(items) ? items : [];
};
const textOf = (value: unknown, field: string): string | undefined => {
  const text = fieldOf(value, field);
  return typeof text === 'string' ? text : undefined;
};
