import path from 'node:path';
import { parseArgs, type ParseArgsConfig } from 'node:util';
import { languageOf, messageOf, systemLocale } from '../../base/index.ts';
import { portMax } from '../../platform/index.ts';
import { defaultDataFolder } from './data-folder.ts';

/** The largest cluster that Kubernetes supports. */
const nodesMax = 5000;
/** Each of them keeps its files in memory. */
const emptyMachinesMax = 20;

/** The options of `drydock up`. */
export interface UpOptions {
  readonly nodes: number;
  /** If true, the machines begin without a cluster. */
  readonly emptyMachines: boolean;
  /** Undefined: as many as the last time. */
  readonly controlPlanes: number | undefined;
  /** Undefined: the state stays in memory. */
  readonly dataFolder: string | undefined;
  /** 0 means any free port. With a data folder, the port of the last start is preferred. */
  readonly port: number;
  readonly kubeconfigFile: string | undefined;
  /** Wait if another process uses the data folder. */
  readonly wait: boolean;
  /** If the data is damaged, start with everything that can be read. */
  readonly salvage: boolean;
  /** A snapshot of etcd, or a data folder that was made from one. */
  readonly restoreFrom: string | undefined;
  /** Whether packages and versions of Node.js may be fetched from the npm registry. */
  readonly downloads: boolean;
  readonly unknownImages: 'error' | 'placeholder';
  /** Whether the default scheduler fills nodes one after another. */
  readonly binPacking: boolean;
  /** Whether PID 1 ignores signals that it does not handle. */
  readonly strictInit: boolean;
  /** If true, no program of a container starts as a process of this machine. */
  readonly untrusted: boolean;
  /** If true, the user trusts what untrusted folders have left in the stored lab or in the snapshot. */
  readonly trust: boolean;
  /** Says which requests to the API server are recorded. Undefined: none. */
  readonly auditPolicyFile: string | undefined;
  /** Undefined: the log is in the data folder. */
  readonly auditLogFile: string | undefined;
  /** A file of static tokens. */
  readonly tokenFile: string | undefined;
  /** A file with an AuthenticationConfiguration. */
  readonly authenticationFile: string | undefined;
  /** A file with an EncryptionConfiguration. */
  readonly encryptionFile: string | undefined;
  /** A real etcd for the cluster's objects. Undefined: the lab has its own. */
  readonly etcd: EtcdFlags | undefined;
  /** Set for the temporary lab of a trial. No flag sets it. */
  readonly isForTrial?: boolean;
}

interface EtcdFlags {
  readonly servers: readonly string[];
  readonly caFile: string | undefined;
  readonly certFile: string | undefined;
  readonly keyFile: string | undefined;
}

/** The user's flags are wrong. The message is one line for the user. */
export class UsageError extends Error {}

export const usage = `Usage:

drydock up [--nodes N] [--data-dir DIR | --memory] [--port PORT] [--kubeconfig FILE]
           [--control-planes 1|3|5] [--wait] [--salvage] [--restore FILE] [--no-downloads]
           [--unknown-images error|placeholder] [--bin-packing] [--no-strict-init]
           [--untrusted | --trust] [--audit-policy-file FILE [--audit-log-path FILE]]
           [--token-auth-file FILE] [--authentication-config FILE]
           [--encryption-provider-config FILE] [--empty-machines]
           [--etcd-servers URL,… [--etcd-cafile FILE]
            [--etcd-certfile FILE --etcd-keyfile FILE]]

  --nodes N           nodes in the cluster, 1 to ${nodesMax}, the most that Kubernetes supports (default 3)
  --control-planes N  1, 3 or 5 members of etcd, each with an API server, a scheduler
                      and a controller manager (default: as the last time, at first 1)
  --data-dir DIR      where the cluster's state lives (default ~/.drydock/lab)
  --empty-machines    start machines without a cluster, to build one with kubeadm.
                      They are a lab of their own (default ~/.drydock/machines)
  --memory            keep no state
  --port PORT         the API server's port on 127.0.0.1 (default 0: that of the last start, or a free one)
  --kubeconfig FILE   where to write the kubeconfig (default: in the data folder)
  --wait              start as soon as no other process has the data folder
  --salvage           if the cluster's data is damaged, start with everything
                      that can be read, and keep a copy of the damaged file
  --restore FILE      replace all objects by those of a snapshot: a file of etcdctl
                      snapshot save, or a folder of etcdctl snapshot restore
  --no-downloads      download nothing: no Node.js for node:18, no packages for
                      npm install or pip install, no repository for an Application
                      (or set DRYDOCK_DOWNLOADS=off)
  --unknown-images    what a pod with an image that the lab does not have gets:
                      an error as from a registry, or a named placeholder
  --bin-packing       the scheduler prefers the fullest node (MostAllocated),
                      not the emptiest
  --strict-init       PID 1 of a container ignores signals that it does not handle,
                      as in Linux (the default)
  --no-strict-init    such a signal ends PID 1 at once, so that no pod waits for
                      its grace period. This is simulated
  --untrusted         start no programs of containers as processes of this machine:
                      no Node.js, Python, PostgreSQL, kubectl or helm
  --trust             trust the objects that untrusted folders have left in a lab or
                      a snapshot of Drydock 0.8 or earlier, and start their programs
  --audit-policy-file what to record of requests to the API server (default: nothing)
  --audit-log-path    where to (default: audit/audit.log in the data folder)
  --token-auth-file FILE
                      lines of token,user,uid,"group1,group2" that may log in
  --authentication-config FILE
                      an AuthenticationConfiguration (apiserver.config.k8s.io/v1):
                      OpenID Connect issuers whose tokens are taken
  --encryption-provider-config FILE
                      an EncryptionConfiguration: which objects are encrypted
                      in etcd, with aescbc, aesgcm or secretbox
  --etcd-servers      keep the objects in a real etcd: the URLs of its members.
                      With --nodes 0, be one more API server of a cluster there
  --etcd-cafile       the authority of that etcd's certificates
  --etcd-certfile, --etcd-keyfile
                      the client certificate for that etcd, and its key

It prints one JSON line when the cluster is ready and runs until SIGINT or SIGTERM.

drydock run [[RELEASE=]PATH…] [-n NAMESPACE] [--values FILE]… [--watch]
                      builds and applies a project (see drydock run --help)
drydock trial [[RELEASE=]PATH…] [-n NAMESPACE] [--values FILE]… [--url URL]… [--json]
                      tries if a project survives rollouts, drains and outages,
                      in a temporary lab (see drydock trial --help)
drydock why [KIND/NAME | URL] [-n NAMESPACE]
                      says why objects are not well (see drydock why --help)
drydock restore FILE | FOLDER | --revision N
                      puts the running cluster back (see drydock restore --help)
drydock ssh NODE [COMMAND]
                      a shell on a simulated node (see drydock ssh --help)
drydock repair-nodes [NODE...]
                      restores the nodes' configuration; objects and volumes stay
drydock files [--find TEXT] [--data-dir DIR]
                      etcd's files on disk, and where they hold a text
drydock shell [-c COMMAND]
                      the lab's terminal: a shell with the tools below
drydock doctor [--language en|ko] [--data-dir DIR]
                      tries what can differ between computers, for a bug report
drydock kubectl …     kubectl, built in, for the cluster in ~/.drydock/lab
drydock helm …        helm, built in, for the same lab
drydock docker …      docker, built in, for the same lab
drydock etcdctl …     etcdctl, built in, for the same lab
drydock --version     the version of Drydock
drydock docker-env    the variables that point other Docker tools at that lab
drydock workflow run [FILE]
                      runs a workflow of .github/workflows in that lab
drydock etcd-env [--data-dir DIR] [--shell sh|powershell|cmd|json]
                      the variables that point etcdctl at the lab's etcd`;

/** Reads the flags after `etcd-env`. Throws UsageError. */
export function parseEtcdEnvOptions(args: readonly string[]): { dataFolder: string; shell: string | undefined } {
  const { shell, 'data-dir': dataFolder } = parse(args, { shell: { type: 'string' }, 'data-dir': { type: 'string' } });
  return { shell, dataFolder: path.resolve(dataFolder ?? labFolder()) };
}

/** Reads the flags after `files`. Throws UsageError. */
export function parseFilesOptions(args: readonly string[]): { dataFolder: string; text: string | undefined } {
  const { find, 'data-dir': dataFolder } = parse(args, { find: { type: 'string' }, 'data-dir': { type: 'string' } });
  return { text: find, dataFolder: path.resolve(dataFolder ?? labFolder()) };
}

/** Reads the flags after `doctor`. Without --language, the system's language counts. Throws UsageError. */
export function parseDoctorOptions(args: readonly string[]): { dataFolder: string; language: 'en' | 'ko' } {
  const values = parse(args, { language: { type: 'string' }, 'data-dir': { type: 'string' } });
  const language = values.language ?? languageOf(process.env, systemLocale);
  if (language !== 'en' && language !== 'ko') throw new UsageError(`--language takes en or ko, not ${quote(language)}`);
  return {
    language,
    dataFolder: path.resolve(values['data-dir'] ?? labFolder()),
  };
}

/** Reads the flags after `up`. Throws UsageError. */
export function parseUpOptions(args: readonly string[]): UpOptions {
  const reload = '--encryption-provider-config-automatic-reload';
  if (args.some((word) => word.startsWith(reload)))
    throw new UsageError(
      `${reload} is not supported: the file is read at the start. Start the lab again after a change`,
    );
  const values = parse(args, {
    nodes: { type: 'string' },
    'control-planes': { type: 'string' },
    'data-dir': { type: 'string' },
    memory: { type: 'boolean' },
    'empty-machines': { type: 'boolean' },
    port: { type: 'string' },
    'token-auth-file': { type: 'string' },
    'authentication-config': { type: 'string' },
    'encryption-provider-config': { type: 'string' },
    'etcd-servers': { type: 'string' },
    'etcd-cafile': { type: 'string' },
    'etcd-certfile': { type: 'string' },
    'etcd-keyfile': { type: 'string' },
    kubeconfig: { type: 'string' },
    wait: { type: 'boolean' },
    salvage: { type: 'boolean' },
    restore: { type: 'string' },
    'no-downloads': { type: 'boolean' },
    'unknown-images': { type: 'string' },
    'bin-packing': { type: 'boolean' },
    'strict-init': { type: 'boolean' },
    'no-strict-init': { type: 'boolean' },
    untrusted: { type: 'boolean' },
    trust: { type: 'boolean' },
    'audit-policy-file': { type: 'string' },
    'audit-log-path': { type: 'string' },
  });
  if (values.memory === true && values['data-dir'] !== undefined)
    throw new UsageError('--memory and --data-dir exclude each other');
  if (values.untrusted === true && values.trust === true)
    throw new UsageError('--untrusted and --trust exclude each other');
  if (values['strict-init'] === true && values['no-strict-init'] === true)
    throw new UsageError('--strict-init and --no-strict-init exclude each other');
  if (values['audit-log-path'] !== undefined && values['audit-policy-file'] === undefined)
    throw new UsageError('--audit-log-path needs --audit-policy-file');
  const unknownImages = values['unknown-images'] ?? 'error';
  if (unknownImages !== 'error' && unknownImages !== 'placeholder')
    throw new UsageError(`--unknown-images takes error or placeholder, not ${quote(unknownImages)}`);
  const planes = values['control-planes'];
  if (planes !== undefined && !/^[135]$/.test(planes))
    throw new UsageError(`--control-planes takes 1, 3 or 5, not ${quote(planes)}`);
  if (planes !== undefined && values['etcd-servers'] !== undefined)
    throw new UsageError('--control-planes and --etcd-servers exclude each other');
  if (values.restore !== undefined && values['etcd-servers'] !== undefined)
    throw new UsageError('--restore and --etcd-servers exclude each other: restore that etcd with its own etcdctl');
  const emptyMachines = values['empty-machines'] === true;
  for (const other of ['control-planes', 'etcd-servers', 'restore'] as const)
    if (emptyMachines && values[other] !== undefined)
      throw new UsageError(`--empty-machines and --${other} exclude each other`);
  return {
    emptyMachines,
    nodes: parseNumber(
      '--nodes',
      values.nodes ?? '3',
      values['etcd-servers'] === undefined ? 1 : 0,
      emptyMachines ? emptyMachinesMax : nodesMax,
    ),
    controlPlanes: planes === undefined ? undefined : Number(planes),
    dataFolder:
      values.memory === true
        ? undefined
        : path.resolve(values['data-dir'] ?? defaultDataFolder(emptyMachines ? 'machines' : 'lab')),
    port: parseNumber('--port', values.port ?? '0', 0, portMax),
    kubeconfigFile: fileOf(values.kubeconfig),
    wait: values.wait === true,
    salvage: values.salvage === true,
    restoreFrom: fileOf(values.restore),
    downloads: values['no-downloads'] !== true && process.env['DRYDOCK_DOWNLOADS'] !== 'off',
    unknownImages,
    binPacking: values['bin-packing'] === true,
    strictInit: values['no-strict-init'] !== true,
    untrusted: values.untrusted === true,
    trust: values.trust === true,
    auditPolicyFile: fileOf(values['audit-policy-file']),
    auditLogFile: fileOf(values['audit-log-path']),
    tokenFile: fileOf(values['token-auth-file']),
    authenticationFile: fileOf(values['authentication-config']),
    encryptionFile: fileOf(values['encryption-provider-config']),
    etcd: parseEtcdFlags(values),
  };
}

function parseEtcdFlags(
  values: Partial<Record<`etcd-${'servers' | 'cafile' | 'certfile' | 'keyfile'}`, string>>,
): EtcdFlags | undefined {
  const [caFile, certFile, keyFile] = [values['etcd-cafile'], values['etcd-certfile'], values['etcd-keyfile']].map(
    fileOf,
  );
  const servers = values['etcd-servers']?.split(',');
  if (servers === undefined) {
    if ((caFile ?? certFile ?? keyFile) === undefined) return undefined;
    throw new UsageError('--etcd-cafile, --etcd-certfile and --etcd-keyfile need --etcd-servers');
  }
  if ((certFile === undefined) !== (keyFile === undefined))
    throw new UsageError('--etcd-certfile and --etcd-keyfile need each other');
  const wrong = servers.find((url) => !/^https?:\/\/[^/@]+\/?$/.test(url) || !URL.canParse(url));
  if (wrong !== undefined)
    throw new UsageError(`--etcd-servers takes URLs such as https://127.0.0.1:2379, not ${quote(wrong)}`);
  return { servers, caFile, certFile, keyFile };
}

function fileOf(value: string | undefined): string | undefined {
  return value === undefined ? undefined : path.resolve(value);
}

function parse<const T extends NonNullable<ParseArgsConfig['options']>>(args: readonly string[], options: T) {
  try {
    const { values } = parseArgs({ args: [...args], options });
    // An unset variable in a script must not mean the working folder.
    const empty = Object.entries(values).find(([flag, value]) => value === '' && /^(data-dir|kubeconfig)$/.test(flag));
    if (empty !== undefined) throw new Error(`--${empty[0]} takes a path, not an empty string`);
    return values;
  } catch (error) {
    const [firstSentence] = messageOf(error).split('. ');
    throw new UsageError(firstSentence as string);
  }
}

function parseNumber(flag: string, text: string, least: number, most: number): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < least || value > most)
    throw new UsageError(`${flag} takes a number from ${least} to ${most}, not ${quote(text)}`);
  return value;
}

function quote(text: string): string {
  return JSON.stringify(text.slice(0, 80));
}

/** The folder of the lab that commands other than `up` mean without --data-dir. */
function labFolder(): string {
  return process.env['DRYDOCK_LAB'] || defaultDataFolder();
}
