import { type FileSystem, PodKernel, unlessFileError } from '../../../../linux/kernel/index.ts';
import { words } from '../../../../linux/lib/index.ts';
import { readText } from '../kubelet/read-text.ts';
import { configLines, configPaths } from './config-lines.ts';

/** The setting that lets a node route packets. */
export const ipForward = 'net.ipv4.ip_forward';
/** The whole content of a swap file. A real one would fill the node's disk. */
export const swapSignature = 'SWAPSPACE2 (simulated)\n';
/** The size that each swap file reports. */
const swapFileKiB = 2_097_148;
/** Linux: MAX_SWAPFILES. */
const swapsMax = 32;

/** The modules that guides load, each with the one that it needs. */
export const kernelModules: ReadonlyMap<string, string | undefined> = new Map([
  ...words('overlay bridge nf_conntrack ip_tables nf_tables vxlan ipip').map((name) => [name, undefined] as const),
  ['br_netfilter', 'bridge'],
  ['nf_nat', 'nf_conntrack'],
  ['ip_vs', 'nf_conntrack'],
  ...words('rr wrr sh lc').map((name) => [`ip_vs_${name}`, 'ip_vs'] as const),
]);
const bridgeSysctls = words('arptables ip6tables iptables').map((name) => `net.bridge.bridge-nf-call-${name}`);
const bootSysctls = {
  [ipForward]: '0',
  'fs.inotify.max_user_instances': '128',
  'fs.inotify.max_user_watches': '8192',
  'net.ipv4.conf.all.rp_filter': '2',
  'net.ipv6.conf.all.disable_ipv6': '0',
  'net.ipv6.conf.all.forwarding': '0',
  'vm.swappiness': '60',
};

/** What a node's kernel holds in memory from one boot to the next. */
export class NodeKernel extends PodKernel {
  readonly modules = new Set<string>();
  /** The paths of the swap files in use. */
  readonly swaps = new Set<string>();
  private readonly nodeName: string;
  private readonly defaults = this.sysctls;

  constructor(nodeName: string) {
    super({ hostname: nodeName, hostNetwork: true, sysctls: bootSysctls });
    this.nodeName = nodeName;
  }

  /** Starts anew from the files. As systemd does, it skips the lines that fail. */
  boot(files: FileSystem): void {
    this.hostname = configLines(files, '/etc/hostname').find(isHostname) ?? this.nodeName;
    this.sysctls = this.defaults;
    this.modules.clear();
    this.swaps.clear();
    const linesOf = (paths: readonly string[]) => paths.flatMap((path) => configLines(files, path));
    for (const name of linesOf(modulePaths(files))) this.loadModule(name);
    for (const { name, value = '' } of linesOf(sysctlPaths(files)).map(parseSysctl)) this.writeSysctl(name, value);
    for (const path of swapsInFstab(files)) this.swapOn(files, path);
  }

  /** Returns the error code if the kernel refuses. Like Linux, it ignores what follows the numbers. */
  writeSysctl(name: string, value: string): 'ENOENT' | 'EINVAL' | undefined {
    const old = this.sysctls.get(name)?.split('\t');
    if (old === undefined) return 'ENOENT';
    const numbers = value.trim().split(/\s+/, old.length);
    if (!numbers.every((number) => /^-?\d{1,19}$/.test(number))) return 'EINVAL';
    this.setSysctl(name, [...numbers.map(BigInt), ...old.slice(numbers.length)].join(' '));
    return undefined;
  }

  /** False if there is no such module. */
  loadModule(spelling: string): boolean {
    const name = spelling.replaceAll('-', '_');
    if (!kernelModules.has(name)) return false;
    if (this.modules.has(name)) return true;
    this.loadModule(kernelModules.get(name) ?? '');
    this.modules.add(name);
    if (name === 'br_netfilter') for (const setting of bridgeSysctls) this.setSysctl(setting, '1');
    return true;
  }

  unloadModule(name: string): void {
    this.modules.delete(name);
    if (name === 'br_netfilter')
      this.sysctls = new Map([...this.sysctls].filter(([key]) => !bridgeSysctls.includes(key)));
  }

  swapKiB(): number {
    return this.swaps.size * swapFileKiB;
  }

  procSwaps(): string {
    const rows = [...this.swaps].map(
      (path, index) => `${path.padEnd(39)} file\t\t${swapFileKiB}\t\t0\t\t${-2 - index}\n`,
    );
    return `Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n${rows.join('')}`;
  }

  /** Returns swapon's complaint if it fails. */
  swapOn(files: FileSystem, path: string): string | undefined {
    const realPath = unlessFileError(() => files.find(path))?.path;
    if (realPath === undefined) return `cannot open ${path}: No such file or directory`;
    if (unlessFileError(() => readText(files, path)) !== swapSignature) return `${path}: read swap header failed`;
    if (this.swaps.has(realPath)) return `${path}: swapon failed: Device or resource busy`;
    if (this.swaps.size >= swapsMax) return `${path}: swapon failed: Operation not permitted`;
    this.swaps.add(realPath);
    return undefined;
  }
}

/** True for a name that systemd accepts for a machine. */
export const isHostname = (name: string): boolean => /^[a-z\d](?:[a-z\d.-]{0,62}[a-z\d])?$/i.test(name);

/** The files of kernel settings. A later one wins. */
export const sysctlPaths = (files: FileSystem): readonly string[] =>
  configPaths(files, '/etc/sysctl.d', '/etc/sysctl.conf');

/** The files that a repair must remove to turn forwarding on. */
export const filesAgainstForwarding = (files: FileSystem): readonly string[] =>
  sysctlPaths(files).filter((path) =>
    configLines(files, path)
      .map(parseSysctl)
      .some(({ name, value = '' }) => name === ipForward && !/^1\b/.test(value)),
  );

/** The files that name modules to load at boot. */
const modulePaths = (files: FileSystem): readonly string[] => configPaths(files, '/etc/modules-load.d', '/etc/modules');

/** Splits `NAME = VALUE` or `NAME`. A dash before the name says that a failure does not count. */
export function parseSysctl(line: string): { name: string; value: string | undefined; isOptional: boolean } {
  const [key = '', ...rest] = line.split('=');
  const name = key.trim().replace(/^-/, '').replaceAll('/', '.');
  return { name, value: rest.length > 0 ? rest.join('=').trim() : undefined, isOptional: key.startsWith('-') };
}

/** The swap files that a boot and `swapon -a` use. */
export const swapsInFstab = (files: FileSystem): readonly string[] =>
  configLines(files, '/etc/fstab').flatMap((line) => {
    const [path = '', , type, options = ''] = line.split(/\s+/);
    return type === 'swap' && path.startsWith('/') && !options.split(',').includes('noauto') ? [path] : [];
  });
