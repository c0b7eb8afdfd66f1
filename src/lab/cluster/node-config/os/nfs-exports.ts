// Linux: exports(5).
import { serverText } from '../../../../base/index.ts';
import { cidrContains, parseCidr, parseIp } from '../../../../kubernetes/api/index.ts';
import { type FileSystem, unlessFileError } from '../../../../linux/kernel/index.ts';
import { words } from '../../../../linux/lib/index.ts';
import { configLines, readProblem } from './config-lines.ts';

/** The NFS server is installed while this file exists. */
export const nfsServerMark = '/var/lib/dpkg/info/nfs-kernel-server.list';
/** The list of shared folders. */
export const exportsPath = '/etc/exports';
const exportsMax = 256;

/** These act, or describe what the simulated server does anyway. */
const metOptions = words(
  'rw ro sync async subtree_check no_subtree_check no_root_squash no_all_squash secure insecure',
);
const otherOptions = words(`root_squash all_squash anonuid anongid fsid crossmnt hide nohide wdelay no_wdelay sec
  insecure_locks secure_locks no_auth_nlm auth_nlm acl no_acl mountpoint mp`);

/** One folder for one kind of client. */
export interface NfsExport {
  /** Without links. */
  readonly path: string;
  /** An address, a range, a name, or a name with one `*`. */
  readonly client: string;
  readonly options: readonly string[];
}

/** Reads /etc/exports. An entry with an error is left out. The notes warn, or say what is not simulated. */
export function readExports(files: FileSystem): { exports: NfsExport[]; errors: string[]; notes: string[] } {
  const exports: NfsExport[] = [];
  const errors: string[] = [];
  const notes: string[] = [];
  const problem = readProblem(files, exportsPath);
  if (problem !== undefined) errors.push(`exportfs: could not open ${exportsPath} for reading: ${problem}`);
  const entries = splitEntries(configLines(files, exportsPath));
  if (entries.length > exportsMax)
    errors.push(serverText('exportfs: a simulated node reads only {0} entries', exportsMax));

  for (const { folder, defaults, entry } of entries.slice(0, exportsMax)) {
    const [, client, list = ''] = /^([^()]*)(?:\(([^()]*)\))?$/.exec(entry) ?? [];
    const options = [...new Set(defaults.split(',')), ...list.split(',')].filter((option) => option !== '');
    const unknown = options.find((option) => ![...metOptions, ...otherOptions].includes(option.replace(/=.*/, '')));
    const path = folder.startsWith('/') ? realFolder(files, folder) : undefined;
    if (client === '')
      notes.push(`exportfs: No host name given with ${folder} ${entry}, suggest *${entry} to avoid warning`);
    if (client === undefined) errors.push(`exportfs: ${exportsPath}: syntax error: bad option list`);
    else if (unknown !== undefined) errors.push(`exportfs: ${exportsPath}: unknown keyword "${unknown}"`);
    else if (path === undefined) errors.push(`exportfs: Failed to stat ${folder}: No such file or directory`);
    else if (client.includes('/') && !parseRange(client))
      errors.push(`exportfs: Invalid IP address or netmask: ${client}`);
    else exports.push({ path, client: client.toLowerCase() || '*', options });
  }

  const inForce = exports.flatMap(({ options }) =>
    options.includes('no_root_squash') ? options : [...options, 'root_squash'],
  );
  const unmet = [...new Set(inForce)].filter((option) => !metOptions.includes(option));
  notes.push(...unmet.map((option) => serverText('exportfs: {0} has no effect on a simulated node', option)));
  return { exports, errors, notes };
}

/** One item for each client. `defaults` are the options after a dash, which apply to all clients of their line. */
function splitEntries(lines: readonly string[]): readonly { folder: string; defaults: string; entry: string }[] {
  const text = lines.map((line) => `${line.replace(/#.*/, '')}\n`).join('');
  return (text.replaceAll('\\\n', ' ').match(/\S.*/g) ?? []).flatMap((line) => {
    const [written = '', ...clients] = line.match(/"[^"]*"|\S+/g) ?? [];
    const folder = written
      .replaceAll('"', '')
      .replace(/\\([01][0-7]{2})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));
    const defaults = clients[0]?.startsWith('-') ? (clients.shift() ?? '').slice(1) : '';
    return (clients.length > 0 ? clients : ['*']).map((entry) => ({ folder, defaults, entry }));
  });
}

/** The path of a folder without links. Undefined if there is no folder. */
export function realFolder(files: FileSystem, path: string): string | undefined {
  const found = unlessFileError(() => files.find(path));
  return found?.node.kind === 'folder' ? found.path : undefined;
}

/** True if the path is the folder or is below it. */
export const isWithin = (folder: string, path: string): boolean =>
  folder === '/' || `${path}/`.startsWith(`${folder}/`);

/** The entry that applies to a client. The deepest folder wins, and then a single host over a range over a wildcard. */
export function findExport(
  exports: readonly NfsExport[],
  path: string,
  { name, ip }: { readonly name: string; readonly ip: string },
  resolveHost: (name: string) => string | undefined,
): NfsExport | undefined {
  const admits = (client: string): boolean => {
    const [start = '', end] = client.split('*');
    if (end !== undefined) return name.startsWith(start) && name.endsWith(end);
    const [range, address] = [parseRange(client), parseIp(ip)];
    return range && address ? cidrContains(range, address) : (resolveHost(client) ?? client) === ip;
  };
  const breadth = ({ client }: NfsExport): number => (client.includes('*') ? 2 : Number(client.includes('/')));
  return exports
    .filter((entry) => isWithin(entry.path, path) && admits(entry.client))
    .sort((a, b) => b.path.length - a.path.length || breadth(a) - breadth(b))[0];
}

const parseRange = (client: string): ReturnType<typeof parseCidr> =>
  parseCidr(client.replace(/(?<=\/)\d+\.[\d.]+$/, maskBits));

/** 24 for 255.255.255.0. */
const maskBits = (mask: string): string =>
  `${mask.split('.').flatMap((byte) => Number(byte).toString(2).match(/1/g) ?? []).length}`;
