import { encodeBase64, encodeText } from '../../../base/index.ts';
import { unmarked } from '../errors.ts';
import type { ClusterEntry, ExecEntry, Machine, ServerAddress } from '../../shared/index.ts';

/** The credentials that a program prints. */
export interface ExecCredentials {
  readonly token?: string;
  readonly clientCertificateData?: string;
  readonly clientKeyData?: string;
  readonly expirationTimestamp?: string;
}

/**
 * Runs the program that the kubeconfig names for credentials, as EKS, AKS and GKE do. Kubernetes:
 * client-go/plugin/pkg/client/auth/exec.
 */
export async function execCredentials(
  machine: Machine,
  exec: ExecEntry,
  server: ServerAddress,
  cluster: ClusterEntry,
): Promise<ExecCredentials> {
  const apiVersion = exec.apiVersion ?? 'client.authentication.k8s.io/v1';
  const interactive = exec.interactiveMode !== 'Never' && machine.input.isTerminal;
  if (exec.interactiveMode === 'Always' && !interactive)
    throw failure('exec plugin cannot support interactive mode: standard input is not a terminal');
  const info = {
    kind: 'ExecCredential',
    apiVersion,
    spec: { ...(exec.provideClusterInfo === true ? { cluster: clusterInfo(server, cluster) } : {}), interactive },
  };
  const end = await machine
    .run({
      command: exec.command,
      args: exec.args ?? [],
      capture: true,
      showErrors: true, // it may be waiting for a login at an address that it has just named
      ...(interactive ? {} : { input: '' }), // standard input may be a manifest
      environment: {
        ...Object.fromEntries((exec.env ?? []).map(({ name, value }) => [name, value])),
        KUBERNETES_EXEC_INFO: JSON.stringify(info),
      },
    })
    .catch(() => {
      const hint = exec.installHint === undefined ? '' : `\n\n${exec.installHint}`;
      throw failure(`exec: executable ${exec.command} not found${hint}`);
    });
  if (end.errors !== '') await machine.errors.write(end.errors);
  if (end.exitCode !== 0) throw failure(`exec: executable ${exec.command} failed with exit code ${end.exitCode}`);
  try {
    const { status } = JSON.parse(end.output) as { readonly status?: ExecCredentials };
    if (status?.token !== undefined || status?.clientCertificateData !== undefined) return status;
  } catch {
    // the error is thrown below
  }
  throw failure(`exec plugin didn't return a token or cert/key pair`);
}

/** What a plugin is told about the cluster. Fields that are undefined are left out. Kubernetes: ConfigToExecCluster. */
function clusterInfo(server: ServerAddress, cluster: ClusterEntry): object {
  const extensions = (cluster.extensions ?? []) as readonly { readonly name?: string; readonly extension?: unknown }[];
  const { certificateAuthority: authority } = server;
  return {
    server: server.url,
    'tls-server-name': server.serverName,
    'insecure-skip-tls-verify': server.insecure || undefined,
    'certificate-authority-data': authority && encodeBase64(encodeText(authority)),
    'proxy-url': server.proxyUrl || undefined,
    'disable-compression': cluster['disable-compression'] || undefined,
    config: extensions.find(({ name }) => name === 'client.authentication.k8s.io/exec')?.extension ?? null,
  };
}

const failure = (problem: string) => unmarked(`Unable to connect to the server: getting credentials: ${problem}`);
