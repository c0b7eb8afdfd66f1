/** A kubeconfig. Its fields have the names of the file. Kubernetes: client-go/tools/clientcmd/api/v1. */
export interface Kubeconfig {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly preferences?: Readonly<Record<string, unknown>>;
  readonly clusters: readonly NamedCluster[];
  readonly users: readonly NamedUser[];
  readonly contexts: readonly NamedContext[];
  readonly 'current-context': string;
  readonly extensions?: unknown;
}

export interface NamedCluster {
  readonly name: string;
  readonly cluster: ClusterEntry;
}

export interface ClusterEntry {
  readonly server?: string;
  readonly 'tls-server-name'?: string;
  readonly 'insecure-skip-tls-verify'?: boolean;
  readonly 'certificate-authority'?: string;
  readonly 'certificate-authority-data'?: string;
  readonly 'proxy-url'?: string;
  readonly 'disable-compression'?: boolean;
  readonly extensions?: unknown;
}

export interface NamedUser {
  readonly name: string;
  readonly user: UserEntry;
}

export interface UserEntry {
  readonly 'client-certificate'?: string;
  readonly 'client-certificate-data'?: string;
  readonly 'client-key'?: string;
  readonly 'client-key-data'?: string;
  readonly token?: string;
  readonly tokenFile?: string;
  readonly username?: string;
  readonly password?: string;
  readonly as?: string;
  readonly 'as-uid'?: string;
  readonly 'as-groups'?: readonly string[];
  readonly 'as-user-extra'?: Readonly<Record<string, readonly string[]>>;
  readonly 'auth-provider'?: unknown;
  readonly exec?: ExecEntry;
  readonly extensions?: unknown;
}

/** A program that prints credentials. */
export interface ExecEntry {
  readonly apiVersion?: string;
  readonly command: string;
  readonly args?: readonly string[];
  readonly env?: readonly { readonly name: string; readonly value: string }[];
  readonly interactiveMode?: string;
  readonly provideClusterInfo?: boolean;
  readonly installHint?: string;
}

export interface NamedContext {
  readonly name: string;
  readonly context: ContextEntry;
}

export interface ContextEntry {
  readonly cluster?: string;
  readonly user?: string;
  readonly namespace?: string;
  readonly extensions?: unknown;
}

export const emptyKubeconfig: Kubeconfig = { clusters: [], users: [], contexts: [], 'current-context': '' };
