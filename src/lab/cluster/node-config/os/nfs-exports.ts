// Linux: exports(5).
import { cidrContains, parseCidr, parseIp } from '../../../../kubernetes/api/index.ts';
import { type FileSystem, unlessFileError } from '../../../../linux/kernel/index.ts';
import { words } from '../../../../linux/lib/index.ts';
import { configLines } from './config-lines.ts';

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

/** Reads /etc/exports. An entry with an error is left out. The notes say what is not simulated. */
export function readExports(files: FileSystem): { exports: NfsExport[]; errors: string[]; notes: string[] } {
  const exports: NfsExport[] = [];
  const errors: string[] = [];
  const entries = configLines(files, exportsPath).flatMap((line) => {
    const [folder = '', ...clients] = line.replace(/#.*/, '').match(/"[^"]*"|\S+/g) ?? [];
    return (clients.length > 0 ? clients : ['*']).map((entry) => ({ folder: folder.replaceAll('"', ''), entry }));
  });
  if (entries.length > exportsMax) errors.push(`exportfs: a simulated node reads only ${exportsMax} entries`);

  for (const { folder, entry } of entries.slice(0, exportsMax)) {
    const [, client, list = ''] = /^([^()]*)(?:\(([^()]*)\))?$/.exec(entry) ?? [];
    const options = list.split(',').filter((option) => option !== '');
    const unknown = options.find((option) => ![...metOptions, ...otherOptions].includes(option.replace(/=.*/, '')));
    const path = folder.startsWith('/') ? realFolder(files, folder) : undefined;
    if (client === undefined) errors.push(`exportfs: ${exportsPath}: syntax error: bad option list`);
    else if (unknown !== undefined) errors.push(`exportfs: ${exportsPath}: unknown keyword "${unknown}"`);
    else if (path === undefined) errors.push(`exportfs: Failed to stat ${folder}: No such file or directory`);
    else exports.push({ path, client: client.toLowerCase() || '*', options });
  }

  const inForce = exports.flatMap(({ options }) =>
    options.includes('no_root_squash') ? options : [...options, 'root_squash'],
  );
  const unmet = [...new Set(inForce)].filter((option) => !metOptions.includes(option));
  return { exports, errors, notes: unmet.map((option) => `exportfs: ${option} has no effect on a simulated node`) };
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
    const [range, address] = [parseCidr(client.replace(/(?<=\/)\d+\.[\d.]+$/, maskBits)), parseIp(ip)];
    return range && address ? cidrContains(range, address) : (resolveHost(client) ?? client) === ip;
  };
  const breadth = ({ client }: NfsExport): number => (client.includes('*') ? 2 : Number(client.includes('/')));
  return exports
    .filter((entry) => isWithin(entry.path, path) && admits(entry.client))
    .sort((a, b) => b.path.length - a.path.length || breadth(a) - breadth(b))[0];
}

/** 24 for 255.255.255.0. */
const maskBits = (mask: string): string =>
  `${mask.split('.').flatMap((byte) => Number(byte).toString(2).match(/1/g) ?? []).length}`;
