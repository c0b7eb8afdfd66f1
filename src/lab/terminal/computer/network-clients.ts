/** How a program that connects takes its destination. */
export type ClientKind =
  /** A word such as `node-1` is a host. */
  | 'host'
  /** `node-1:` is a host, and a word without a colon is a file. */
  | 'copy'
  /** It takes addresses and URLs. A word such as `node-1` may be a name of something else. */
  | 'address'
  /** It connects to the server of its kubeconfig, or to `--server`. Other addresses are values for the cluster. */
  | 'kubernetes';

const clients: Readonly<Record<ClientKind, string>> = {
  host: `ssh ssh-copy-id ssh-keyscan sshpass sshuttle autossh plink putty sftp psftp mosh telnet ftp lftp
    ping ping6 fping arping pathping traceroute tracert tracepath mtr nmap nc ncat netcat`,
  copy: 'scp pscp rsync sshfs',
  address: `socat dig nslookup host drill iperf iperf3 showmount ansible ansible-playbook
    curl wget http https xh aria2c grpcurl websocat wscat ab hey wrk siege
    psql pgcli pgbench pg_dump pg_dumpall pg_restore pg_isready mysql mysqladmin mysqldump mariadb mycli
    redis-cli redis-benchmark valkey-cli mongo mongosh mongodump mongorestore sqlcmd cqlsh kcat etcdctl`,
  kubernetes: 'kubectl oc helm k9s stern istioctl linkerd cilium flux argocd velero',
};

/** git's subcommands that connect. */
const gitTransfers: readonly string[] = ['clone', 'fetch', 'pull', 'push', 'ls-remote'];
/** git's options before the subcommand whose value is the next word. */
const gitOptionsWithValue: readonly string[] = ['-C', '-c', '--git-dir', '--work-tree'];

/** Undefined unless it is the job of this command line to connect to a host. `name` has no folder and no `.exe`. */
export function clientKindOf(name: string, args: readonly string[]): ClientKind | undefined {
  if (name === 'git') {
    const verb = args.find((arg, at) => !arg.startsWith('-') && !gitOptionsWithValue.includes(args[at - 1] ?? ''));
    return gitTransfers.includes(verb ?? '') ? 'address' : undefined;
  }
  return (['host', 'copy', 'address', 'kubernetes'] as const).find((kind) => clients[kind].split(/\s+/).includes(name));
}
