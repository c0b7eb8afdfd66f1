import { FlagError } from '../../../../formats/index.ts';
import { words } from '../../../../linux/lib/index.ts';
import { type FlagTable, itemsOf, parseFlags } from '../components/index.ts';
import { StartError } from './start-error.ts';

const withExperimental = (names: string): string =>
  words(names)
    .map((name) => `${name} experimental-${name}`)
    .join(' ');

const urlFlags = `advertise-client-urls initial-advertise-peer-urls listen-client-http-urls listen-client-urls
  listen-metrics-urls listen-peer-urls`;

/** The flags of etcd 3.6. */
const table = {
  bool: `auto-tls client-cert-auth discovery-insecure-skip-tls-verify discovery-insecure-transport enable-grpc-gateway
    enable-log-rotation enable-pprof experimental-compact-hash-check-enabled experimental-enable-lease-checkpoint
    experimental-enable-lease-checkpoint-persist experimental-initial-corrupt-check
    experimental-stop-grpc-service-on-defrag experimental-txn-mode-write-with-shared-buffer force-new-cluster help
    initial-election-tick-advance peer-auto-tls peer-client-cert-auth pre-vote socket-reuse-address socket-reuse-port
    strict-reconfig-check unsafe-no-fsync version
    ${withExperimental('enable-distributed-tracing memory-mlock peer-skip-client-san-verification')}`,
  int: `auth-token-ttl backend-batch-limit bcrypt-cost election-timeout heartbeat-interval max-concurrent-streams
    max-learners max-request-bytes max-snapshots max-txn-ops max-wals quota-backend-bytes self-signed-cert-validity
    snapshot-count ${withExperimental(`bootstrap-defrag-threshold-megabytes compaction-batch-limit
    distributed-tracing-sampling-rate snapshot-catchup-entries`)}`,
  duration: `backend-batch-interval discovery-dial-timeout discovery-keepalive-time discovery-keepalive-timeout
    discovery-request-timeout grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout raft-read-timeout
    raft-write-timeout ${withExperimental(`compact-hash-check-time compaction-sleep-interval corrupt-check-time
    downgrade-check-time warning-apply-duration warning-unary-request-duration watch-progress-notify-interval`)}`,
  text: `${urlFlags} auth-token auto-compaction-mode auto-compaction-retention backend-bbolt-freelist-type cert-file
    cipher-suites client-cert-allowed-hostname client-cert-file client-crl-file client-key-file config-file cors data-dir
    discovery discovery-cacert discovery-cert discovery-endpoints discovery-fallback discovery-key discovery-password
    discovery-proxy discovery-srv discovery-srv-name discovery-token discovery-user feature-gates host-whitelist
    initial-cluster initial-cluster-state initial-cluster-token key-file log-format log-level log-outputs
    log-rotation-config-json logger metrics name peer-cert-allowed-cn peer-cert-allowed-hostname peer-cert-file
    peer-client-cert-file peer-client-key-file peer-crl-file peer-key-file peer-trusted-ca-file tls-max-version
    tls-min-version trusted-ca-file v2-deprecation wal-dir
    ${withExperimental('distributed-tracing-address distributed-tracing-instance-id distributed-tracing-service-name')}`,
} satisfies FlagTable;

/** The flags that the lab's etcd acts on. */
export const effectiveFlags: readonly string[] = words(
  'cert-file data-dir key-file listen-client-urls trusted-ca-file',
);

/** One of the URLs in a flag. */
export interface EtcdUrl {
  readonly text: string;
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
}

/** Parses etcd's arguments. Throws a FlagError in the words of Go's package flag, or a StartError. */
export function parseEtcdFlags(args: readonly string[]): ReadonlyMap<string, string> {
  const { flags, operands } = parseAsGo(args);
  for (const name of words(urlFlags)) urlsOf(flags, name);
  const refusal = (message: string) => new StartError('failed to verify flags', message);
  if (operands.length > 0) throw refusal(`${JSON.stringify(operands[0])} is not a valid flag`);
  for (const { host, text } of [...urlsOf(flags, 'listen-peer-urls'), ...urlsOf(flags, 'listen-client-urls')])
    if (!/^(localhost|(\d{1,3}\.){3}\d{1,3})$/.test(host)) throw refusal(`expected IP in URL for binding (${text})`);
  if (flags.has('listen-client-urls') && !flags.has('advertise-client-urls'))
    throw refusal('--advertise-client-urls is required when --listen-client-urls is set explicitly');
  return flags;
}

/** The URLs in a flag. Throws a FlagError. etcd: types.NewURLs. */
export function urlsOf(flags: ReadonlyMap<string, string>, name: string): readonly EtcdUrl[] {
  return itemsOf(flags.get(name)).map((text) => {
    const invalid = (reason: string) =>
      new FlagError(`invalid value ${JSON.stringify(flags.get(name))} for flag -${name}: ${reason}: ${text}`);
    const [, scheme, host = '', port, path] = /^(https?|unixs?):\/\/([^:/]*)(?::(\d+))?(.*)/s.exec(text.trim()) ?? [];
    if (scheme === undefined) throw invalid('URL scheme must be http, https, unix, or unixs');
    if (port === undefined) throw invalid('URL address does not have the form "host:port"');
    if (path !== '') throw invalid('URL must not contain a path');
    return { text: text.trim(), scheme, host, port: Number(port) };
  });
}

/** Unlike the other components, etcd takes a long flag with one dash too, and has other messages. */
function parseAsGo(args: readonly string[]): ReturnType<typeof parseFlags> {
  try {
    return parseFlags(
      args.map((arg) => arg.replace(/^-(?=[a-z]{2})/, '--')),
      table,
    );
  } catch (error) {
    if (!(error instanceof FlagError) || error.mistake === undefined) throw error;
    const { problem, flag } = error.mistake;
    const value = JSON.stringify(error.mistake.value);
    const subject = words(table.bool).includes(flag) ? `boolean value ${value} for` : `value ${value} for flag`;
    const messages = {
      unknown: `flag provided but not defined: -${flag}`,
      missing: `flag needs an argument: -${flag}`,
      invalid: `invalid ${subject} -${flag}: parse error`,
    };
    throw new FlagError(messages[problem]);
  }
}
