import { unmarked } from '../errors.ts';
import type { ClusterEntry, ExecEntry, Machine } from '../../shared/index.ts';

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
  cluster: ClusterEntry,
): Promise<ExecCredentials> {
  const apiVersion = exec.apiVersion ?? 'client.authentication.k8s.io/v1';
  const interactive = exec.interactiveMode !== 'Never' && machine.input.isTerminal;
  if (exec.interactiveMode === 'Always' && !interactive)
    throw failure('exec plugin cannot support interactive mode: standard input is not a terminal');
  const info = {
    apiVersion,
    kind: 'ExecCredential',
    spec: {
      interactive,
      ...(exec.provideClusterInfo === true
        ? { cluster: { server: cluster.server, 'certificate-authority-data': cluster['certificate-authority-data'] } }
        : {}),
    },
  };
  const end = await machine
    .run({
      command: exec.command,
      args: exec.args ?? [],
      capture: true,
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

const failure = (problem: string) => unmarked(`Unable to connect to the server: getting credentials: ${problem}`);
